/// Loans at the desk and by days, and their renewals.
@NullMarked
package io.yike.booking.reserving.lending;

import org.jspecify.annotations.NullMarked;

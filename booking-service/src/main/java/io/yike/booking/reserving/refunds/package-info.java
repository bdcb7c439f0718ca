/// Refunds and waivers by staff.
@NullMarked
package io.yike.booking.reserving.refunds;

import org.jspecify.annotations.NullMarked;

/// The refund by item or by amount that orders, bookings and pickups share, and its preview.
@NullMarked
package io.yike.payments.refund;

import org.jspecify.annotations.NullMarked;

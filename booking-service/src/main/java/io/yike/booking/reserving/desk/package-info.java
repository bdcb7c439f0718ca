/// What staff do at the desk: hand-outs, returns, the units' condition, and corrections.
@NullMarked
package io.yike.booking.reserving.desk;

import org.jspecify.annotations.NullMarked;

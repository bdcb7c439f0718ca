/// Reading a booking's access code, and opening its door.
@NullMarked
package io.yike.booking.reserving.doors;

import org.jspecify.annotations.NullMarked;

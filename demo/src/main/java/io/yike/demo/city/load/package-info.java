/// Many orders, bookings and drop-offs at once, and their outcomes.
@NullMarked
package io.yike.demo.city.load;

import org.jspecify.annotations.NullMarked;

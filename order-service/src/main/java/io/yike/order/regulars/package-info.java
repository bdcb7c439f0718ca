/// A canteen's regulars: their standing orders, and the orders that these have in its meals.
@NullMarked
package io.yike.order.regulars;

import org.jspecify.annotations.NullMarked;

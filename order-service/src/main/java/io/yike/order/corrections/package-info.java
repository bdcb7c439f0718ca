/// Lets a store pass an order on to the next one.
@NullMarked
package io.yike.order.corrections;

import org.jspecify.annotations.NullMarked;

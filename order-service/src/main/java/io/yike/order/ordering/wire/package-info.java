/// The parts of an order that several responses share.
@NullMarked
package io.yike.order.ordering.wire;

import org.jspecify.annotations.NullMarked;

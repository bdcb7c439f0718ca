/// The API of standing orders.
@NullMarked
package io.yike.order.regulars.adapter;

import org.jspecify.annotations.NullMarked;

/// The API form of a standing order, which several controllers share.
@NullMarked
package io.yike.order.regulars.wire;

import org.jspecify.annotations.NullMarked;

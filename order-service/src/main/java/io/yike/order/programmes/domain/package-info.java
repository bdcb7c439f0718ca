/// The rules of allowances and of member lists, which need no I/O.
@NullMarked
package io.yike.order.programmes.domain;

import org.jspecify.annotations.NullMarked;

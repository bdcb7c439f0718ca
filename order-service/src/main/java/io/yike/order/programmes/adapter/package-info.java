/// Programmes over HTTP, and member lists as files.
@NullMarked
package io.yike.order.programmes.adapter;

import org.jspecify.annotations.NullMarked;

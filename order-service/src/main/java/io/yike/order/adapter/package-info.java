/// The routes of quotes and orders. Their requests and responses have fields of every feature, so this package
/// connects the features to `ordering`, and no other package imports it.
@NullMarked
package io.yike.order.adapter;

import org.jspecify.annotations.NullMarked;

@NullMarked
package io.yike.store.routing;

import org.jspecify.annotations.NullMarked;

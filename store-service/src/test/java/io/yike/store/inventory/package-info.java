@NullMarked
package io.yike.store.inventory;

import org.jspecify.annotations.NullMarked;

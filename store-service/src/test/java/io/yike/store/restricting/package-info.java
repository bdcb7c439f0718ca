@NullMarked
package io.yike.store.restricting;

import org.jspecify.annotations.NullMarked;

/// The share of the heap that large work may hold.
@NullMarked
package io.yike.memory;

import org.jspecify.annotations.NullMarked;

@NullMarked
package io.yike.platform.drill;

import org.jspecify.annotations.NullMarked;

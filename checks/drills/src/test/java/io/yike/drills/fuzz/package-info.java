@NullMarked
package io.yike.platform.fuzz;

import org.jspecify.annotations.NullMarked;

@NullMarked
package io.yike.platform.opening;

import org.jspecify.annotations.NullMarked;

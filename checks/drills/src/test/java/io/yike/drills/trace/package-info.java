@NullMarked
package io.yike.platform.trace;

import org.jspecify.annotations.NullMarked;

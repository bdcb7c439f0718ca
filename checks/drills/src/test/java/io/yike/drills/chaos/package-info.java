@NullMarked
package io.yike.platform.chaos;

import org.jspecify.annotations.NullMarked;

@NullMarked
package io.yike.platform.check;

import org.jspecify.annotations.NullMarked;

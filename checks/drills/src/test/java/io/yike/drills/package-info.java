@NullMarked
package io.yike.platform;

import org.jspecify.annotations.NullMarked;

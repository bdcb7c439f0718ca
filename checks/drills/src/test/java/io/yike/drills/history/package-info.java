@NullMarked
package io.yike.platform.history;

import org.jspecify.annotations.NullMarked;

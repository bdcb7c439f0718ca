@NullMarked
package io.yike.platformtests.opening;

import org.jspecify.annotations.NullMarked;

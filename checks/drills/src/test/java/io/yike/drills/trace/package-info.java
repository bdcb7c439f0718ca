@NullMarked
package io.yike.drills.trace;

import org.jspecify.annotations.NullMarked;

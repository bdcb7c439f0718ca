@NullMarked
package io.yike.drills;

import org.jspecify.annotations.NullMarked;

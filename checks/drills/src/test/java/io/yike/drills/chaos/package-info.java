@NullMarked
package io.yike.drills.chaos;

import org.jspecify.annotations.NullMarked;

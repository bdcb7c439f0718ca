@NullMarked
package io.yike.drills.fuzz;

import org.jspecify.annotations.NullMarked;

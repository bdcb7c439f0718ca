@NullMarked
package io.yike.drills.drill;

import org.jspecify.annotations.NullMarked;

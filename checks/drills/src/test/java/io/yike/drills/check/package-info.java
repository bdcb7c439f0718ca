@NullMarked
package io.yike.drills.check;

import org.jspecify.annotations.NullMarked;

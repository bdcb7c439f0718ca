@NullMarked
package io.yike.drills.history;

import org.jspecify.annotations.NullMarked;

/// Time intervals and opening hours. Has no framework dependencies, so domain code may use it.
@NullMarked
package io.yike.kit.time;

import org.jspecify.annotations.NullMarked;

/// Infrastructure shared by all Yike services.
@NullMarked
package io.yike.kit;

import org.jspecify.annotations.NullMarked;

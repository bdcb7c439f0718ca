/// Prepares the web apps' files for browsers. The gateway serves the result, and the apps' browser tests load it.
@NullMarked
package io.yike.pagefiles;

import org.jspecify.annotations.NullMarked;

/// Text length in Unicode code points.
@NullMarked
package io.yike.kit.text;

import org.jspecify.annotations.NullMarked;

/// Strict parsing of external JSON.
@NullMarked
package io.yike.kit.json;

import org.jspecify.annotations.NullMarked;

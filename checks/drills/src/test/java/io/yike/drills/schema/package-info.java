@NullMarked
package io.yike.platform.schema;

import org.jspecify.annotations.NullMarked;

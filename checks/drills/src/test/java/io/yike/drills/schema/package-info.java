@NullMarked
package io.yike.drills.schema;

import org.jspecify.annotations.NullMarked;

@NullMarked
package io.yike.local.backup;

import org.jspecify.annotations.NullMarked;

@NullMarked
package io.yike.local.oneprocess;

import org.jspecify.annotations.NullMarked;

@NullMarked
package io.yike.local.settings;

import org.jspecify.annotations.NullMarked;

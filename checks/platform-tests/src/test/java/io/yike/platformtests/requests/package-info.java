@NullMarked
package io.yike.platform.requests;

import org.jspecify.annotations.NullMarked;

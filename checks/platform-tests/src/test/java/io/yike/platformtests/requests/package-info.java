@NullMarked
package io.yike.platformtests.requests;

import org.jspecify.annotations.NullMarked;

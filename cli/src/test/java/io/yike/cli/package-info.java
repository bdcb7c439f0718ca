@NullMarked
package io.yike.cli;

import org.jspecify.annotations.NullMarked;

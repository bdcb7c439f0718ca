@NullMarked
package io.yike.cli.stack;

import org.jspecify.annotations.NullMarked;

@NullMarked
package io.yike.cli.process;

import org.jspecify.annotations.NullMarked;

@NullMarked
package io.yike.cli.engine;

import org.jspecify.annotations.NullMarked;

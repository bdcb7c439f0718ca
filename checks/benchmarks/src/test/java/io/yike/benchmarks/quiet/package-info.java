@NullMarked
package io.yike.benchmarks.quiet;

import org.jspecify.annotations.NullMarked;

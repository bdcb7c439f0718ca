@NullMarked
package io.yike.benchmarks.gaps;

import org.jspecify.annotations.NullMarked;

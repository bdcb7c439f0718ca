/// Benchmarks of the gap map.
@NullMarked
package io.yike.benchmarks.gaps;

import org.jspecify.annotations.NullMarked;

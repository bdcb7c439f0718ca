/// Benchmarks that each measure Yike against a baseline in the same run. The build runs only their correctness tests.
@NullMarked
package io.yike.benchmarks;

import org.jspecify.annotations.NullMarked;

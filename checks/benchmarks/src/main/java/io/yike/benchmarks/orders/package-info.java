/// Benchmarks of the whole platform's throughput and cost per order.
@NullMarked
package io.yike.benchmarks.orders;

import org.jspecify.annotations.NullMarked;

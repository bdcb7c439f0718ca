@NullMarked
package io.yike.benchmarks.orders;

import org.jspecify.annotations.NullMarked;

@NullMarked
package io.yike.benchmarks.roads;

import org.jspecify.annotations.NullMarked;

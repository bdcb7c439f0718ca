/// Benchmarks of travel times on the street graph, compared with GraphHopper.
@NullMarked
package io.yike.benchmarks.roads;

import org.jspecify.annotations.NullMarked;

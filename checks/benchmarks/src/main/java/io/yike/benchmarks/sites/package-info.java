/// Benchmarks of city-service's choice of sites on real districts, against greedy and an exact solver.
@NullMarked
package io.yike.benchmarks.sites;

import org.jspecify.annotations.NullMarked;

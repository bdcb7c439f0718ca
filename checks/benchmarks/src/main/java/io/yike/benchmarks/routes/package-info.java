/// Benchmarks of crew routes on published data sets. The checkers share no code with the planner.
@NullMarked
package io.yike.benchmarks.routes;

import org.jspecify.annotations.NullMarked;

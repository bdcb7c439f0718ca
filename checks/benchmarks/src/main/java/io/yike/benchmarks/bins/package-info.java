/// Simulated bins with the inflow of real sensors, emptied by recycling-service's rules and by fixed schedules.
@NullMarked
package io.yike.benchmarks.bins;

import org.jspecify.annotations.NullMarked;

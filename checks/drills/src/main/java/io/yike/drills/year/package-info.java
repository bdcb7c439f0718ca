/// The parts of the drill `year`: a history made of copies of real orders, and the latencies of lists on
/// it.
@NullMarked
package io.yike.drills.year;

import org.jspecify.annotations.NullMarked;

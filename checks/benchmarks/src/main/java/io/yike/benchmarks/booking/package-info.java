/// Benchmarks of computing free times on a real database, against one indexed query of the same rows.
@NullMarked
package io.yike.benchmarks.booking;

import org.jspecify.annotations.NullMarked;

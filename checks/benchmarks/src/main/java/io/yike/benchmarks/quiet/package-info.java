/// A simulated day in a district with three stores and one courier, played against the whole platform.
@NullMarked
package io.yike.benchmarks.quiet;

import org.jspecify.annotations.NullMarked;

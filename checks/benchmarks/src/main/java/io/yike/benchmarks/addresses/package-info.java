/// Benchmarks of the address search.
@NullMarked
package io.yike.benchmarks.addresses;

import org.jspecify.annotations.NullMarked;

@NullMarked
package io.yike.benchmarks.addresses;

import org.jspecify.annotations.NullMarked;

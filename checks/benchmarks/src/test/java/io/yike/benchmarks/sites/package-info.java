@NullMarked
package io.yike.benchmarks.sites;

import org.jspecify.annotations.NullMarked;

/// Benchmarks of store-service: store selection, product search and item imports.
@NullMarked
package io.yike.benchmarks.store;

import org.jspecify.annotations.NullMarked;

/// A simulated week of scheduled collection, planned by recycling-service's rules and by fixed rounds.
@NullMarked
package io.yike.benchmarks.collection;

import org.jspecify.annotations.NullMarked;

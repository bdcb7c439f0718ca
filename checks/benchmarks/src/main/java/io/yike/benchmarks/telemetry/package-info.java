/// Benchmarks of recycling-service's ingestion of device readings.
@NullMarked
package io.yike.benchmarks.telemetry;

import org.jspecify.annotations.NullMarked;

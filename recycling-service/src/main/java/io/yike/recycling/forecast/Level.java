package io.yike.recycling.forecast;

import java.time.Instant;

/// A bin's fill level at one reading.
public record Level(Instant at, double percent) {}

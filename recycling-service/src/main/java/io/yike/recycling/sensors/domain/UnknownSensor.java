package io.yike.recycling.sensors.domain;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// A device that has reported but is connected to no bin.
public record UnknownSensor(
        String externalId,
        long messageCount,
        Instant lastMessageAt,
        @Nullable Double distanceMillimetres) {}

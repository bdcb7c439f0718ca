package io.yike.recycling.sensors.domain;

import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A network server that is trusted to report for its own sensors.
///
/// @param secretId the value from which the current secret is derived
public record SensorNetwork(
        UUID id,
        Definition definition,
        UUID secretId,
        int version,
        Instant createdAt,
        @Nullable LastMessage lastMessage) {

    /// The part that an operator edits.
    public record Definition(String name, SensorPreset preset, SensorMapping mapping, int staleAfterMinutes) {}

    /// Kept so that an operator can check the connection and the mapping.
    public record LastMessage(Instant receivedAt, String outcome, String body) {}
}

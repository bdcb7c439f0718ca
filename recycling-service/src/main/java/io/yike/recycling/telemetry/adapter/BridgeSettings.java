package io.yike.recycling.telemetry.adapter;

import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.validation.annotation.Validated;

/// Settings for consuming device readings from fleet bridges.
///
/// @param secret Secret from which the keys of devices and the secrets of sensor networks are derived.
/// @param exchange Name of the exchange to which bridges publish, and of its queue.
/// @param atOnce Maximum number of bridge messages consumed in one batch.
/// @param gather How long a consumer waits for more messages to fill a batch.
/// @param consumers Number of concurrent consumers of bridge messages.
/// @param longestMessage Maximum size of a bridge message, in bytes.
@Validated
@ConfigurationProperties("yike.recycling.bridge")
record BridgeSettings(
        @NotNull String secret,
        @NotBlank String exchange,
        @Min(1) @Max(5000) int atOnce,
        @NotNull Duration gather,
        @Min(1) @Max(16) int consumers,
        @Min(1024) int longestMessage) {}

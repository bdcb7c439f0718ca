package io.yike.recycling.sensors.domain;

import org.jspecify.annotations.Nullable;

/// JSON pointers to the values in a network's messages. A value with a null pointer is not read.
public record SensorMapping(
        @Nullable String deviceId,
        @Nullable String time,
        @Nullable String distanceMillimetres,
        @Nullable String fillPercent,
        @Nullable String temperatureCelsius,
        @Nullable String tilt,
        @Nullable String batteryPercent) {}

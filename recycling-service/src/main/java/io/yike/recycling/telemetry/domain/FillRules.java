package io.yike.recycling.telemetry.domain;

import java.time.Duration;

/// What a bin's fill level says about sending a crew. One reading decides, because waiting for a second one lets paper
/// bins overflow. A false reading is undone by the next one instead.
///
/// @param filling the level from which a bin gets a forecast, in percent
/// @param full the level at which it counts as full, unless its forecast says that it can wait
/// @param lookAhead the crews' working time within which a bin must not reach the [#limit]
public record FillRules(double filling, double full, Duration lookAhead) {

    /// How long a sensor is ignored if its first reading after a complete emptying is still full.
    public static final Duration STUCK_FOR = Duration.ofDays(7);

    /// A crew may report an emptying just before it lifts the bin. A low reading this soon shows that the sensor works.
    public static final Duration EMPTYING_TAKES = Duration.ofMinutes(15);

    /// A level that wavers around [#full] must not send and recall a crew by turns.
    private static final double MARGIN_PERCENT = 10;

    /// Returns the level that a crew should come before. The rest is room for the forecast's error.
    public double limit() {
        return Math.min(100, full + MARGIN_PERCENT);
    }

    /// Returns the level below which a bin is no longer full.
    public double noLongerFull() {
        return full - MARGIN_PERCENT;
    }
}

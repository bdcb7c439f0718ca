package io.yike.recycling.collecting.domain;

/// A reason for emptying a bin, the most urgent first.
public enum Cause {
    FULL,
    /// Staff sent a crew.
    REQUESTED,
    SOON_FULL,
    /// The level is unknown, and the bin has no schedule.
    SENSOR_SILENT,
    SCHEDULED;

    /// Whether such a bin goes before all routine visits.
    public boolean isUrgent() {
        return this == FULL || this == REQUESTED;
    }
}

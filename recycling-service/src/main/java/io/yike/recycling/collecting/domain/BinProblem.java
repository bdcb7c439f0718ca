package io.yike.recycling.collecting.domain;

/// What a crew found at a recycling point.
public enum BinProblem {
    ACCESS_BLOCKED,
    WRONG_WASTE,
    DAMAGED,
    VEHICLE_FULL,
    HAZARDOUS,
    OTHER
}

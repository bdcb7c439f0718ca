package io.yike.drills.chaos;

/// A fault that a proxy injects into a connection.
enum ConnectionFault {

    /// All data is delayed.
    LATENCY,

    /// Open connections are reset.
    RESET,

    /// One side stops sending but keeps receiving.
    HALF_CLOSE,

    /// No data passes, and neither side gets an error.
    BLACK_HOLE,

    /// New connections are refused.
    REFUSED
}

package io.yike.kit.event;

/// Why a request to replay or discard a dead letter is rejected.
public enum DeadLetterRefusal {
    UNKNOWN,
    /// The dead letter was already discarded.
    DISCARDED,
    /// The dead letter was already replayed.
    REPLAYED,
    /// The message is not a valid event, so it cannot be replayed.
    UNREADABLE
}

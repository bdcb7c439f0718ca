package io.yike.booking.reserving.domain;

/// The reason that staff give the resident for a cancellation.
public enum CancellationReason {
    RESIDENT_ASKED,
    NOT_USABLE,
    NEEDED_OTHERWISE,
    NO_STAFF,
    OTHER
}

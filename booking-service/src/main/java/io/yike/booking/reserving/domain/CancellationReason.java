package io.yike.booking.reserving.domain;

/// The reason that staff give the resident for a cancellation.
public enum CancellationReason {
    RESIDENT_ASKED,
    NOT_USABLE,
    NEEDED_OTHERWISE,
    NO_STAFF,
    OTHER;

    /// Whether no other resident can have the booking's rooms at that time either.
    public boolean blocksRooms() {
        return this == NOT_USABLE || this == NEEDED_OTHERWISE || this == NO_STAFF;
    }
}

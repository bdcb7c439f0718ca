package io.yike.order.rounds.domain;

/// The state of a round. The API shows the last two as `cancelled`, with a reason.
public enum RoundState {
    OPEN,
    GOING_AHEAD,
    /// It closed with fewer orders than it needs.
    TOO_SMALL,
    /// The store cancelled it.
    CANCELLED;

    /// Whether the round's orders are cancelled. Such a state is final.
    public boolean hasFailed() {
        return this == TOO_SMALL || this == CANCELLED;
    }
}

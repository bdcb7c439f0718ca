package io.yike.store.registering.domain;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// Whether a store takes orders, as set by the store. Its opening hours apply separately.
///
/// No deadline or event marks an unattended store as offline: readers compare `pausedAfter` with the clock. The
/// standing is not a further state, because released clients know a closed list of states.
///
/// @param until when it returns to [State#OPEN] automatically; null if it stays until the store changes it
/// @param since when the store set the state
/// @param pausedAfter when the last heartbeat of an unattended store expires; null if there was none
/// @param standing unless it is active, the state is [State#CLOSED] without an end
/// @param standingReason why an operator suspended or retired the store
public record Availability(
        State state,
        @Nullable Instant until,
        Instant since,
        @Nullable Instant pausedAfter,
        Standing standing,
        @Nullable String standingReason) {

    /// Creates the availability of an active store.
    public Availability(State state, @Nullable Instant until, Instant since, @Nullable Instant pausedAfter) {
        this(state, until, since, pausedAfter, Standing.ACTIVE, null);
    }

    public Availability(State state, @Nullable Instant until, Instant since) {
        this(state, until, since, null);
    }

    public enum State {
        OPEN,
        /// The store gets no new offers; its open offers stay.
        BUSY,
        /// The store takes no orders for a while; its open offers go to the next store.
        PAUSED,
        /// The store has closed despite its opening hours; its open offers go to the next store.
        CLOSED;

        /// Whether this state withdraws the store's open offers.
        public boolean withdrawsOffers() {
            return switch (this) {
                case OPEN, BUSY -> false;
                case PAUSED, CLOSED -> true;
            };
        }
    }

    public Availability withHeartbeat(Instant expiry) {
        return new Availability(state, until, since, expiry, standing, standingReason);
    }

    /// Returns the availability after an operator's decision. A reinstated store is open.
    public Availability with(Standing decided, @Nullable String reason, Instant now) {
        if (decided == Standing.ACTIVE) {
            return standing == Standing.ACTIVE ? this : new Availability(State.OPEN, null, now, pausedAfter);
        }
        return new Availability(State.CLOSED, null, decided == standing ? since : now, pausedAfter, decided, reason);
    }

    /// Returns the state at that time. It includes the automatic reopening, even if that is not stored yet.
    public State stateAt(Instant instant) {
        return until != null && !instant.isBefore(until) ? State.OPEN : state;
    }
}

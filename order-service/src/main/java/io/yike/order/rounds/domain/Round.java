package io.yike.order.rounds.domain;

import io.yike.order.quoting.domain.Window;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A group-buying round with the current counts of its orders.
///
/// @param orders the authorised orders, of which those of one resident count once; for a round that has failed, their
/// number at that time
/// @param placesTaken also counts the orders whose payment is pending
/// @param ordered the portions that those orders have, by SKU; empty unless the round is a meal
/// @param sequence the number of events published so far
public record Round(
        UUID id,
        RoundTerms terms,
        Instant openedAt,
        RoundState state,
        int orders,
        int placesTaken,
        Map<String, Integer> ordered,
        long sequence) {

    public Round {
        ordered = Map.copyOf(ordered);
    }

    public static Round opened(UUID id, RoundTerms terms, Instant now) {
        return new Round(id, terms, now, RoundState.OPEN, 0, 0, Map.of(), 0);
    }

    /// Returns null if another order can join. A round is closed from `closesAt`, even if its deadline is
    /// late.
    public @Nullable JoinRefusal joinRefusal(Instant now) {
        if (state != RoundState.OPEN || !now.isBefore(terms.closesAt())) {
            return JoinRefusal.ROUND_CLOSED;
        }
        return placesTaken < terms.mostOrders() ? null : JoinRefusal.ROUND_FULL;
    }

    /// Returns what is left of a meal's limited items, by SKU.
    public Map<String, Integer> portionsLeft() {
        Meal meal = terms.meal();
        return meal == null ? Map.of() : meal.left(ordered);
    }

    /// Whether the round has failed, or its window has ended.
    public boolean isOver(Instant now) {
        return state.hasFailed() || !now.isBefore(terms.window().end());
    }

    public int placesLeft(Instant now) {
        return joinRefusal(now) == null ? terms.mostOrders() - placesTaken : 0;
    }

    /// Returns null if the round can get these times.
    public @Nullable PostponeRefusal postponeRefusal(Instant closesAt, Window window, Instant now) {
        Window current = terms.window();
        if (isOver(now)) {
            return PostponeRefusal.ROUND_OVER;
        }
        if (!closesAt.equals(terms.closesAt()) && joinRefusal(now) == JoinRefusal.ROUND_CLOSED) {
            return PostponeRefusal.ROUND_CLOSED;
        }
        if (closesAt.isBefore(terms.closesAt())
                || window.start().isBefore(current.start())
                || window.end().isBefore(current.end())) {
            return PostponeRefusal.ROUND_NOT_LATER;
        }
        return closesAt.plus(RoundTerms.PACKING_TIME).isAfter(window.start())
                ? PostponeRefusal.ROUND_CLOSES_TOO_LATE
                : null;
    }

    public Round postponed(Instant closesAt, Window window) {
        return new Round(
                id, terms.withTimes(closesAt, window), openedAt, state, orders, placesTaken, ordered, sequence);
    }

    /// Returns the round after its closing time.
    public Round closed() {
        return withState(orders >= terms.fewestOrders() ? RoundState.GOING_AHEAD : RoundState.TOO_SMALL);
    }

    public Round cancelled() {
        return withState(RoundState.CANCELLED);
    }

    /// Returns the reason code of the round and of its cancelled orders, or null if it has not failed.
    public @Nullable String reason() {
        return state.hasFailed() ? "round_" + state.name().toLowerCase(Locale.ROOT) : null;
    }

    private Round withState(RoundState next) {
        return new Round(id, terms, openedAt, next, orders, placesTaken, ordered, sequence + 1);
    }
}

package io.yike.store.routing.domain;

import io.yike.kit.time.Span;
import io.yike.store.ranking.RankingRequest.Window;
import io.yike.store.registering.domain.Availability;
import io.yike.store.registering.domain.Store;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A time in which a buyer cannot collect an order, because the store is outside its hours or has closed. A
/// paused store still hands bags over.
///
/// @param end null if the store does not open again within a week
public record ClosedPeriod(Instant start, @Nullable Instant end) {

    private static final Duration HORIZON = Duration.ofDays(7);

    /// More open time than any bag waits.
    private static final Duration ENOUGH = Duration.ofHours(24);

    /// Lists the store's closed periods in order, from now or from the start of the order's window.
    public static List<ClosedPeriod> listFor(RoutedOrder order, Store store, Instant now) {
        Window window = order.window();
        return list(store, window != null && window.start().isAfter(now) ? window.start() : now);
    }

    static List<ClosedPeriod> list(Store store, Instant from) {
        Availability availability = store.availability();
        Instant reopensAt = availability.stateAt(from) == Availability.State.CLOSED ? availability.until() : from;
        Instant horizon = from.plus(HORIZON);
        List<Span> openings = reopensAt == null || !reopensAt.isBefore(horizon)
                ? List.of()
                : store.profile()
                        .hours()
                        .openings(new Span(reopensAt, horizon), store.profile().zone());
        List<ClosedPeriod> closed = new ArrayList<>();
        Instant closedFrom = from;
        Duration open = Duration.ZERO;
        for (Span opening : openings) {
            if (opening.start().isAfter(closedFrom)) {
                closed.add(new ClosedPeriod(closedFrom, opening.start()));
            }
            closedFrom = opening.end();
            open = open.plus(Duration.between(opening.start(), opening.end()));
            if (open.compareTo(ENOUGH) >= 0) {
                return closed;
            }
        }
        if (closedFrom.isBefore(horizon)) {
            closed.add(new ClosedPeriod(closedFrom, null));
        }
        return closed;
    }
}

package io.yike.order.ordering.domain;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The times in which a store cannot hand a packed order over. They never count against the buyer.
///
/// @param periods in order, without overlap
/// @param changedAt when the store last changed them; null if it has not since it packed the order
public record ClosedTimes(List<Period> periods, @Nullable Instant changedAt) {

    static final ClosedTimes NONE = new ClosedTimes(List.of(), null);

    /// How long an order waits for a store that has not said when it opens again.
    private static final Duration LONGEST_WAIT = Duration.ofDays(7);

    public ClosedTimes {
        periods = List.copyOf(periods);
    }

    /// One period in which the store is closed.
    ///
    /// @param end null if the store has not said when it opens again
    public record Period(Instant start, @Nullable Instant end) {

        boolean endsAfter(Instant at) {
            return end == null || end.isAfter(at);
        }
    }

    /// Returns when the store will have been open for that long.
    Instant afterOpenFor(Duration open, Instant from) {
        Instant at = from;
        Duration left = open;
        for (Period period : periods) {
            if (period.endsAfter(at) && period.start().isBefore(at.plus(left))) {
                left = period.start().isAfter(at) ? left.minus(Duration.between(at, period.start())) : left;
                if (period.end() == null) {
                    return (period.start().isAfter(at) ? period.start() : at).plus(LONGEST_WAIT);
                }
                at = period.end();
            }
        }
        return at.plus(left);
    }

    /// Whether the longest wait for the store to reopen is over.
    boolean staysClosedAt(Instant at) {
        return periods.stream()
                .anyMatch(period ->
                        period.end() == null && !at.isBefore(period.start().plus(LONGEST_WAIT)));
    }

    /// Whether the store is closed now, and the buyer could not plan for that: the store has changed its hours, or has
    /// not been open since the bag could be collected.
    boolean keepsBuyerWaiting(Instant collectableAt, Instant now) {
        return periods.stream()
                .anyMatch(period -> !period.start().isAfter(now)
                        && period.endsAfter(now)
                        && (changedAt != null || !period.start().isAfter(collectableAt)));
    }

    /// Returns these times with everything from `at` on replaced; empty if a later change is known.
    Optional<ClosedTimes> changed(List<Period> coming, Instant at) {
        if (changedAt != null && at.isBefore(changedAt)) {
            return Optional.empty();
        }
        Stream<Period> past = periods.stream()
                .filter(period -> period.start().isBefore(at))
                .map(period -> period.endsAfter(at) ? new Period(period.start(), at) : period);
        return Optional.of(new ClosedTimes(Stream.concat(past, coming.stream()).toList(), at));
    }
}

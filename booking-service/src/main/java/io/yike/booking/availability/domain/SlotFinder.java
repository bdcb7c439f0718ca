package io.yike.booking.availability.domain;

import io.yike.booking.facilities.domain.Rules;
import io.yike.kit.time.Span;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Finds the booking times that one resource's rules allow within a span, regardless of other bookings.
final class SlotFinder {

    /// Widens the span, so that a booking may also end exactly when the facility opens.
    private static final Duration A_MINUTE = Duration.ofMinutes(1);

    private final TimeConstraints constraints;
    private final Span within;
    private final Rules rules;
    private final StartTimeGrid steps;
    private final List<Span> openings;

    SlotFinder(TimeConstraints constraints, Span within) {
        this.constraints = constraints;
        this.within = within;
        this.rules = constraints.rules();
        this.steps = StartTimeGrid.of(constraints);
        this.openings = constraints.openings(rules.overnight() ? within.widened(Duration.ZERO, A_MINUTE) : within);
    }

    /// Returns the periods that a booking may cover: the opening periods, or the whole span for overnight resources.
    List<Span> open() {
        return rules.overnight() ? List.of(within) : openings;
    }

    /// Trims a free span to the earliest possible start and the latest possible end of a booking. Empty if no booking
    /// fits.
    Optional<Span> trimmed(Span free) {
        return first(free, rules.min(), rules.max())
                .map(first -> new Span(first.start(), rules.overnight() ? lastEnd(free) : free.end()));
    }

    private Instant lastEnd(Span free) {
        for (Span open : openings.reversed()) {
            if (!open.start().isAfter(free.end())) {
                return open.end().isBefore(free.end()) ? open.end() : free.end();
            }
        }
        throw new IllegalStateException("A booking must end in the range in which it starts");
    }

    /// Returns the earliest booking that fits into a free span, with the shortest possible length.
    ///
    /// @param min the minimum length, which is rounded up to whole steps
    /// @param max the maximum length
    Optional<Span> first(Span free, Duration min, Duration max) {
        for (Span open : openings) {
            if (!open.overlaps(free)) {
                continue;
            }
            Instant start = steps.atOrAfter(open.start().isBefore(free.start()) ? free.start() : open.start());
            while (start.isBefore(open.end()) && !constraints.end(start, min).isAfter(free.end())) {
                Optional<Span> fit = shortestFit(start, open, free.end(), min, max);
                if (fit.isPresent()) {
                    return fit;
                }
                if (!rules.overnight()) {
                    break;
                }
                start = steps.after(start);
            }
        }
        return Optional.empty();
    }

    Instant after(Instant step) {
        return steps.after(step);
    }

    private Optional<Span> shortestFit(Instant start, Span startOpening, Instant limit, Duration min, Duration max) {
        for (Span open : rules.overnight() ? openings : List.of(startOpening)) {
            Duration untilOpen =
                    Span.find(start, open.start()).map(constraints::length).orElse(Duration.ZERO);
            Duration length = roundUpToSteps(untilOpen.compareTo(min) > 0 ? untilOpen : min);
            Instant end = constraints.end(start, length);
            if (length.compareTo(max) > 0 || end.isAfter(limit)) {
                return Optional.empty();
            }
            if (!end.isAfter(open.end())) {
                return Optional.of(new Span(start, end));
            }
        }
        return Optional.empty();
    }

    private Duration roundUpToSteps(Duration length) {
        long wholeSteps = length.dividedBy(rules.step());
        Duration steps = rules.step().multipliedBy(wholeSteps);
        return steps.compareTo(length) < 0 ? steps.plus(rules.step()) : steps;
    }
}

package io.yike.booking.availability.domain;

import io.yike.booking.facilities.domain.Rules;
import io.yike.kit.time.OpeningHours;
import io.yike.kit.time.Span;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The hours, rules and blackouts that decide whether a resource may be booked at a time, apart from other bookings.
///
/// @param blackouts the blackout periods of the resource, of its parent rooms and of its parts
/// @param ownHours the resource's, within the facility's `hours`; null for none
public record TimeConstraints(
        ZoneId zone,
        OpeningHours hours,
        Rules rules,
        List<Span> blackouts,
        @Nullable OpeningHours ownHours) {

    private static final Duration A_MINUTE = Duration.ofMinutes(1);

    public TimeConstraints {
        blackouts = List.copyOf(blackouts);
    }

    public TimeConstraints(ZoneId zone, OpeningHours hours, Rules rules, List<Span> blackouts) {
        this(zone, hours, rules, blackouts, null);
    }

    /// Returns the periods within a span in which both the facility and the resource are open.
    List<Span> openings(Span within) {
        List<Span> open = hours.openings(within, zone);
        return ownHours == null ? open : Span.intersection(open, ownHours.openings(within, zone));
    }

    /// Whether the span lies in the opening hours and outside all blackouts.
    public boolean isAvailable(Span span) {
        return isOpen(span) && blackouts.stream().noneMatch(span::overlaps);
    }

    /// Whether the facility is open throughout the span. An overnight booking needs it open only at its start and end,
    /// and may end exactly at opening or closing time.
    boolean isOpen(Span span) {
        if (!rules.overnight()) {
            return openings(span).stream().anyMatch(open -> open.contains(span));
        }
        Span begin = new Span(span.start(), span.start().plus(A_MINUTE));
        return openings(begin).stream().anyMatch(open -> open.start().equals(span.start()))
                && isOpenForReturn(span.end());
    }

    /// Whether the facility is open at this time, or just opens or closes.
    public boolean isOpenForReturn(Instant at) {
        return openings(new Span(at.minus(A_MINUTE), at.plus(A_MINUTE))).stream()
                .anyMatch(open -> open.touches(at));
    }

    /// Returns the span's length in local wall-clock time.
    Duration length(Span span) {
        return WallClock.length(span, zone);
    }

    Instant end(Instant start, Duration length) {
        return WallClock.end(start, length, zone);
    }

    /// Returns the latest start that can be booked now.
    Instant latestStart(Instant now) {
        return end(now, Duration.ofDays(rules.horizonDays()));
    }

    /// Returns the span with its buffers, which is the time that a booking blocks.
    public Span blocked(Span span) {
        return span.widened(rules.bufferBefore(), rules.bufferAfter());
    }
}

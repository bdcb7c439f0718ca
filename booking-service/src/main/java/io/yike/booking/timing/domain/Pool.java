package io.yike.booking.timing.domain;

import io.yike.kit.time.Span;
import java.util.List;
import java.util.UUID;

/// Units alike, of which a booking would need some: one kind of items, or one room without parts.
///
/// @param units how many there are
/// @param needed how many of them at once
/// @param taken what others have blocked, one span for each unit they have
public record Pool(UUID resourceId, int units, int needed, List<Span> taken) {

    public Pool {
        taken = List.copyOf(taken);
    }

    /// How many units are free throughout a span. Bookings can exchange units, so only the busiest moment counts.
    public int freeThroughout(Span span) {
        List<Span> during =
                taken.stream().flatMap(one -> one.within(span).stream()).toList();
        long busiest = during.stream()
                .map(Span::start)
                .distinct()
                .mapToLong(moment ->
                        during.stream().filter(one -> one.contains(moment)).count())
                .max()
                .orElse(0);
        return (int) Math.max(0, units - busiest);
    }
}

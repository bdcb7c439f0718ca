package io.yike.booking.timing.domain;

import io.yike.booking.keeping.domain.Facility;
import io.yike.kit.time.Span;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A facility with stalls, and its next dates.
///
/// @param metres from the searched place in a straight line; null without a place
public record Market(Facility facility, @Nullable Integer metres, List<Date> dates) {

    public Market {
        dates = List.copyOf(dates);
    }

    /// One opening period of the facility.
    ///
    /// @param waiting the number of entries on the waiting list
    /// @param signs only approved ones
    public record Date(Span span, List<Stalls> kinds, int waiting, List<String> signs) {

        public Date {
            kinds = List.copyOf(kinds);
            signs = List.copyOf(signs);
        }
    }

    /// One kind of stall on one date.
    ///
    /// @param bookable whether its rules allow a booking of the whole date now
    public record Stalls(UUID resourceId, int total, int free, boolean bookable) {}
}

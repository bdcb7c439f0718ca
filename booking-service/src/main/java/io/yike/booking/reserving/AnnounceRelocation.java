package io.yike.booking.reserving;

import io.yike.booking.facilities.Relocations;
import io.yike.booking.reserving.domain.Booking;
import io.yike.booking.reserving.domain.BookingState;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.springframework.stereotype.Component;

/// Treats a facility's move as a change of each booking whose resident still has to go there: to begin it, or to
/// return a loan. A visit takes place at home, and is not affected.
///
/// The event has `newPlace` instead of a new `reason`, which an older consumer would announce as a new time.
@Component
class AnnounceRelocation implements Relocations {

    private final Bookings bookings;
    private final Disruptions disruptions;
    private final Claims claims;
    private final BookingNotices notices;

    AnnounceRelocation(Bookings bookings, Disruptions disruptions, Claims claims, BookingNotices notices) {
        this.bookings = bookings;
        this.disruptions = disruptions;
        this.claims = claims;
        this.notices = notices;
    }

    @Override
    public void announce(UUID facilityId) {
        List<Booking> affected = bookings.lockUnended(facilityId).stream()
                .filter(booking -> !booking.isVisit())
                .filter(booking ->
                        booking.state() instanceof BookingState.Upcoming || claims.hasUnitsHandedOut(booking.id()))
                .sorted(Comparator.comparing(booking -> booking.span().start()))
                .toList();
        disruptions.markRelocated(affected.stream()
                .filter(booking -> booking.state() instanceof BookingState.Upcoming)
                .map(Booking::id)
                .toList());
        Set<UUID> announcedSeries = new HashSet<>();
        for (Booking booking : affected) {
            notices.publishNewPlace(
                    booking.id(), booking.seriesId() != null && !announcedSeries.add(booking.seriesId()));
        }
    }
}

package io.yike.booking.reserving.desk;

import io.yike.booking.reserving.Bookings;
import io.yike.booking.reserving.ClaimUnits;
import io.yike.booking.reserving.Claims;
import io.yike.booking.reserving.domain.Booking;
import io.yike.booking.reserving.domain.Claim;
import io.yike.kit.time.Span;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import org.springframework.stereotype.Component;

/// Restores the claims of a no-show whose hand-out is reported late. Bookings that took the units meanwhile get other
/// units, or are marked as delayed.
@Component
class UndoNoShow {

    private final Bookings bookings;
    private final Claims claims;
    private final Clock clock;

    UndoNoShow(Bookings bookings, Claims claims, Clock clock) {
        this.bookings = bookings;
        this.claims = claims;
        this.clock = clock;
    }

    /// Locks the bookings that may become delayed, because the lock order is bookings before units.
    void lockOthers(Collection<UUID> resourceIds, Booking booking) {
        Instant now = clock.instant();
        claims.stored(resourceIds, now).stream()
                .filter(claim -> !claim.out() && claim.blocked().overlaps(booking.span()))
                .map(Claim::bookingId)
                .distinct()
                .sorted()
                .forEach(bookings::findLocked);
    }

    /// Restores all of the claims, or none.
    ///
    /// @param activeClaims the claims of other bookings
    /// @param out the claims to restore, each on the unit that was handed out
    /// @return false if no allocation exists
    boolean claimAgain(Map<UUID, List<UUID>> units, List<Claim> activeClaims, List<Claim> out) {
        Optional<List<Claim>> reallocated = ClaimUnits.reallocate(units, activeClaims, out);
        if (reallocated.isPresent()) {
            claims.change(reallocated.get());
            claims.restore(out);
            return true;
        }
        List<Claim> shortenedClaims = new ArrayList<>();
        Set<UUID> delayed = new TreeSet<>();
        for (Claim claim : out) {
            List<Claim> next = activeClaims.stream()
                    .filter(other -> other.unitId().equals(claim.unitId())
                            && other.blocked().overlaps(claim.blocked()))
                    .toList();
            next.forEach(other -> delayed.add(other.bookingId()));
            next.stream()
                    .map(other -> other.blocked().start())
                    .min(Instant::compareTo)
                    .map(end -> Span.find(claim.blocked().start(), end))
                    .orElse(Optional.of(claim.blocked()))
                    .map(claim::withSpan)
                    .ifPresent(shortenedClaims::add);
        }
        if (shortenedClaims.size() < out.size()) {
            return false;
        }
        claims.change(shortenedClaims);
        claims.restore(shortenedClaims);
        delayed.stream().flatMap(id -> bookings.find(id).stream()).forEach(bookings::markDelayed);
        return true;
    }
}

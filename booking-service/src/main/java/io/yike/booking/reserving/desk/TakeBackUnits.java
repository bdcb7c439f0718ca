package io.yike.booking.reserving.desk;

import io.yike.booking.facilities.domain.Condition;
import io.yike.booking.reserving.Bookings;
import io.yike.booking.reserving.ChangeBooking;
import io.yike.booking.reserving.Claims;
import io.yike.booking.reserving.Claims.Return;
import io.yike.booking.reserving.Corrections;
import io.yike.booking.reserving.EndDelays;
import io.yike.booking.reserving.FreedTimes;
import io.yike.booking.reserving.domain.Booking;
import io.yike.booking.reserving.domain.BookingRefusal.ReportedTimeRefusal;
import io.yike.booking.reserving.domain.BookingRefusal.UnitUnknown;
import io.yike.booking.reserving.domain.BookingState;
import io.yike.booking.reserving.domain.Claim;
import io.yike.booking.reserving.domain.CorrectionKind;
import io.yike.booking.reserving.domain.Decision;
import io.yike.kit.id.Ids;
import io.yike.kit.time.ReportedTime;
import java.time.Clock;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Records that units are returned or lost.
@Component
public class TakeBackUnits {

    private final Bookings bookings;
    private final Claims claims;
    private final ChangeBooking changeBooking;
    private final FreedTimes freedTimes;
    private final VacateUnit vacateUnit;
    private final EndDelays endDelays;
    private final Corrections corrections;
    private final Ids ids;
    private final Clock clock;

    TakeBackUnits(
            Bookings bookings,
            Claims claims,
            ChangeBooking changeBooking,
            FreedTimes freedTimes,
            VacateUnit vacateUnit,
            EndDelays endDelays,
            Corrections corrections,
            Ids ids,
            Clock clock) {
        this.bookings = bookings;
        this.claims = claims;
        this.changeBooking = changeBooking;
        this.freedTimes = freedTimes;
        this.vacateUnit = vacateUnit;
        this.endDelays = endDelays;
        this.corrections = corrections;
        this.ids = ids;
        this.clock = clock;
    }

    /// Takes units back, and completes the booking with the last one. Returns empty if the booking does not exist.
    ///
    /// @param happenedAt when the return happened; null for now
    @Transactional
    public Optional<Decision> takeBack(
            UUID bookingId, List<Return> returns, String actor, @Nullable Instant happenedAt) {
        return changeBooking.change(bookingId, booking -> {
            Instant given = booking.state() instanceof BookingState.Begun begun ? begun.since() : booking.createdAt();
            return ReportedTime.notBefore(happenedAt, given, clock.instant())
                    .map(at -> takeBack(booking, returns, actor, at))
                    .orElseGet(() -> new Decision.Denied(ReportedTimeRefusal.HAPPENED_AT_INVALID));
        });
    }

    private Decision takeBack(Booking booking, List<Return> returns, String actor, Instant at) {
        Decision completed = booking.complete();
        if (completed instanceof Decision.Denied) {
            return completed;
        }
        Map<UUID, Claim> out = claims.of(booking.id()).stream()
                .filter(Claim::out)
                .collect(Collectors.toMap(Claim::unitId, claim -> claim));
        Set<UUID> returnedUnitIds = new HashSet<>();
        for (int index = 0; index < returns.size(); index++) {
            UUID unit = returns.get(index).unitId();
            if (!out.containsKey(unit) || !returnedUnitIds.add(unit)) {
                return new Decision.Denied(new UnitUnknown(index));
            }
        }
        // Lock the affected bookings before the units, to avoid deadlocks.
        returns.stream()
                .filter(returned -> returned.condition() == Condition.DAMAGED)
                .flatMap(returned -> Stream.ofNullable(out.get(returned.unitId())))
                .flatMap(claim -> vacateUnit.upcomingBookings(claim.resourceId(), claim.unitId()).stream())
                .distinct()
                .sorted()
                .forEach(bookings::findLocked);
        freedTimes.lockForOffers(booking);
        claims.lockUnits(out.values().stream().map(Claim::resourceId).distinct().toList());
        Set<UUID> delayedBookingIds = new TreeSet<>();
        for (Return returned : returns) {
            Claim claim = out.get(returned.unitId());
            if (claim != null) {
                claims.takeBack(ids.next(), claim, returned, at, actor);
                if (returned.condition() == Condition.DAMAGED) {
                    delayedBookingIds.addAll(vacateUnit.moveBookingsIfPossible(claim.resourceId(), returned.unitId()));
                } else {
                    endDelays.afterUnitIsBack(claim.resourceId());
                }
            }
        }
        delayedBookingIds.stream().flatMap(id -> bookings.find(id).stream()).forEach(bookings::markDelayed);
        if (returns.stream().anyMatch(Return::lost)) {
            corrections.add(booking, CorrectionKind.UNIT_LOST, actor);
        }
        Booking current = bookings.find(booking.id()).orElseThrow();
        if (out.keySet().equals(returnedUnitIds)) {
            return current.complete();
        }
        if (!returnedUnitIds.isEmpty()) {
            freedTimes.offer(booking);
        }
        return new Decision.Ignored(current);
    }
}

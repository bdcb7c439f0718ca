package io.yike.booking.reserving.desk;

import io.yike.booking.facilities.Resources;
import io.yike.booking.facilities.domain.Condition;
import io.yike.booking.facilities.domain.Resource;
import io.yike.booking.facilities.domain.Unit;
import io.yike.booking.reserving.Bookings;
import io.yike.booking.reserving.Claims;
import io.yike.booking.reserving.EndDelays;
import io.yike.booking.reserving.FreedTimes;
import io.yike.booking.reserving.domain.BookingRefusal.UnitRefusal;
import io.yike.kit.id.Ids;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Adds and edits the units of items. A unit that bookings depend on can be damaged or lost, but not simply retired.
@Component
public class ManageUnits {

    private final Resources resources;
    private final Claims claims;
    private final VacateUnit vacateUnit;
    private final FreedTimes freedTimes;
    private final Ids ids;
    private final Bookings bookings;
    private final EndDelays endDelays;

    ManageUnits(
            Resources resources,
            Claims claims,
            VacateUnit vacateUnit,
            FreedTimes freedTimes,
            Ids ids,
            Bookings bookings,
            EndDelays endDelays) {
        this.resources = resources;
        this.claims = claims;
        this.vacateUnit = vacateUnit;
        this.freedTimes = freedTimes;
        this.ids = ids;
        this.bookings = bookings;
        this.endDelays = endDelays;
    }

    /// Adds a unit and offers it to the waiting list. Returns empty if another unit of the facility has the same code.
    @Transactional
    public Optional<Unit> add(Resource items, String code, Condition condition) {
        Unit unit = new Unit(ids.next(), items.id(), items.facilityId(), code, condition, false);
        return addAll(items, List.of(unit)) ? Optional.of(unit) : Optional.empty();
    }

    /// Adds units of one resource, and offers them to the waiting list.
    ///
    /// @return false if a code is taken; the units before it are stored
    @Transactional
    public boolean addAll(Resource items, List<Unit> units) {
        freedTimes.lockForOffers(items.facilityId(), items.id());
        if (!units.stream().allMatch(resources::addUnit)) {
            return false;
        }
        freedTimes.offer(items.facilityId(), items.id());
        endDelays.afterUnitIsBack(items.id());
        return true;
    }

    /// Sets a unit's condition. The bookings of a retired or damaged unit move to other units, and a usable unit is
    /// offered to the waiting list. A booking that gets no other unit is delayed.
    ///
    /// @param isLost whether a retired unit is gone, so that its bookings cannot keep it
    /// @return the refusal; empty on success
    @Transactional
    public Optional<UnitRefusal> edit(Unit unit, Condition condition, boolean retired, boolean isLost) {
        boolean isUsable = !retired && condition != Condition.DAMAGED;
        if (!isUsable) {
            lockBookings(unit);
        }
        freedTimes.lockForOffers(unit.facilityId(), unit.resourceId());
        Unit edited = new Unit(unit.id(), unit.resourceId(), unit.facilityId(), unit.code(), condition, retired);
        if (retired && !claims.bookingIdsByUnit(List.of(unit.id())).isEmpty()) {
            return Optional.of(UnitRefusal.UNIT_IS_OUT);
        }
        if (retired && !isLost && !vacateUnit.moveAllBookings(unit.resourceId(), unit.id())) {
            return Optional.of(UnitRefusal.UNIT_NEEDED);
        }
        if (!isUsable) {
            vacateUnit.moveBookingsIfPossible(unit.resourceId(), unit.id()).stream()
                    .sorted()
                    .flatMap(id -> bookings.find(id).stream())
                    .forEach(bookings::markDelayed);
        }
        resources.saveUnit(edited, isLost);
        if (isUsable) {
            freedTimes.offer(unit.facilityId(), unit.resourceId());
            endDelays.afterUnitIsBack(unit.resourceId());
        }
        return Optional.empty();
    }

    /// Locks the bookings that may become delayed without the unit, because the lock order is bookings before units.
    private void lockBookings(Unit unit) {
        vacateUnit.upcomingBookings(unit.resourceId(), unit.id()).stream()
                .sorted()
                .forEach(bookings::findLocked);
    }

    public Optional<Unit> find(UUID unitId) {
        return resources.findUnit(unitId);
    }
}

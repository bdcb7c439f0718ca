package io.yike.recycling.collecting;

import io.yike.recycling.RecyclingSettings;
import io.yike.recycling.collecting.domain.BinCalendar;
import io.yike.recycling.collecting.domain.CityDay;
import io.yike.recycling.collecting.domain.Crew;
import io.yike.recycling.collecting.domain.Fleet;
import io.yike.recycling.points.StoredSchedules;
import io.yike.recycling.points.domain.CityMaterial;
import io.yike.recycling.schedules.domain.Spread;
import io.yike.recycling.schedules.domain.VisitDays;
import io.yike.recycling.schedules.domain.WorkingDays;
import java.time.Instant;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Keeps the bins' calendars in step with their schedules and visits, the crews' working days and the holidays. It
/// compares what is stored, so no request or import has to call it. The caller holds the lock for creating jobs.
@Component
class UpdateCalendars {

    private final BinCalendars calendars;
    private final RecyclingSettings settings;

    UpdateCalendars(BinCalendars calendars, RecyclingSettings settings) {
        this.calendars = calendars;
        this.settings = settings;
    }

    void update(Fleet fleet, Instant now) {
        calendars.deleteUnscheduled();
        Map<String, BinCalendars.Basis> basisByCode = new HashMap<>();
        fleet.materials().forEach(material -> basisByCode.put(material.code(), basis(fleet, material)));
        Set<String> outdated = calendars.listOutdated(basisByCode);
        fleet.materials().stream()
                .filter(material -> outdated.contains(material.code()))
                .forEach(material -> update(material, fleet, now));
    }

    private static BinCalendars.Basis basis(Fleet fleet, CityMaterial material) {
        WorkingDays working = fleet.workingDays(material);
        return new BinCalendars.Basis(
                fleet.takers(material).isEmpty() ? 0 : StoredSchedules.bits(working.weekdays()),
                working.holidays().stream().sorted().toList().toString().hashCode());
    }

    private void update(CityMaterial material, Fleet fleet, Instant now) {
        WorkingDays working = fleet.workingDays(material);
        BinCalendars.Basis basis = basis(fleet, material);
        LocalDate today = LocalDate.ofInstant(now, settings.zone());
        LocalDate first = hasTimeToday(fleet, material, now) ? today : today.plusDays(1);
        List<BinCalendars.ScheduledBin> bins = calendars.list(material.code());
        Map<UUID, VisitDays> newDays = Spread.assign(
                bins.stream()
                        .map(bin -> new Spread.Bin<>(bin.binId(), bin.place(), bin.schedule(), keptDays(bin, basis)))
                        .toList(),
                working);
        Map<BinCalendars.ScheduledBin, BinCalendar> changed = new LinkedHashMap<>();
        for (BinCalendars.ScheduledBin bin : bins) {
            BinCalendar before = bin.calendar();
            VisitDays days = newDays.get(bin.binId());
            BinCalendar after;
            if (before == null || isBeforeFirstCrew(bin, basis)) {
                after = BinCalendar.start(
                        Objects.requireNonNull(days), first, bin.visitedAt(), settings.zone(), working);
            } else {
                after = before.visited(bin.visitedAt(), settings.zone(), working);
                if (days != null || !basis.equals(bin.basis())) {
                    after = after.changed(
                            days == null ? after.days() : days, bin.isNewSchedule(), today, first, working);
                }
            }
            if (!after.equals(before) || !basis.equals(bin.basis()) || bin.isNewSchedule()) {
                changed.put(bin, after);
            }
        }
        calendars.put(changed, basis);
    }

    /// Returns null if the bin is spread again, because the crews work on other weekdays now.
    private static @Nullable VisitDays keptDays(BinCalendars.ScheduledBin bin, BinCalendars.Basis basis) {
        BinCalendar calendar = bin.calendar();
        BinCalendars.Basis before = bin.basis();
        return calendar != null && before != null && before.crewWeekdays() == basis.crewWeekdays()
                ? calendar.days()
                : null;
    }

    /// Visits that fell due while the city was still being set up are not overdue.
    private static boolean isBeforeFirstCrew(BinCalendars.ScheduledBin bin, BinCalendars.Basis basis) {
        BinCalendars.Basis before = bin.basis();
        return before != null && before.crewWeekdays() == 0 && basis.crewWeekdays() != 0 && bin.visitedAt() == null;
    }

    /// Whether new days can start today: half of some crew's shift is left. Otherwise tomorrow would have two
    /// days' work.
    private boolean hasTimeToday(Fleet fleet, CityMaterial material, Instant now) {
        int minute = CityDay.of(now, settings.zone()).second(now) / 60;
        List<Crew> takers = fleet.takers(material);
        return takers.isEmpty()
                || takers.stream()
                        .anyMatch(crew -> 2 * minute
                                <= crew.shift().opensMinute() + crew.shift().endMinute());
    }
}

package io.yike.recycling.collecting.domain;

import io.yike.kit.name.BilingualName;
import io.yike.kit.name.Named;
import io.yike.kit.time.Opening;
import io.yike.kit.time.Span;
import io.yike.recycling.pickups.domain.CatalogueItem;
import io.yike.recycling.pickups.domain.PickupNeeds;
import io.yike.recycling.points.domain.CityMaterial;
import io.yike.recycling.points.domain.Material;
import io.yike.recycling.schedules.domain.WorkingDays;
import io.yike.travel.Coordinate;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// A crew and its vehicle.
///
/// @param shift its daily shift, which may run past midnight
/// @param breakStart the minute of the shift's first day; above 1440 after midnight
/// @param breakMinutes 0 for no break
/// @param maxLitres the volume that it can load, before compaction
/// @param materials the families that it may load together
/// @param materialCodes with their families; of such a family, it takes only these materials
/// @param weekdays the days on which a shift starts
/// @param version incremented by each edit
/// @param retiredAt null while it is active
public record Crew(
        UUID id,
        BilingualName names,
        Coordinate depot,
        UUID plantId,
        Opening shift,
        int breakStart,
        int breakMinutes,
        int maxKilograms,
        int maxLitres,
        Set<Material> materials,
        Map<String, Material> materialCodes,
        Set<Skill> skills,
        Set<DayOfWeek> weekdays,
        boolean worksOnHolidays,
        Instant registeredAt,
        int version,
        @Nullable Instant retiredAt)
        implements Named {

    public Crew {
        materials = Set.copyOf(materials);
        materialCodes = Map.copyOf(materialCodes);
        skills = Set.copyOf(skills);
        weekdays = Set.copyOf(weekdays);
    }

    public boolean takes(CityMaterial material) {
        return materials.contains(material.family())
                && (materialCodes.containsKey(material.code()) || !materialCodes.containsValue(material.family()));
    }

    /// Whether a shift starts on that day. The crew can still start one on a day off.
    public boolean worksOn(LocalDate day, Set<LocalDate> holidays) {
        return weekdays.contains(day.getDayOfWeek()) && (worksOnHolidays || !holidays.contains(day));
    }

    /// Returns the days on which at least one of the crews collects the material.
    public static WorkingDays workingDays(List<Crew> crews, CityMaterial material, Set<LocalDate> holidays) {
        List<Crew> takers = crews.stream().filter(crew -> crew.takes(material)).toList();
        return new WorkingDays(
                takers.stream().flatMap(crew -> crew.weekdays().stream()).collect(Collectors.toSet()),
                holidays.stream()
                        .filter(day -> takers.stream().noneMatch(crew -> crew.worksOn(day, holidays)))
                        .collect(Collectors.toSet()));
    }

    /// Returns the [#day] of each crew, by its id.
    public static Map<UUID, LocalDate> days(List<Crew> crews, Instant now, ZoneId zone) {
        return crews.stream().collect(Collectors.toMap(Crew::id, crew -> crew.day(now, zone)));
    }

    /// Returns the start date of the current or next shift. A night shift stays current until halfway between its end
    /// and the next start.
    public LocalDate day(Instant now, ZoneId zone) {
        LocalDateTime local = LocalDateTime.ofInstant(now, zone);
        int minutesAfterMidnight = shift.endMinute() - Opening.MINUTES_PER_DAY;
        int minute = local.getHour() * 60 + local.getMinute();
        return minutesAfterMidnight > 0 && minute < (minutesAfterMidnight + shift.opensMinute()) / 2
                ? local.toLocalDate().minusDays(1)
                : local.toLocalDate();
    }

    /// Whether the crew collects bulky items or appliances, and not only the contents of bins.
    public boolean doesPickups() {
        return skills.contains(Skill.BULKY) || skills.contains(Skill.APPLIANCE);
    }

    /// Whether the crew has the skills and the vehicle for one such item.
    public boolean canCarry(CatalogueItem item) {
        return skills.containsAll(Skill.neededFor(item.kind(), item.twoPersons()))
                && maxKilograms * 1000L >= item.grams()
                && maxLitres >= item.litres();
    }

    /// Whether the crew has the skills for all items of the pickup.
    public boolean hasSkillsFor(PickupNeeds pickup) {
        return skills.containsAll(Skill.neededFor(pickup));
    }

    /// Whether the empty vehicle can carry all items of the pickup.
    public boolean hasRoomFor(PickupNeeds pickup) {
        return canCarry(Loaded.of(pickup.lines()));
    }

    public boolean canCarry(Loaded load) {
        return maxKilograms * 1000L >= load.grams() && maxLitres >= load.litres();
    }

    /// Whether one of the crew's shifts overlaps the period.
    public boolean worksDuring(Instant start, Instant end, ZoneId zone, Set<LocalDate> holidays) {
        return LocalDate.ofInstant(start, zone)
                .minusDays(1)
                .datesUntil(LocalDate.ofInstant(end, zone).plusDays(1))
                .filter(date -> worksOn(date, holidays))
                .map(date -> shiftOn(date, zone))
                .anyMatch(span -> span.start().isBefore(end) && span.end().isAfter(start));
    }

    /// Returns the shift that would start on a day.
    Span shiftOn(LocalDate date, ZoneId zone) {
        var day = new CityDay(date, zone);
        return new Span(day.at(shift.opensMinute() * 60L), day.at(shift.endMinute() * 60L));
    }

    /// The state of the crew's shift on one day.
    public enum Shift {
        NOT_STARTED,
        STARTED,
        ENDED
    }
}

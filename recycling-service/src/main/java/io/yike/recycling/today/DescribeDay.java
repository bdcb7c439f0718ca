package io.yike.recycling.today;

import io.yike.kit.holidays.CityHolidays;
import io.yike.recycling.RecyclingSettings;
import io.yike.recycling.collecting.Crews;
import io.yike.recycling.collecting.domain.CityDay;
import io.yike.recycling.collecting.domain.Crew;
import io.yike.recycling.collecting.domain.DueBin;
import io.yike.recycling.collecting.domain.Loaded;
import io.yike.recycling.collecting.domain.Plant;
import io.yike.recycling.points.Materials;
import io.yike.recycling.points.domain.CityMaterial;
import io.yike.recycling.today.DayRecords.StreetBin;
import io.yike.recycling.today.DayRecords.UnplannedPickup;
import io.yike.travel.Coordinate;
import io.yike.travel.Mode;
import io.yike.travel.StraightLineTravelTimes;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.springframework.stereotype.Component;

/// Sums up today by material, and estimates whether the crews can do the next days' scheduled visits.
@Component
class DescribeDay {

    private static final int DAYS_AHEAD = 7;

    /// The assumed drive from one point of a round to the next.
    private static final int SECONDS_BETWEEN_POINTS = 75;

    /// @param materials those that have bins
    record Day(
            LocalDate date,
            List<MaterialDay> materials,
            Set<UUID> crewsOnShift,
            Set<LocalDate> holidays,
            long emptiedGrams,
            List<NextDay> nextDays,
            List<UnplannedPickup> unplannedPickups,
            List<OffRoad> offRoad) {}

    /// A crew that was taken off the road today, with what is still on board.
    record OffRoad(Crew crew, Crews.Suspension suspension, Loaded load) {}

    /// @param beyondCapacity how many of its bins will probably not fit
    record NextDay(LocalDate date, int bins, int beyondCapacity) {}

    private final DayRecords records;
    private final Materials materials;
    private final Crews crews;
    private final CityHolidays cityHolidays;
    private final RecyclingSettings settings;
    private final Clock clock;

    DescribeDay(
            DayRecords records,
            Materials materials,
            Crews crews,
            CityHolidays cityHolidays,
            RecyclingSettings settings,
            Clock clock) {
        this.records = records;
        this.materials = materials;
        this.crews = crews;
        this.cityHolidays = cityHolidays;
        this.settings = settings;
        this.clock = clock;
    }

    List<DayBin> bins() {
        Instant now = clock.instant();
        return records.listDayBins(CityDay.of(now, settings.zone()), now);
    }

    Day day() {
        CityDay today = CityDay.of(clock.instant(), settings.zone());
        Set<LocalDate> holidays = cityHolidays.dates();
        List<Crew> active = crews.listCrews().stream()
                .filter(crew -> crew.retiredAt() == null)
                .toList();
        Map<UUID, Crews.ShiftState> shifts = crews.shifts(Crew.days(active, clock.instant(), settings.zone()));
        Predicate<Crew> isAbsent = crew -> isExpected(crew, holidays)
                && Objects.requireNonNull(shifts.get(crew.id())).shift() == Crew.Shift.NOT_STARTED;
        Map<UUID, Coordinate> plants = crews.listPlants().stream().collect(Collectors.toMap(Plant::id, Plant::place));
        var binsByCode = records.listStreetBins().stream().collect(Collectors.groupingBy(StreetBin::materialCode));
        var dueByCode = bins().stream().collect(Collectors.groupingBy(DayBin::materialCode));
        List<MaterialDay> days = materials.list().stream()
                .filter(material -> binsByCode.containsKey(material.code()))
                .map(material -> {
                    List<StreetBin> bins = binsByCode.getOrDefault(material.code(), List.of());
                    List<Crew> able =
                            active.stream().filter(crew -> crew.takes(material)).toList();
                    return new MaterialDay(
                            material,
                            bins,
                            dueByCode.getOrDefault(material.code(), List.of()),
                            able,
                            (int) able.stream().filter(isAbsent).count(),
                            Crew.workingDays(active, material, holidays),
                            secondsPerBin(material, bins, able, plants));
                })
                .toList();
        return new Day(
                today.day(),
                days,
                records.crewsOnShift(today),
                holidays,
                records.emptiedGrams(today),
                IntStream.rangeClosed(1, DAYS_AHEAD)
                        .mapToObj(ahead -> nextDay(today.day().plusDays(ahead), days, holidays))
                        .toList(),
                records.listUnplannedPickups(),
                active.stream()
                        .filter(crew ->
                                Objects.requireNonNull(shifts.get(crew.id())).suspendedFor() != null)
                        .flatMap(crew -> offRoad(crew).stream())
                        .toList());
    }

    private Optional<OffRoad> offRoad(Crew crew) {
        return crews.findSuspension(crew.id(), crew.day(clock.instant(), settings.zone()))
                .map(suspension -> new OffRoad(crew, suspension, crews.loaded(crew.id())));
    }

    /// Whether the crew should be at work, and the planner has stopped waiting for it.
    private boolean isExpected(Crew crew, Set<LocalDate> holidays) {
        Instant now = clock.instant();
        var day = new CityDay(crew.day(now, settings.zone()), settings.zone());
        Instant latestStart = day.at(crew.shift().opensMinute() * 60L)
                .plus(settings.collecting().lateBy());
        return crew.worksOn(day.day(), holidays)
                && now.isAfter(latestStart)
                && now.isBefore(day.at(crew.shift().endMinute() * 60L));
    }

    /// Estimates a bin's share of a round: its stop, and its part of a trip to the plant and back.
    private double secondsPerBin(
            CityMaterial material, List<StreetBin> bins, List<Crew> able, Map<UUID, Coordinate> plants) {
        var times = settings.collecting();
        double points = bins.stream().map(StreetBin::pointId).distinct().count();
        double stopSeconds = (double) times.perBin().toSeconds()
                + (double) (times.perStop().toSeconds() + SECONDS_BETWEEN_POINTS) * points / bins.size();
        double litres =
                bins.stream().mapToInt(StreetBin::litres).average().orElse(0) * DueBin.ASSUMED_FILL_PERCENT / 100;
        Map<Coordinate, Double> haulSecondsByPlant = new HashMap<>();
        return able.stream()
                .mapToDouble(crew -> {
                    double loads = Math.max(
                            litres / crew.maxLitres(), litres * material.gramsPerLitre() / 1000 / crew.maxKilograms());
                    double haulSeconds = haulSecondsByPlant.computeIfAbsent(
                            plants.getOrDefault(crew.plantId(), crew.depot()), plant -> haulSeconds(bins, plant));
                    return stopSeconds
                            + (haulSeconds + (double) times.unloading().toSeconds()) * loads;
                })
                .average()
                .orElse(0);
    }

    private static double haulSeconds(List<StreetBin> bins, Coordinate plant) {
        double metres = bins.stream()
                .mapToDouble(bin -> bin.place().metresTo(plant))
                .average()
                .orElse(0);
        return 2 * StraightLineTravelTimes.DEFAULTS.millis(metres, Mode.DRIVING) / 1000.0;
    }

    /// A crew's time is shared among its materials in proportion to their work.
    private static NextDay nextDay(LocalDate date, List<MaterialDay> materials, Set<LocalDate> holidays) {
        int[] visits = materials.stream().mapToInt(day -> day.visitsOn(date)).toArray();
        int beyond = 0;
        for (int index = 0; index < visits.length; index++) {
            double shareDone = 0;
            for (Crew crew : materials.get(index).crews()) {
                double asked = IntStream.range(0, visits.length)
                        .filter(other -> crew.takes(materials.get(other).material()))
                        .mapToDouble(
                                other -> visits[other] * materials.get(other).secondsPerBin())
                        .sum();
                int minutes = crew.shift().endMinute() - crew.shift().opensMinute() - crew.breakMinutes();
                shareDone += crew.worksOn(date, holidays) ? minutes * 60.0 / Math.max(1, asked) : 0;
            }
            beyond += (int) (visits[index] * Math.max(0, 1 - shareDone));
        }
        return new NextDay(date, IntStream.of(visits).sum(), beyond);
    }
}

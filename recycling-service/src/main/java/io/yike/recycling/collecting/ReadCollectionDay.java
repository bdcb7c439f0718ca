package io.yike.recycling.collecting;

import io.yike.kit.holidays.CityHolidays;
import io.yike.recycling.RecyclingSettings;
import io.yike.recycling.collecting.domain.CityDay;
import io.yike.recycling.collecting.domain.CollectionJob;
import io.yike.recycling.collecting.domain.Crew;
import io.yike.recycling.collecting.domain.Loaded;
import io.yike.recycling.collecting.domain.Plant;
import io.yike.recycling.collecting.domain.Stop;
import io.yike.recycling.pickups.Pickups;
import io.yike.recycling.pickups.domain.Pickup;
import io.yike.recycling.points.Points;
import io.yike.recycling.points.domain.RecyclingPoint;
import io.yike.travel.Coordinate;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Reads what planning starts from: the time, the crews on duty and the jobs that are due.
@Component
class ReadCollectionDay {

    static final int DAY_SECONDS = 86_400;

    private final CityHolidays holidays;
    private final Jobs jobs;
    private final Crews crews;
    private final Stops stops;
    private final Points points;
    private final Pickups pickups;
    private final RecyclingSettings settings;
    private final Clock clock;

    ReadCollectionDay(
            CityHolidays holidays,
            Jobs jobs,
            Crews crews,
            Stops stops,
            Points points,
            Pickups pickups,
            RecyclingSettings settings,
            Clock clock) {
        this.holidays = holidays;
        this.jobs = jobs;
        this.crews = crews;
        this.stops = stops;
        this.points = points;
        this.pickups = pickups;
        this.settings = settings;
        this.clock = clock;
    }

    /// The current time and the city's local day.
    record Today(Instant now, CityDay city) {

        LocalDate day() {
            return city.day();
        }

        int second() {
            return city.second(now);
        }

        /// Returns the seconds to add to a time on `other` to express it on today's clock. It is nonzero for night
        /// shifts from yesterday.
        int offset(LocalDate other) {
            return other.isBefore(day()) ? -DAY_SECONDS : 0;
        }
    }

    /// A crew's current position, load and remaining stops.
    ///
    /// @param day the day on which its shift starts
    record CrewStatus(
            Crew crew,
            LocalDate day,
            Coordinate at,
            Coordinate plant,
            List<Stop> live,
            boolean driving,
            Loaded loaded) {

        /// Returns all places on the crew's remaining route, with its plant and depot.
        Stream<Coordinate> places() {
            return Stream.concat(
                    Stream.of(at, plant, crew.depot()), live.stream().map(Stop::place));
        }
    }

    /// A due job with its recycling point or pickup.
    record DueJob(
            CollectionJob job,
            @Nullable RecyclingPoint point,
            @Nullable Pickup pickup) {

        Coordinate place() {
            return point == null ? Objects.requireNonNull(pickup).place() : point.place();
        }
    }

    Today today() {
        Instant now = clock.instant();
        return new Today(now, CityDay.of(now, settings.zone()));
    }

    /// Returns the status of each crew on duty. A crew is not on duty if its shift has ended, if it is too late in
    /// starting it, or on its day off.
    ///
    /// @param omittedCrewIds crews that are not read
    List<CrewStatus> crewStatuses(Today today, Set<UUID> omittedCrewIds) {
        List<Crew> all = crews.listCrews().stream()
                .filter(crew -> !omittedCrewIds.contains(crew.id()))
                .toList();
        Map<UUID, LocalDate> days = Crew.days(all, today.now(), settings.zone());
        Map<UUID, Coordinate> plants = crews.listPlants().stream().collect(Collectors.toMap(Plant::id, Plant::place));
        Map<UUID, Crews.ShiftState> shifts = crews.shifts(days);
        Map<UUID, Coordinate> lastPlaces = crews.findLastPlaces(days);
        Map<UUID, List<Stop>> live = stops.listActive(days);
        Map<UUID, Loaded> loaded = crews.loaded(days.keySet());
        Set<LocalDate> daysOff = holidays.dates();
        List<CrewStatus> statuses = new ArrayList<>();
        for (Crew crew : all) {
            LocalDate day = Objects.requireNonNull(days.get(crew.id()));
            Crew.Shift shift = Objects.requireNonNull(shifts.get(crew.id())).shift();
            long latestStartSecond = crew.shift().opensMinute() * 60L
                    + settings.collecting().lateBy().toSeconds();
            boolean isAtWork = switch (shift) {
                case STARTED -> true;
                case ENDED -> false;
                case NOT_STARTED ->
                    today.second() - today.offset(day) <= latestStartSecond && crew.worksOn(day, daysOff);
            };
            if (isAtWork) {
                statuses.add(new CrewStatus(
                        crew,
                        day,
                        lastPlaces.getOrDefault(crew.id(), crew.depot()),
                        Objects.requireNonNull(plants.get(crew.plantId())),
                        live.getOrDefault(crew.id(), List.of()),
                        shift == Crew.Shift.STARTED,
                        Objects.requireNonNull(loaded.get(crew.id()))));
            }
        }
        return statuses;
    }

    /// Returns the due jobs, most urgent first.
    ///
    /// @param jobIds null for all
    List<DueJob> dueJobs(Today today, @Nullable Set<UUID> jobIds) {
        List<CollectionJob> due = jobs.listDue(today.now(), today.city().ends(), jobIds);
        Map<UUID, RecyclingPoint> pointsById = points.find(due.stream()
                .flatMap(job -> Stream.ofNullable(job.pointId()))
                .distinct()
                .toList());
        Map<UUID, Pickup> pickupsById = pickups.find(
                due.stream().flatMap(job -> Stream.ofNullable(job.pickupId())).toList());
        return due.stream()
                .map(job -> new DueJob(job, pointsById.get(job.pointId()), pickupsById.get(job.pickupId())))
                .toList();
    }
}

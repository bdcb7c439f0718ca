package io.yike.recycling.collecting;

import io.yike.kit.time.Span;
import io.yike.recycling.RecyclingSettings;
import io.yike.recycling.collecting.domain.CityDay;
import io.yike.recycling.collecting.domain.CollectionJob;
import io.yike.recycling.collecting.domain.Crew;
import io.yike.recycling.collecting.domain.Loaded;
import io.yike.recycling.collecting.domain.Plant;
import io.yike.recycling.collecting.domain.Skill;
import io.yike.recycling.collecting.domain.Stop;
import io.yike.recycling.pickups.Pickups;
import io.yike.recycling.pickups.domain.Pickup;
import io.yike.recycling.pickups.domain.PickupState;
import io.yike.recycling.points.Points;
import io.yike.recycling.points.domain.Material;
import io.yike.recycling.points.domain.RecyclingPoint;
import io.yike.recycling.routes.Job;
import io.yike.recycling.routes.Plan;
import io.yike.recycling.routes.RoutingProblem;
import io.yike.recycling.routes.Vehicle;
import io.yike.travel.Coordinate;
import io.yike.travel.Mode;
import io.yike.travel.TravelTimes;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Gathers what there is to plan: the crews that are at work, as they are now, what they were promised, and what is
/// due.
@Component
class GatherWork {

    private static final int DAY_SECONDS = 86_400;

    /// Later than any shift that has begun by midnight.
    private static final int NEVER = 2 * DAY_SECONDS;

    private final Jobs jobs;
    private final Crews crews;
    private final Stops stops;
    private final Points points;
    private final Pickups pickups;
    private final TravelTimes travelTimes;
    private final RecyclingSettings settings;
    private final Clock clock;

    GatherWork(
            Jobs jobs,
            Crews crews,
            Stops stops,
            Points points,
            Pickups pickups,
            TravelTimes travelTimes,
            RecyclingSettings settings,
            Clock clock) {
        this.jobs = jobs;
        this.crews = crews;
        this.stops = stops;
        this.points = points;
        this.pickups = pickups;
        this.travelTimes = travelTimes;
        this.settings = settings;
        this.clock = clock;
    }

    /// Now, in the city's terms.
    record Today(Instant now, CityDay city) {

        LocalDate day() {
            return city.day();
        }

        int second() {
            return city.second(now);
        }

        /// What must be added to a time of that day to have it on the clock of this one: of shifts since yesterday.
        int offset(LocalDate other) {
            return other.isBefore(day()) ? -DAY_SECONDS : 0;
        }
    }

    /// A crew as it is now, and what it has been promised.
    ///
    /// @param day on which its shift begins
    record Standing(
            Crew crew,
            LocalDate day,
            Coordinate at,
            Coordinate plant,
            List<Stop> live,
            boolean driving,
            Loaded loaded) {

        /// All that its day has to do with.
        Stream<Coordinate> places() {
            return Stream.concat(
                    Stream.of(at, plant, crew.depot()), live.stream().map(Stop::place));
        }
    }

    /// What a plan is made of. The jobs and the vehicles of the problem are what is due and the crews, in that order.
    ///
    /// @param running what is driven now
    /// @param live the stop of each job that has one
    record Work(
            List<CollectionJob> due,
            List<Standing> standings,
            RoutingProblem problem,
            List<Plan.Route> running,
            Map<UUID, Stop> live) {}

    Today today() {
        Instant now = clock.instant();
        return new Today(now, CityDay.of(now, settings.zone()));
    }

    /// The ways between all places that matter today. An engine may take its time over them: nothing may be locked.
    Ways ways() {
        Today today = today();
        return Ways.between(
                Stream.concat(
                                due(today).stream().map(Due::place),
                                standings(today).stream().flatMap(Standing::places))
                        .toList(),
                travelTimes);
    }

    /// The crews that are at work.
    List<Standing> standings(Today today) {
        List<Crew> all = crews.listCrews();
        Map<UUID, Coordinate> plants = crews.listPlants().stream().collect(Collectors.toMap(Plant::id, Plant::place));
        return all.stream()
                .flatMap(crew -> standing(crew, Objects.requireNonNull(plants.get(crew.plantId())), today).stream())
                .toList();
    }

    /// Empty if its shift is over, or should have begun and has not: nobody waits for it.
    private Optional<Standing> standing(Crew crew, Coordinate plant, Today today) {
        LocalDate day = crew.day(today.now(), settings.zone());
        Crew.Shift shift = crews.shift(crew.id(), day);
        long latest = crew.shift().opensMinute() * 60L
                + settings.collecting().lateBy().toSeconds();
        boolean isAtWork = switch (shift) {
            case STARTED -> true;
            case ENDED -> false;
            case NOT_STARTED -> today.second() - today.offset(day) <= latest;
        };
        return isAtWork
                ? Optional.of(new Standing(
                        crew,
                        day,
                        crews.findLastPlace(crew.id(), day).orElse(crew.depot()),
                        plant,
                        stops.live(crew.id(), day),
                        shift == Crew.Shift.STARTED,
                        crews.loaded(crew.id())))
                : Optional.empty();
    }

    /// A job, and the point or the pickup that it is of.
    private record Due(
            CollectionJob job,
            @Nullable RecyclingPoint point,
            @Nullable Pickup pickup) {

        Coordinate place() {
            return point == null ? Objects.requireNonNull(pickup).place() : point.place();
        }
    }

    private List<Due> due(Today today) {
        List<CollectionJob> due = jobs.listDue(today.now(), today.city().ends());
        Map<UUID, RecyclingPoint> pointOf = points.find(
                due.stream().flatMap(job -> Stream.ofNullable(job.pointId())).toList());
        Map<UUID, Pickup> pickupOf = pickups.find(
                due.stream().flatMap(job -> Stream.ofNullable(job.pickupId())).toList());
        return due.stream()
                .map(job -> new Due(job, pointOf.get(job.pointId()), pickupOf.get(job.pickupId())))
                .toList();
    }

    /// What there is to do for these crews; what has come up since the ways were asked for has its turn next time.
    Work gather(List<Standing> standings, Ways ways, Today today) {
        List<Due> due =
                due(today).stream().filter(one -> ways.know(one.place())).toList();
        List<Job> toDo = new ArrayList<>();
        Map<UUID, Integer> indexOf = new HashMap<>();
        for (Due one : due) {
            indexOf.put(one.job().id(), toDo.size());
            toDo.add(job(one, ways.index(one.place()), today));
        }
        List<Vehicle> vehicles = new ArrayList<>();
        List<Plan.Route> running = new ArrayList<>();
        Map<UUID, Stop> live = new HashMap<>();
        for (Standing standing : standings) {
            standing.live().forEach(stop -> live.put(stop.jobId(), stop));
            running.add(running(standing, vehicles.size(), indexOf, toDo, ways, today.second()));
            vehicles.add(vehicle(standing, ways, today));
        }
        return new Work(
                due.stream().map(Due::job).toList(),
                standings,
                new RoutingProblem(ways.seconds(), ways.metres(), toDo, vehicles),
                running,
                live);
    }

    /// A vehicle ends at its plant, in time to unload there and to be back at its depot.
    private Vehicle vehicle(Standing standing, Ways ways, Today today) {
        Crew crew = standing.crew();
        int offset = today.offset(standing.day());
        long home = ways.between(standing.plant(), crew.depot(), Mode.DRIVING)
                        .duration()
                        .toSeconds()
                + settings.collecting().unloading().toSeconds();
        int ends = (int) Math.max(0, crew.shift().endMinute() * 60L + offset - home);
        int breakStart = crew.breakStart() * 60 + offset;
        int breakEnd = breakStart + crew.breakMinutes() * 60;
        int from = Math.max(today.second(), crew.shift().opensMinute() * 60 + offset);
        boolean rests = crew.breakMinutes() > 0 && from >= breakStart && from < breakEnd;
        boolean willRest = crew.breakMinutes() > 0 && from < breakStart;
        return new Vehicle(
                ways.index(standing.at()),
                ways.index(standing.plant()),
                Math.min(rests ? breakEnd : from, ends),
                ends,
                Math.clamp(crew.maxKilograms() * 1000L - standing.loaded().grams(), 0, Integer.MAX_VALUE),
                Math.clamp(crew.maxLitres() - standing.loaded().litres(), 0, Integer.MAX_VALUE),
                bits(crew.materials()) | skillBits(crew.skills()),
                willRest ? breakStart : Integer.MAX_VALUE,
                willRest ? crew.breakMinutes() * 60 : 0);
    }

    /// What the crew was to do until now is where the search begins. Where it is, or is on its way to, stays
    /// first; its window is open however late it has become. Nobody is on the way yet to a door that opens later.
    private Plan.Route running(
            Standing standing, int vehicle, Map<UUID, Integer> indexOf, List<Job> toDo, Ways ways, int second) {
        List<Integer> still = new ArrayList<>();
        int fixed = 0;
        for (Stop stop : standing.live()) {
            Integer index = indexOf.get(stop.jobId());
            if (index == null) {
                continue;
            }
            boolean promised = still.isEmpty()
                    && (stop.state() == Stop.State.ARRIVED
                            || (standing.driving() && !isTooSoon(standing, stop, toDo.get(index), ways, second)));
            still.add(index);
            if (!promised) {
                continue;
            }
            fixed = 1;
            Job job = toDo.get(index);
            toDo.set(
                    index,
                    new Job(
                            job.place(),
                            Math.min(job.opens(), second),
                            NEVER,
                            job.serviceSeconds(),
                            job.grams(),
                            job.litres(),
                            job.skills(),
                            job.urgency()));
        }
        return new Plan.Route(vehicle, still, fixed);
    }

    private boolean isTooSoon(Standing standing, Stop stop, Job job, Ways ways, int second) {
        long there = second
                + ways.between(standing.at(), stop.place(), Mode.DRIVING)
                        .duration()
                        .toSeconds();
        return there < job.opens() - settings.pickups().rules().earlyBy().toSeconds();
    }

    private Job job(Due due, int place, Today today) {
        return due.point() == null
                ? pickupJob(due.job(), Objects.requireNonNull(due.pickup()), place, today)
                : pointJob(due.job(), due.point(), place, today);
    }

    private Job pointJob(CollectionJob job, RecyclingPoint point, int place, Today today) {
        Span soon = new Span(today.now(), today.now().plus(Duration.ofDays(2)));
        Optional<Span> open = point.openings(soon, settings.zone()).stream().findFirst();
        long service = settings.collecting().perStop().toSeconds()
                + settings.collecting().perBin().toSeconds() * job.loads().size();
        return new Job(
                place,
                open.map(span -> today.city().second(span.start())).orElse(0),
                open.map(span -> today.city().second(span.end())).orElse(-1),
                (int) service,
                (int) Math.min(job.grams(), Integer.MAX_VALUE),
                (int) Math.min(job.litres(), Integer.MAX_VALUE),
                bits(job.loads().stream().map(CollectionJob.Load::material).toList()),
                job.urgency());
    }

    /// In its slot; when that is over, or nobody came in it, at any time.
    private Job pickupJob(CollectionJob job, Pickup pickup, int place, Today today) {
        boolean overdue =
                pickup.state() instanceof PickupState.Missed || pickup.end().isBefore(today.now());
        int opens = overdue ? 0 : today.city().second(pickup.start());
        int closes = overdue ? NEVER : today.city().second(pickup.end());
        long service = settings.collecting().perStop().toSeconds()
                + settings.collecting().perLine().toSeconds() * pickup.lines().size();
        return new Job(
                place,
                opens,
                closes,
                (int) service,
                (int) Math.min(
                        pickup.lines().stream().mapToLong(line -> line.grams()).sum(), Integer.MAX_VALUE),
                (int) Math.min(
                        pickup.lines().stream().mapToLong(line -> line.litres()).sum(), Integer.MAX_VALUE),
                skillBits(skills(pickup)),
                job.urgency());
    }

    private static Set<Skill> skills(Pickup pickup) {
        Set<Skill> skills = new HashSet<>();
        pickup.lines()
                .forEach(line -> skills.addAll(Skill.neededFor(
                        line.kind(), line.twoPersons() || pickup.standing().assisted())));
        return skills;
    }

    private static int bits(Collection<Material> materials) {
        return materials.stream()
                .mapToInt(material -> switch (material) {
                    case PAPER -> 1;
                    case PLASTIC -> 2;
                    case METAL -> 4;
                    case GLASS -> 8;
                    case TEXTILES -> 16;
                })
                .reduce(0, (one, other) -> one | other);
    }

    private static int skillBits(Collection<Skill> skills) {
        return skills.stream()
                .mapToInt(skill -> switch (skill) {
                    case BULKY -> 32;
                    case APPLIANCE -> 64;
                    case TWO_PERSONS -> 128;
                })
                .reduce(0, (one, other) -> one | other);
    }
}

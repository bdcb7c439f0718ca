package io.yike.recycling.schedules.domain;

import io.yike.osm.Earth;
import io.yike.recycling.schedules.domain.Areas.Site;
import io.yike.travel.Coordinate;
import java.time.DayOfWeek;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Spreads the bins of one material over the working days, in equal and compact groups. A bin that has fitting days
/// keeps them. Bins at one place with one schedule get the same days.
///
/// The days are fixed, and a late visit does not move them. If a bin were due some days after its last visit, weekends
/// and delays would push more and more bins onto the same days.
public final class Spread {

    /// A group takes a new neighbour until it has this much of an equal share.
    private static final double FULL_GROUP = 1.1;

    /// A bin with a schedule.
    ///
    /// @param days null if it has none yet
    public record Bin<K>(
            K id,
            Coordinate place,
            Schedule schedule,
            @Nullable VisitDays days) {}

    private final List<VisitDays> groups;
    private final Map<DayOfWeek, Double> load;
    private final Map<VisitDays, Integer> sizes = new HashMap<>();
    private final Map<Coordinate, VisitDays> placed = new LinkedHashMap<>();
    private final double metresPerDegreeEast;

    private Spread(List<VisitDays> groups, Map<DayOfWeek, Double> load, Coordinate near) {
        this.groups = groups;
        this.load = load;
        this.metresPerDegreeEast = Earth.METRES_PER_DEGREE * Math.cos(Math.toRadians(near.latitude()));
    }

    /// Returns days for the bins that have none, or whose days no longer fit.
    ///
    /// @param bins all bins of one material that have a schedule
    public static <K> Map<K, VisitDays> assign(List<Bin<K>> bins, WorkingDays working) {
        Map<Schedule, List<Bin<K>>> bySchedule = new LinkedHashMap<>();
        Map<DayOfWeek, Double> load = new EnumMap<>(DayOfWeek.class);
        for (Bin<K> bin : bins) {
            bySchedule.computeIfAbsent(bin.schedule(), _ -> new ArrayList<>()).add(bin);
            if (bin.days() != null && bin.days().fits(bin.schedule(), working)) {
                add(load, bin.days(), 1);
            }
        }
        Map<K, VisitDays> assigned = new LinkedHashMap<>();
        bySchedule.forEach((schedule, alike) -> {
            var spread =
                    new Spread(groups(schedule, working), load, alike.getFirst().place());
            List<Bin<K>> open = new ArrayList<>();
            for (Bin<K> bin : alike) {
                if (bin.days() != null && bin.days().fits(schedule, working)) {
                    spread.placed.put(bin.place(), bin.days());
                    spread.sizes.merge(bin.days(), 1, Integer::sum);
                } else {
                    open.add(bin);
                }
            }
            spread.place(open.stream().map(Bin::place).toList(), alike.size());
            open.forEach(bin -> assigned.put(bin.id(), spread.daysAt(bin.place())));
        });
        return assigned;
    }

    /// Returns the mean number of bins on each weekday that has any, rounded up.
    public static Map<DayOfWeek, Integer> binsPerDay(Collection<VisitDays> bins) {
        Map<DayOfWeek, Double> load = new EnumMap<>(DayOfWeek.class);
        bins.forEach(days -> add(load, days, 1));
        Map<DayOfWeek, Integer> rounded = new EnumMap<>(DayOfWeek.class);
        load.forEach((day, mean) -> rounded.put(day, (int) Math.ceil(mean - 1e-6)));
        return rounded;
    }

    private static void add(Map<DayOfWeek, Double> load, VisitDays days, int bins) {
        days.weekdays().forEach(day -> load.merge(day, (double) bins / days.everyWeeks(), Double::sum));
    }

    /// Returns calendars that together load each working day equally. With several visits a week, they are as evenly
    /// spaced as that allows, and each calendar shares the most days with the next.
    private static List<VisitDays> groups(Schedule schedule, WorkingDays working) {
        List<DayOfWeek> days = working.weekdays().stream().sorted().toList();
        int count = days.size();
        return switch (schedule) {
            case Schedule.OnWeekdays(var named) -> List.of(new VisitDays(named, 1, 0));
            case Schedule.EveryWeeks(int weeks) ->
                IntStream.range(0, weeks * count)
                        .mapToObj(group -> new VisitDays(Set.of(days.get(group % count)), weeks, group / count))
                        .toList();
            case Schedule.TimesAWeek(int times) ->
                IntStream.range(0, count)
                        .mapToObj(group -> IntStream.range(0, count)
                                .filter(day -> Math.floorMod(day * times - group, count) < times)
                                .mapToObj(days::get)
                                .collect(Collectors.toSet()))
                        .distinct()
                        .map(weekdays -> new VisitDays(weekdays, 1, 0))
                        .toList();
        };
    }

    /// @param open the place of each bin without days
    /// @param total the number of bins with this schedule
    private void place(List<Coordinate> open, int total) {
        Map<Coordinate, Integer> fresh = new LinkedHashMap<>();
        for (Coordinate place : open) {
            if (placed.containsKey(place)) {
                put(place, daysAt(place), 1);
            } else {
                fresh.merge(place, 1, Integer::sum);
            }
        }
        if (fresh.size() > placed.size()) {
            cutIntoAreas(fresh);
        } else {
            joinNeighbours(fresh, (int) Math.ceil(FULL_GROUP * total / groups.size()));
        }
    }

    private void cutIntoAreas(Map<Coordinate, Integer> fresh) {
        Map<Site, List<Coordinate>> places = new LinkedHashMap<>();
        fresh.forEach((place, bins) -> places.computeIfAbsent(site(place, bins), _ -> new ArrayList<>())
                .add(place));
        int[] shares = shares(fresh.values().stream().mapToInt(bins -> bins).sum());
        List<Site> sites = List.copyOf(places.keySet());
        // Where calendars share days, a day's area is several groups, and these must border on each other.
        boolean sharingDays = groups.size() > 1
                && groups.getFirst().everyWeeks() == 1
                && groups.get(0).weekdays().stream().anyMatch(groups.get(1).weekdays()::contains);
        List<List<Site>> areas = sharingDays ? Areas.sectors(sites, shares) : Areas.blocks(sites, shares);
        for (int group = 0; group < groups.size(); group++) {
            for (Site site : areas.get(group)) {
                for (Coordinate place : places.getOrDefault(site, List.of())) {
                    put(place, groups.get(group), site.bins());
                }
            }
        }
    }

    /// Returns how many new bins each group needs to make all equal. A remainder goes to the quietest days.
    private int[] shares(int bins) {
        int[] shares = new int[groups.size()];
        Map<DayOfWeek, Double> expected = new HashMap<>(load);
        Comparator<Integer> emptiestFirst = Comparator.<Integer>comparingInt(
                        group -> size(groups.get(group)) + shares[group])
                .thenComparingDouble(group -> loadOn(groups.get(group), expected));
        for (int bin = 0; bin < bins; bin++) {
            int group =
                    IntStream.range(0, shares.length).boxed().min(emptiestFirst).orElseThrow();
            shares[group]++;
            add(expected, groups.get(group), 1);
        }
        return shares;
    }

    /// Gives each place the days of its nearest neighbour whose group has room, or else starts the emptiest group.
    private void joinNeighbours(Map<Coordinate, Integer> fresh, int fullGroup) {
        fresh.forEach((place, bins) -> {
            Site site = site(place, bins);
            VisitDays days = placed.entrySet().stream()
                    .filter(other -> size(other.getValue()) + bins <= fullGroup)
                    .min(Comparator.comparingDouble(other -> site.distanceTo(site(other.getKey(), 0))))
                    .map(Map.Entry::getValue)
                    .orElseGet(() -> groups.stream()
                            .min(Comparator.comparingInt(this::size).thenComparingDouble(group -> loadOn(group, load)))
                            .orElseThrow());
            put(place, days, bins);
        });
    }

    private static double loadOn(VisitDays group, Map<DayOfWeek, Double> load) {
        return group.weekdays().stream()
                .sorted()
                .mapToDouble(day -> load.getOrDefault(day, 0.0))
                .sum();
    }

    private void put(Coordinate place, VisitDays days, int bins) {
        placed.put(place, days);
        sizes.merge(days, bins, Integer::sum);
        add(load, days, bins);
    }

    private VisitDays daysAt(Coordinate place) {
        return Objects.requireNonNull(placed.get(place));
    }

    private int size(VisitDays group) {
        return sizes.getOrDefault(group, 0);
    }

    private Site site(Coordinate place, int bins) {
        return new Site(place.longitude() * metresPerDegreeEast, place.latitude() * Earth.METRES_PER_DEGREE, bins);
    }
}

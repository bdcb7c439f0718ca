package io.yike.city.walking;

import static io.yike.kit.wire.WireValues.constant;
import static io.yike.kit.wire.WireValues.timeOrNull;
import static io.yike.kit.wire.WireValues.wireValue;
import static java.util.Objects.requireNonNull;

import io.yike.city.CitySettings;
import io.yike.city.demand.AnonymisedDemand;
import io.yike.city.demand.Cell;
import io.yike.city.demand.Demands;
import io.yike.city.demand.Remedy;
import io.yike.city.reach.Walk;
import io.yike.city.reach.Walk.Verdict;
import io.yike.city.reach.WalkLength;
import io.yike.city.rules.Rulebooks;
import io.yike.city.rules.Rules;
import io.yike.city.rules.Rules.Category;
import io.yike.city.rules.Rules.Targets;
import io.yike.city.walking.CityMap.CategoryReach;
import io.yike.city.walking.CityMap.Layers;
import io.yike.city.walking.CityMap.Pace;
import io.yike.city.walking.CoverageDays.Count;
import io.yike.city.walking.Population.Census;
import io.yike.city.walking.Population.PopulatedCell;
import io.yike.city.wire.Places;
import io.yike.city.wire.Refusals;
import io.yike.contracts.city.api.ReachApi;
import io.yike.contracts.city.model.CategoryCoverageJson;
import io.yike.contracts.city.model.CategoryReachJson;
import io.yike.contracts.city.model.CoverageDayJson;
import io.yike.contracts.city.model.CoverageHistoryJson;
import io.yike.contracts.city.model.CoverageJson;
import io.yike.contracts.city.model.DistrictCoverageJson;
import io.yike.contracts.city.model.GapCellJson;
import io.yike.contracts.city.model.GapMapJson;
import io.yike.contracts.city.model.GapSquareJson;
import io.yike.contracts.city.model.PaceJson;
import io.yike.contracts.city.model.PlaceReachJson;
import io.yike.contracts.city.model.ReachStateJson;
import io.yike.contracts.city.model.RemedyJson;
import io.yike.contracts.city.model.UnmetJson;
import io.yike.contracts.city.model.WalkListJson;
import io.yike.contracts.city.model.WalkTimeJson;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.osm.Box;
import io.yike.travel.Coordinate;
import java.time.Clock;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

/// The HTTP API for walking coverage. Unmet demand is returned only as [AnonymisedDemand].
@RestController
class ReachController implements ReachApi {

    private static final Set<Integer> PERIODS = Set.of(7, 30, 90, 365);

    private static final int MAX_DESTINATIONS = 100;
    private static final Pattern POINT = Pattern.compile("(-?\\d{1,2}(?:\\.\\d+)?),(-?\\d{1,3}(?:\\.\\d+)?)");

    private static final AnonymisedDemand NONE = AnonymisedDemand.of(List.of());

    private final CityMap cityMap;
    private final CityStreets streets;
    private final Demands demands;
    private final Population population;
    private final CoverageDays coverageDays;
    private final Rulebooks rulebooks;
    private final CurrentCaller currentCaller;
    private final CitySettings settings;
    private final Clock clock;

    ReachController(
            CityMap cityMap,
            CityStreets streets,
            Demands demands,
            Population population,
            CoverageDays coverageDays,
            Rulebooks rulebooks,
            CurrentCaller currentCaller,
            CitySettings settings,
            Clock clock) {
        this.cityMap = cityMap;
        this.streets = streets;
        this.demands = demands;
        this.population = population;
        this.coverageDays = coverageDays;
        this.rulebooks = rulebooks;
        this.currentCaller = currentCaller;
        this.settings = settings;
        this.clock = clock;
    }

    @Override
    public ResponseEntity<PlaceReachJson> getReach(Double lat, Double lng, @Nullable PaceJson pace) {
        Coordinate place = new Coordinate(lat, lng);
        Layers layers = cityMap.layers(pace(pace), null);
        return ResponseEntity.ok(new PlaceReachJson()
                .point(Places.point(place))
                .pace(PaceJson.fromValue(wireValue(layers.pace())))
                .isEstimated(layers.walkModel().isEstimate())
                .categories(cityMap.reachFrom(place, layers).stream()
                        .map(reached -> reach(reached, layers))
                        .toList()));
    }

    @Override
    public ResponseEntity<WalkListJson> listWalks(Double lat, Double lng, String to, @Nullable PaceJson pace) {
        List<Coordinate> destinations = Arrays.stream(to.split(";", -1))
                .map(ReachController::destination)
                .toList();
        if (destinations.size() > MAX_DESTINATIONS) {
            throw Refusals.malformed("to", "malformed", "must have at most " + MAX_DESTINATIONS + " destinations");
        }
        Rules rules = rulebooks.rules();
        return ResponseEntity.ok(new WalkListJson(
                WalkLength.of(streets.get().walkModel(), new Coordinate(lat, lng), destinations).stream()
                        .map(walk -> new WalkTimeJson(
                                walk.metres(), pace(pace).minutesFor(walk.metres(), rules), walk.isEstimated()))
                        .toList()));
    }

    private static Coordinate destination(String text) {
        Matcher point = POINT.matcher(text);
        if (point.matches()) {
            double lat = Double.parseDouble(requireNonNull(point.group(1)));
            double lng = Double.parseDouble(requireNonNull(point.group(2)));
            if (Math.abs(lat) <= 90 && Math.abs(lng) <= 180) {
                return new Coordinate(lat, lng);
            }
        }
        throw Refusals.malformed("to", "malformed", "must be points as lat,lng, separated by semicolons");
    }

    private static CategoryReachJson reach(CategoryReach reached, Layers layers) {
        Walk walk = reached.walk();
        CategoryReachJson json = new CategoryReachJson()
                .category(reached.category().code())
                .state(ReachStateJson.fromValue(wireValue(walk.verdict())))
                .minutes(minutes(walk, layers));
        reached.nearest()
                .ifPresent(nearest -> json.outletId(nearest.outlet().id())
                        .name(nearest.outlet().profile().name())
                        .secondName(nearest.outlet().profile().secondName())
                        .servedBy(largerCategory(
                                reached.category(), nearest.outlet().profile().categories()))
                        .point(Places.point(nearest.place())));
        return json;
    }

    /// Returns the category by which an outlet serves another; null if it has that category itself.
    private static @Nullable String largerCategory(Category served, List<String> categories) {
        return categories.contains(served.code())
                ? null
                : served.alsoServedBy().stream()
                        .filter(categories::contains)
                        .findFirst()
                        .orElse(null);
    }

    private static @Nullable Integer minutes(Walk walk, Layers layers) {
        return walk.metres() < 0
                ? null
                : layers.pace().minutesFor(walk.metres(), layers.rulebook().rules());
    }

    @Override
    public ResponseEntity<CoverageJson> getCoverage(@Nullable Integer minutes, @Nullable PaceJson pace, Integer days) {
        currentCaller.get().require(Role.OPERATOR);
        Layers layers = cityMap.layers(pace(pace), minutes);
        Map<String, AnonymisedDemand> unmet = demands.anonymised(period(days));
        Rules rules = layers.rulebook().rules();
        return ResponseEntity.ok(new CoverageJson()
                .pace(PaceJson.fromValue(wireValue(layers.pace())))
                .days(days)
                .people(layers.people())
                .streetsAsOf(timeOrNull(layers.streetsAsOf()))
                .peopleAsOf(timeOrNull(
                        population.findCensus().map(Census::importedAt).orElse(null)))
                .isEstimated(layers.walkModel().isEstimate())
                .isPopulationEstimated(layers.isPopulationEstimated() ? true : null)
                .categories(rules.categories().stream()
                        .map(category -> coverage(category, layers, unmet.getOrDefault(category.code(), NONE)))
                        .toList()));
    }

    private static CategoryCoverageJson coverage(Category category, Layers layers, AnonymisedDemand unmet) {
        int layer = layers.layer(category);
        long reached = people(layers, layer, Verdict.SERVED);
        long unknown = people(layers, layer, Verdict.UNKNOWN);
        long knownPeople = Arrays.stream(layers.countedPeople(layer)).sum();
        return new CategoryCoverageJson()
                .category(category.code())
                .minutes(layers.minutes().get(layer))
                .outlets(layers.outlets(layer))
                .reached(reached)
                .unknown(unknown)
                .reachedPercent(knownPeople == 0 ? 0 : Math.round(1000.0 * reached / knownPeople) / 10.0)
                .unmet(unmet(unmet.total()));
    }

    private static long people(Layers layers, int layer, Verdict verdict) {
        long people = 0;
        for (int home = 0; home < layers.homes().size(); home++) {
            people += layers.walk(home, layer).verdict() == verdict
                    ? layers.homes().get(home).people()
                    : 0;
        }
        return people;
    }

    @Override
    public ResponseEntity<CoverageHistoryJson> getCoverageHistory(String category, Integer days) {
        currentCaller.get().require(Role.OPERATOR);
        Rules rules = rulebooks.rules();
        if (rules.find(category).isEmpty()) {
            throw Refusals.unknownCategory("category");
        }
        LocalDate since = clock.instant().atZone(settings.zone()).toLocalDate().minusDays(period(days) - 1L);
        SortedMap<LocalDate, Count> city = new TreeMap<>();
        SortedMap<String, List<Count>> districts = new TreeMap<>();
        coverageDays.list(category, since).forEach(count -> {
            city.merge(count.day(), count, Count::plus);
            districts.computeIfAbsent(count.district(), _ -> new ArrayList<>()).add(count);
        });
        List<DistrictCoverageJson> results = new ArrayList<>();
        if (!city.isEmpty()) {
            results.add(district(List.copyOf(city.values())));
        }
        districts.entrySet().stream()
                .filter(district -> !district.getKey().isEmpty())
                .sorted(Comparator.comparingDouble(
                        district -> district.getValue().getLast().reachedPercent()))
                .forEach(district -> results.add(district(district.getValue()).name(district.getKey())));
        Targets targets = rules.targets();
        return ResponseEntity.ok(new CoverageHistoryJson(category, results)
                .targetPercent(targets == null ? null : targets.reachedPercent()));
    }

    private static DistrictCoverageJson district(List<Count> days) {
        return new DistrictCoverageJson(
                days.getLast().people(),
                days.stream()
                        .map(count -> new CoverageDayJson(count.day(), count.reachedPercent())
                                .isPopulationEstimated(count.isEstimated() ? true : null))
                        .toList());
    }

    @Override
    public ResponseEntity<GapMapJson> getGaps(
            String category, @Nullable Integer minutes, @Nullable PaceJson pace, Integer days, @Nullable String bbox) {
        currentCaller.get().require(Role.OPERATOR);
        Layers layers = cityMap.layers(pace(pace), minutes);
        Category requested =
                layers.rulebook().rules().find(category).orElseThrow(() -> Refusals.unknownCategory("category"));
        AnonymisedDemand unmet = demands.anonymised(period(days)).getOrDefault(category, NONE);
        Predicate<Coordinate> isWithin = within(bbox);
        int layer = layers.layer(requested);
        List<GapCellJson> cells = new ArrayList<>();
        Set<Cell> populatedCells = new TreeSet<>();
        for (int home = 0; home < layers.homes().size(); home++) {
            PopulatedCell populated = layers.homes().get(home);
            populatedCells.add(populated.cell());
            if (isWithin.test(populated.cell().centre())) {
                Walk walk = layers.walk(home, layer);
                cells.add(cell(populated.cell(), populated.people(), unmet)
                        .minutes(minutes(walk, layers))
                        .state(ReachStateJson.fromValue(wireValue(walk.verdict()))));
            }
        }
        // Adds the cells that have unmet demand but no population.
        unmet.cells().keySet().stream()
                .filter(cell -> !populatedCells.contains(cell) && isWithin.test(cell.centre()))
                .forEach(cell -> cells.add(cell(cell, 0, unmet).state(ReachStateJson.UNKNOWN)));
        return ResponseEntity.ok(new GapMapJson()
                .category(category)
                .minutes(layers.minutes().get(layer))
                .pace(PaceJson.fromValue(wireValue(layers.pace())))
                .days(days)
                .isEstimated(layers.walkModel().isEstimate())
                .isPopulationEstimated(layers.isPopulationEstimated() ? true : null)
                .people(layers.people())
                .reached(people(layers, layer, Verdict.SERVED))
                .unknown(people(layers, layer, Verdict.UNKNOWN))
                .cells(cells)
                .squares(unmet.squares().entrySet().stream()
                        .filter(square -> isWithin.test(square.getKey().centre()))
                        .map(square -> new GapSquareJson()
                                .point(Places.point(square.getKey().centre()))
                                .unmet(unmet(square.getValue())))
                        .toList()));
    }

    private static GapCellJson cell(Cell cell, long people, AnonymisedDemand unmet) {
        return new GapCellJson()
                .point(Places.point(cell.centre()))
                .people(Math.toIntExact(people))
                .unmet(unmet(unmet.cells().getOrDefault(cell, Map.of())));
    }

    private static List<UnmetJson> unmet(Map<Remedy, Integer> cases) {
        return cases.entrySet().stream()
                .sorted(Map.Entry.<Remedy, Integer>comparingByValue().reversed())
                .map(one -> new UnmetJson(RemedyJson.fromValue(wireValue(one.getKey())), one.getValue()))
                .toList();
    }

    private static Pace pace(@Nullable PaceJson pace) {
        return pace == null ? Pace.USUAL : constant(Pace.class, pace.getValue());
    }

    /// Only fixed periods are allowed, because subtracting two periods that differ by a day would reveal that day's
    /// cases.
    private static int period(int days) {
        if (!PERIODS.contains(days)) {
            throw Refusals.malformed("days", "not_allowed", "7, 30, 90 or 365");
        }
        return days;
    }

    private static Predicate<Coordinate> within(@Nullable String bbox) {
        if (bbox == null) {
            return _ -> true;
        }
        Box box = Places.box(bbox);
        return place -> box.contains(place.latitude(), place.longitude());
    }
}

package io.yike.city.gaps;

import static io.yike.kit.wire.WireValues.constant;
import static io.yike.kit.wire.WireValues.timeOrNull;

import io.yike.city.homes.Home;
import io.yike.city.homes.MapHomes;
import io.yike.city.imports.ImportMapOutlets;
import io.yike.city.register.Register;
import io.yike.city.rules.Rules.Category;
import io.yike.city.sites.Studies;
import io.yike.city.walking.CityHomes;
import io.yike.city.walking.CityMap.Layers;
import io.yike.city.walking.CityMap.Pace;
import io.yike.city.walking.HomeMap;
import io.yike.city.walking.HomeWalks;
import io.yike.city.walking.PopulatedHomes;
import io.yike.city.walking.Population;
import io.yike.city.walking.Population.Census;
import io.yike.city.walking.Population.PopulatedCell;
import io.yike.city.wire.Places;
import io.yike.city.wire.Refusals;
import io.yike.contracts.city.api.GapMapApi;
import io.yike.contracts.city.model.AreaJson;
import io.yike.contracts.city.model.ChosenSiteJson;
import io.yike.contracts.city.model.GapSummaryJson;
import io.yike.contracts.city.model.HomeMapJson;
import io.yike.contracts.city.model.HomeMethodJson;
import io.yike.contracts.city.model.MapHomesJson;
import io.yike.contracts.city.model.NewPopulationEstimateJson;
import io.yike.contracts.city.model.PaceJson;
import io.yike.contracts.city.model.PopulationEstimateJson;
import io.yike.contracts.city.model.PopulationStatusJson;
import io.yike.contracts.city.model.PopulationStatusJson.SourceEnum;
import io.yike.contracts.city.model.SiteStudyJson;
import io.yike.contracts.city.model.StreetSiteJson;
import io.yike.kit.compute.LongComputation;
import io.yike.kit.id.Ids;
import io.yike.kit.idempotency.Idempotency;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.osm.Box;
import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

/// The HTTP API for the gap map, and for estimating the population.
@RestController
class GapMapController implements GapMapApi {

    private static final LongComputation ESTIMATES = new LongComputation("population-estimate");

    private static final LongComputation VIEWS = new LongComputation("gap-map");
    private static final int MAX_DISTRICTS = 2_000;

    private final HomeMap homeMap;
    private final CityHomes cityHomes;
    private final Population population;
    private final Studies studies;
    private final ImportMapOutlets mapOutlets;

    private final Idempotency idempotency;
    private final CurrentCaller currentCaller;
    private final Ids ids;
    private final Clock clock;

    GapMapController(
            HomeMap homeMap,
            CityHomes cityHomes,
            Population population,
            Studies studies,
            ImportMapOutlets mapOutlets,
            Idempotency idempotency,
            CurrentCaller currentCaller,
            Ids ids,
            Clock clock) {
        this.homeMap = homeMap;
        this.cityHomes = cityHomes;
        this.population = population;
        this.studies = studies;
        this.mapOutlets = mapOutlets;

        this.idempotency = idempotency;
        this.currentCaller = currentCaller;
        this.ids = ids;
        this.clock = clock;
    }

    @Override
    public ResponseEntity<PopulationStatusJson> getPopulation() {
        currentCaller.get().require(Role.OPERATOR);
        List<PopulatedCell> cells = population.list();
        return ResponseEntity.ok(new PopulationStatusJson()
                .source(source(cells))
                .people(cells.stream().mapToLong(PopulatedCell::people).sum())
                .asOf(timeOrNull(population.findCensus().map(Census::importedAt).orElse(null)))
                .districts(cells.stream()
                        .map(PopulatedCell::district)
                        .filter(district -> !district.isEmpty())
                        .distinct()
                        .sorted()
                        .limit(MAX_DISTRICTS)
                        .toList())
                .map(json(cityHomes.get())));
    }

    private static SourceEnum source(List<PopulatedCell> cells) {
        return cells.stream()
                .findFirst()
                .map(cell -> cell.isEstimated() ? SourceEnum.ESTIMATE : SourceEnum.FILE)
                .orElse(SourceEnum.NONE);
    }

    private @Nullable MapHomesJson json(MapHomes map) {
        AreaJson homes = GapSummaries.bounds(map.homes());
        if (homes == null) {
            return null;
        }
        int certain = (int) map.buildings().stream().filter(Home::isCertain).count();
        return new MapHomesJson()
                .bounds(cityHomes
                        .bounds()
                        .map(city -> new AreaJson(city.south(), city.west(), city.north(), city.east()))
                        .orElse(homes))
                .method(method(map))
                .certainHomes(certain)
                .possibleHomes(map.buildings().size() - certain)
                .streetMetres((int) Math.round(map.streetMetres()))
                .streetMetresWithoutBuildings((int) Math.round(map.emptyStreetMetres()));
    }

    private static HomeMethodJson method(MapHomes map) {
        return map.usesStreets() ? HomeMethodJson.STREETS : HomeMethodJson.BUILDINGS;
    }

    @Override
    public ResponseEntity<PopulationEstimateJson> estimatePopulation(
            String idempotencyKey, NewPopulationEstimateJson body) {
        currentCaller.get().require(Role.OPERATOR);

        return ESTIMATES.run(() -> {
            MapHomes map = cityHomes.get();
            boolean importsOutlets = Objects.requireNonNullElseGet(
                    body.getImportsOutlets(), () -> population.list().isEmpty());
            Optional<Register> places = importsOutlets ? mapOutlets.read() : Optional.empty();
            return idempotency.once(
                    "estimatePopulation",
                    idempotencyKey,
                    body,
                    PopulationEstimateJson.class,
                    () -> ResponseEntity.status(HttpStatus.CREATED).body(estimate(body.getPeople(), map, places)));
        });
    }

    private PopulationEstimateJson estimate(long people, MapHomes map, Optional<Register> places) {
        List<Home> homes = map.homes();
        if (homes.isEmpty()) {
            throw Refusals.unprocessable(
                    "homes_unknown", "The city's map has no homes or residential streets", "people");
        }
        if (source(population.list()) == SourceEnum.FILE) {
            throw Refusals.unprocessable("people_imported", "The city has a population file", "people");
        }
        population.replace(ids.next(), PopulatedHomes.estimate(people, homes), homes.size(), clock.instant());
        PopulationEstimateJson estimate = new PopulationEstimateJson(people, homes.size(), method(map), 0);
        places.map(mapOutlets::save)
                .ifPresent(outlets -> estimate.outletsAdded(outlets.added()).outletImportId(outlets.importId()));
        return estimate;
    }

    @Override
    public ResponseEntity<GapSummaryJson> getGapSummary(
            @Nullable String category, @Nullable Integer minutes, @Nullable PaceJson pace, @Nullable String district) {
        currentCaller.get().require(Role.OPERATOR);
        HomeWalks walks = homeMap.walks(pace(pace), minutes);
        Category requested = category == null ? null : category(walks.layers(), category);
        return ResponseEntity.ok(VIEWS.run(() -> GapSummaries.of(walks, requested, district)));
    }

    @Override
    public ResponseEntity<HomeMapJson> getHomes(
            String bbox,
            @Nullable String category,
            @Nullable Integer minutes,
            @Nullable PaceJson pace,
            @Nullable String district,
            @Nullable UUID studyId) {
        currentCaller.get().require(Role.OPERATOR);
        Box box = Places.box(bbox);
        if (studyId != null) {
            SiteStudyJson study = studies.find(studyId)
                    .orElseThrow(() -> Refusals.unprocessable("study_unknown", "No such study", "studyId"));
            HomeWalks walks = homeMap.walks(pace(study.getPace()), study.getMinutes());
            return ResponseEntity.ok(VIEWS.run(() -> view(walks, study.getCategory(), box, district, study)));
        }
        if (category != null) {
            HomeWalks walks = homeMap.walks(pace(pace), minutes);
            return ResponseEntity.ok(VIEWS.run(() -> view(walks, category, box, district, null)));
        }
        MapHomes map = cityHomes.get();
        return ResponseEntity.ok(VIEWS.run(() -> new HomeMapJson(
                false,
                false,
                HomesInView.unpopulated(map, box),
                List.of(),
                HomesInView.streetsWithoutBuildings(map, box))));
    }

    private static HomeMapJson view(
            HomeWalks walks, String category, Box box, @Nullable String district, @Nullable SiteStudyJson study) {
        Layers layers = walks.layers();
        HomesInView view = new HomesInView(walks, layers.layer(category(layers, category)), box, district);
        if (study != null) {
            view.open(
                    stream(study.getPlanned()).map(Places::coordinate).toList(),
                    Stream.concat(
                                    study.getSites().stream().map(ChosenSiteJson::getPoint),
                                    stream(study.getStreetSites()).map(StreetSiteJson::getPoint))
                            .map(Places::coordinate)
                            .toList());
        }
        return new HomeMapJson(
                layers.walkModel().isEstimate(),
                layers.isPopulationEstimated(),
                view.homes(),
                view.outlets(),
                HomesInView.streetsWithoutBuildings(walks.map(), box));
    }

    private static <T> Stream<T> stream(@Nullable List<T> items) {
        return items == null ? Stream.empty() : items.stream();
    }

    private static Category category(Layers layers, String code) {
        return layers.rulebook().rules().find(code).orElseThrow(() -> Refusals.unknownCategory("category"));
    }

    private static Pace pace(@Nullable PaceJson pace) {
        return pace == null ? Pace.USUAL : constant(Pace.class, pace.getValue());
    }
}

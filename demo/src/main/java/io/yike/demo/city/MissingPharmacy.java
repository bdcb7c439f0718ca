package io.yike.demo.city;

import io.yike.cli.ClientCredentials;
import io.yike.contracts.city.model.CircleJson;
import io.yike.contracts.city.model.GapCellJson;
import io.yike.contracts.city.model.GapMapJson;
import io.yike.contracts.city.model.GapSquareJson;
import io.yike.contracts.city.model.NewNeedJson;
import io.yike.contracts.city.model.NewSurveyJson;
import io.yike.contracts.city.model.NewWishJson;
import io.yike.contracts.city.model.ProjectJson;
import io.yike.contracts.city.model.ProjectPageJson;
import io.yike.contracts.city.model.ProjectStateJson;
import io.yike.contracts.city.model.ProjectStepJson;
import io.yike.contracts.city.model.RemedyJson;
import io.yike.contracts.city.model.SiteQuestionJson;
import io.yike.contracts.city.model.SiteStudyJson;
import io.yike.contracts.city.model.SurveyAnswerJson;
import io.yike.contracts.city.model.SurveyJson;
import io.yike.contracts.city.model.SurveyListJson;
import io.yike.contracts.city.model.UnmetJson;
import io.yike.contracts.city.model.WishJson;
import io.yike.contracts.common.model.GeoPointJson;
import io.yike.contracts.order.model.CollectRequestJson;
import io.yike.contracts.order.model.OrderJson;
import io.yike.contracts.order.model.OrderStateJson;
import io.yike.contracts.order.model.PickupCodeJson;
import io.yike.contracts.order.model.QuoteJson;
import io.yike.contracts.store.model.OfferJson;
import io.yike.contracts.store.model.OfferPageJson;
import io.yike.demo.city.api.ApiClient;
import io.yike.demo.city.api.ApiException;
import io.yike.demo.city.api.ApiResult.Success;
import io.yike.demo.city.api.CancellableWait;
import io.yike.demo.city.api.Connection;
import io.yike.demo.city.district.District;
import io.yike.demo.city.district.Shop;
import io.yike.demo.city.setup.CityOfficeSetup;
import io.yike.demo.city.setup.StoreSetup;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// A demo scenario: no store in the northern estate may sell medicine, the city's gap map shows this, an idle kiosk
/// becomes a pharmacy, and a survey asks the residents who wished for it whether it helped.
public final class MissingPharmacy implements AutoCloseable {

    private static final String PHARMACY = "pharmacy";
    private static final String CORNER_SHOP = "convenience_store";
    private static final int ORDERS = 40;
    private static final int PARALLELISM = 8;
    private static final int WALK_MINUTES = 15;
    private static final Duration SHOWN_WITHIN = Duration.ofSeconds(5);
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(300);

    private final District district;
    private final NorthGate estate;
    private final Connection connection;
    private final ApiClient operator;
    private final ApiClient platform;
    private final Registry registry;
    private final Clock clock;
    private final Consumer<String> line;
    private final CancellableWait waits = new CancellableWait();
    private final String label;

    /// @param demoFolder where the demo city stores its state
    /// @param line receives a line for each step
    public MissingPharmacy(
            URI gateway,
            ClientCredentials operator,
            ClientCredentials platform,
            Path demoFolder,
            long seed,
            Clock clock,
            Consumer<String> line) {
        this.district = District.of(seed);
        this.estate = new NorthGate(district);
        this.connection = new Connection(List.of(gateway), clock);
        this.operator = new ApiClient(connection, operator);
        this.platform = new ApiClient(connection, platform);
        this.registry = Registry.in(demoFolder, seed);
        this.clock = clock;
        this.line = line;
        this.label = "north-" + clock.millis();
    }

    /// Runs the scenario, unless the pharmacy exists already.
    ///
    /// @throws ApiException if a step does not have the expected result
    public void play() {
        if (!(operator.get("/v1/circles/" + CityOfficeSetup.CIRCLE, CircleJson.class) instanceof Success)) {
            throw new ApiException("the demo city is not loaded yet: wait until `./yike up` has printed its addresses");
        }
        if (hasOutlet(circle(), PHARMACY)) {
            line.accept("North Gate already has a pharmacy: the scenario has already run");
            return;
        }
        open(estate.cornerShop());
        var before = pollUntil("the corner shop", this::circle, circle -> hasOutlet(circle, CORNER_SHOP));
        line.accept("North Gate, %,d people: no pharmacy, %s".formatted(before.getPeople(), grade(before)));
        failOrders();

        var wish = wish();
        line.accept("%d neighbours wish for a pharmacy".formatted(wish.getVotes()));
        // An interrupted run continues with its project.
        var project = runningProject().orElseGet(() -> startProject(wish, study()));
        line.accept("a project opens: %s, due on %s".formatted(project.getTitle(), project.getDueOn()));

        var pharmacy = estate.pharmacy();
        open(pharmacy);
        line.accept("the kiosk registers as a store: " + pharmacy.name().en());
        fillOrders(pharmacy);
        pollUntil("the project", () -> project(project), now -> now.getState() == ProjectStateJson.OPENED);
        line.accept("somebody was served there: the project has opened");

        var survey = survey(project);
        line.accept("%d residents who wished for it are surveyed: %d are satisfied"
                .formatted(survey.getAnswers(), survey.getSatisfied()));
        var after = pollUntil(
                "the grade", this::circle, circle -> hasOutlet(circle, PHARMACY) && circle.getGrade() != null);
        line.accept("North Gate: %s; before, %s".formatted(grade(after), grade(before)));
    }

    private CircleJson circle() {
        return operator.get("/v1/circles/" + CityOfficeSetup.CIRCLE, CircleJson.class)
                .get();
    }

    private static boolean hasOutlet(CircleJson circle, String category) {
        return circle.getCategories().stream()
                .anyMatch(one -> one.getCategory().equals(category) && one.getOutlets() > 0);
    }

    private static String grade(CircleJson circle) {
        return "%d of %d basics, %s"
                .formatted(
                        circle.getBasicPresent(),
                        circle.getBasicOf(),
                        circle.getGrade() == null ? "no grade" : "grade \"" + circle.getGrade() + "\"");
    }

    private void open(Shop shop) {
        new StoreSetup(district, operator, registry).openShop(shop);
    }

    private void failOrders() {
        int casesBefore = unmetCaseCount();
        var placed = order("1");
        pollUntil("the map of gaps", this::unmetCaseCount, cases -> cases >= casesBefore + ORDERS);
        var shownAt = clock.instant();
        var failed = await(placed, Set.of(OrderStateJson.UNFULFILLED));
        line.accept("%d orders for medicine from there find no store: %s"
                .formatted(failed.size(), failed.getFirst().getReason()));
        // city-service may consume an order's end before the buyer sees it, so the difference can be negative.
        long millis = Math.max(
                0,
                failed.stream()
                        .mapToLong(
                                order -> Duration.between(order.getUpdatedAt().toInstant(), shownAt)
                                        .toMillis())
                        .min()
                        .orElseThrow());
        if (millis > SHOWN_WITHIN.toMillis()) {
            throw new ApiException("the map of gaps showed them only after " + millis + " ms");
        }
        line.accept("%.1f s after the last, %d cells of the city's map say that an outlet is missing"
                .formatted(
                        millis / 1000.0,
                        gaps().getCells().stream()
                                .filter(cell -> casesNeedingOutlet(cell.getUnmet()) > 0)
                                .count()));
    }

    private GapMapJson gaps() {
        return operator.get("/v1/gaps?category=" + PHARMACY, GapMapJson.class).get();
    }

    /// Counts the cases of unmet demand that a new outlet would have served.
    private int unmetCaseCount() {
        var gaps = gaps();
        return Stream.concat(
                        gaps.getCells().stream().map(GapCellJson::getUnmet),
                        gaps.getSquares().stream().map(GapSquareJson::getUnmet))
                .mapToInt(MissingPharmacy::casesNeedingOutlet)
                .sum();
    }

    private static int casesNeedingOutlet(Collection<UnmetJson> unmet) {
        return unmet.stream()
                .filter(one -> one.getRemedy() == RemedyJson.OPEN_OUTLET)
                .mapToInt(UnmetJson::getCases)
                .sum();
    }

    private List<UUID> order(String round) {
        return Parallel.map(
                estate.plannedOrders(ORDERS, label + "-" + round),
                PARALLELISM,
                planned -> platform.post(
                                "/v1/orders",
                                planned.reference(),
                                OrderRequests.order(planned, _ -> new UUID(0, 0), clock.instant()),
                                OrderJson.class)
                        .get()
                        .getOrderId());
    }

    /// Waits until each order is in one of the states.
    private List<OrderJson> await(List<UUID> orders, Set<OrderStateJson> states) {
        return Parallel.map(
                orders,
                PARALLELISM,
                orderId -> pollUntil(
                        "order " + orderId,
                        () -> platform.get("/v1/orders/" + orderId, OrderJson.class)
                                .get(),
                        order -> states.contains(order.getState())));
    }

    /// Requests a site study of where one pharmacy would serve the most people.
    private SiteStudyJson study() {
        var study = operator.post(
                        "/v1/site-studies",
                        label + "-study",
                        new SiteQuestionJson(PHARMACY, 1).minutes(WALK_MINUTES),
                        SiteStudyJson.class)
                .get();
        var site = study.getSites().getFirst();
        if (!CityOfficeSetup.isKiosk(site.getName())) {
            throw new ApiException("the study names another place than the kiosk: " + site.getName());
        }
        line.accept("a study of %d idle spaces names one: %s; %,d more people, at most %.1f %% below the best possible"
                .formatted(study.getSpaces(), site.getName(), site.getPeople(), study.getWithinPercentOfBest()));
        return study;
    }

    private List<ApiClient> residents() {
        return SharedFacilities.residentNames().stream()
                .map(name -> new ApiClient(connection, registry.getClient(name)))
                .toList();
    }

    private WishJson wish() {
        var wish = new NewWishJson(
                PHARMACY,
                "北门附近需要一家药店",
                new GeoPointJson(estate.middle().latitude(), estate.middle().longitude()));
        return residents().stream()
                .map(resident -> resident.post("/v1/wishes", label + "-wish", wish, WishJson.class)
                        .get())
                .max(Comparator.comparing(WishJson::getVotes))
                .orElseThrow();
    }

    private Optional<ProjectJson> runningProject() {
        return operator.get("/v1/projects?state=project&limit=200", ProjectPageJson.class).get().getItems().stream()
                .filter(project -> project.getCategory().equals(PHARMACY))
                .findFirst();
    }

    private ProjectJson startProject(WishJson wish, SiteStudyJson study) {
        var need = operator.post(
                        "/v1/projects",
                        label + "-need",
                        new NewNeedJson(PHARMACY, "北门新村药店", wish.getPoint())
                                .secondTitle("A pharmacy for North Gate")
                                .wishId(wish.getWishId())
                                .studyId(study.getStudyId()),
                        ProjectJson.class)
                .get();
        return operator.post(
                        "/v1/projects/" + need.getProjectId() + "/steps",
                        new ProjectStepJson(ProjectStepJson.StepEnum.TAKE_UP)
                                .spaceId(study.getSites().getFirst().getSpaceId())
                                .owner("区商务局")
                                .dueOn(LocalDate.ofInstant(clock.instant(), ZoneOffset.UTC)
                                        .plusMonths(3))
                                .promise("24 小时营业"),
                        ProjectJson.class)
                .get();
    }

    private ProjectJson project(ProjectJson project) {
        return operator.get("/v1/projects/" + project.getProjectId(), ProjectJson.class)
                .get();
    }

    private void fillOrders(Shop shop) {
        // A new store reaches the search index within a second or two.
        var first = estate.plannedOrders(1, label + "-quote").getFirst();
        pollUntil(
                "a quote for medicine",
                () -> platform.post(
                                "/v1/quotes",
                                first.reference() + "-" + clock.millis(),
                                OrderRequests.quote(first),
                                QuoteJson.class)
                        .get(),
                QuoteJson::getServiceable);
        var orders = order("2");
        await(orders, Set.of(OrderStateJson.ACCEPTED));
        line.accept("the same %d orders again: all are accepted".formatted(orders.size()));
        var storeClient = new ApiClient(connection, registry.getClient(RegistryKeys.terminalOf(shop)));
        pack(registry.getId(RegistryKeys.of(shop)), storeClient);
        Parallel.map(await(orders, Set.of(OrderStateJson.READY)), PARALLELISM, order -> collect(order, storeClient));
        line.accept("all are packed and fetched");
    }

    /// Marks all offers that the store has accepted as ready.
    private static void pack(UUID storeId, ApiClient storeClient) {
        var accepted = storeClient
                .get("/v1/stores/" + storeId + "/offers?state=accepted&limit=200", OfferPageJson.class)
                .get()
                .getItems();
        Parallel.map(
                accepted,
                PARALLELISM,
                offer -> storeClient
                        .post("/v1/offers/" + offer.getId() + "/ready", Map.of(), OfferJson.class)
                        .get());
    }

    /// Collects the order at the counter with the buyer's pickup code.
    private OrderJson collect(OrderJson order, ApiClient storeClient) {
        var path = "/v1/orders/" + order.getOrderId();
        var code = platform.get(path + "/pickup-code", PickupCodeJson.class).get();
        return storeClient
                .post(path + "/collect", new CollectRequestJson(code.getCode()), OrderJson.class)
                .get();
    }

    /// Opens a survey, which the residents who wished for the project find in their list and answer.
    private SurveyJson survey(ProjectJson project) {
        var survey = operator.post(
                        "/v1/surveys",
                        label + "-survey",
                        new NewSurveyJson("新开的药店是您想要的吗？")
                                .secondQuestion("Is the new pharmacy what you wished for?")
                                .projectId(project.getProjectId()),
                        SurveyJson.class)
                .get();
        for (var resident : residents()) {
            resident.get("/v1/surveys", SurveyListJson.class).get().getItems().stream()
                    .filter(asked -> asked.getSurveyId().equals(survey.getSurveyId()))
                    .forEach(asked -> resident.post(
                                    "/v1/surveys/" + asked.getSurveyId() + "/answers",
                                    new SurveyAnswerJson(true),
                                    SurveyJson.class)
                            .get());
        }
        return operator.get("/v1/surveys", SurveyListJson.class).get().getItems().stream()
                .filter(one -> one.getSurveyId().equals(survey.getSurveyId()) && one.getAnswers() > 0)
                .findFirst()
                .orElseThrow(() -> new ApiException("nobody was asked"));
    }

    private <T> T pollUntil(String what, Supplier<T> poll, Predicate<T> isExpected) {
        var end = clock.instant().plus(TIMEOUT);
        var seen = poll.get();
        while (!isExpected.test(seen)) {
            if (clock.instant().isAfter(end) || !waits.wait(POLL_INTERVAL)) {
                throw new ApiException(what + " did not reach the expected state within " + TIMEOUT.toSeconds() + " s");
            }
            seen = poll.get();
        }
        return seen;
    }

    @Override
    public void close() {
        connection.close();
    }
}

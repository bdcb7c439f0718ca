package io.yike.demo.city.samples;

import io.yike.contracts.webhook.model.EndpointEditJson;
import io.yike.contracts.webhook.model.EndpointWithSecretJson;
import io.yike.contracts.webhook.model.NewEndpointJson;
import io.yike.demo.Player;
import io.yike.demo.StackAddresses;
import io.yike.demo.city.Canteen;
import io.yike.demo.city.Pace;
import io.yike.demo.city.Parallel;
import io.yike.demo.city.Players;
import io.yike.demo.city.Registry;
import io.yike.demo.city.RegistryKeys;
import io.yike.demo.city.SharedFacilities;
import io.yike.demo.city.StoreRequests;
import io.yike.demo.city.Town;
import io.yike.demo.city.VisitorRoles;
import io.yike.demo.city.Workforce;
import io.yike.demo.city.api.ApiResult.Success;
import io.yike.demo.city.api.BrowserSession;
import io.yike.demo.city.district.Name;
import io.yike.demo.city.history.Backdating;
import io.yike.demo.city.history.OrderHistory;
import io.yike.demo.city.load.IndependentShops;
import io.yike.demo.city.load.Workloads;
import io.yike.demo.city.samples.SampleParts.Step;
import io.yike.demo.city.setup.OutletRegister;
import io.yike.demo.provider.DemoAccounts;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// Gives every role that a visitor can take something to do or see. Tests, chaos runs and benchmarks run without it.
public final class SampleData {

    /// The days before and after today that have bookings.
    private static final int DAYS = 6;

    private static final String OWN_DROP_OFFS = "sample drop-offs of the resident";
    private static final String OWN_PHONE = "sample phone of the resident";
    private static final List<Duration> RETRY_PAUSES =
            Stream.of(1, 5, 15, 30, 60, 60).map(Duration::ofSeconds).toList();
    private static final int PARALLELISM = 4;
    private static final Duration EXTRA_PREPARATION = Duration.ofMinutes(2);
    private static final String ENDPOINT = "Sample webhook endpoint";
    private static final List<String> EVENT_TYPES = List.of("order.*");
    private static final List<String> AGENTS_RESIDENTS = List.of(
            new Name("王秀兰", "Wang Xiulan").local(),
            new Name("陈德福", "Chen Defu").local(),
            new Name("赵桂芳", "Zhao Guifang").local());
    private static final String MEMBERS = """
            编号,姓名,户号,补贴
            A-01,孙玉梅 Sun Yumei,5-102,7
            A-02,刘长根 Liu Changgen,5-102,7
            A-03,何阿婆 He Apo,8-204,12
            """;

    private final StackAddresses stack;
    private final Registry registry;
    private final Town town;
    private final Workforce workforce;
    private final SharedFacilities facilities;
    private final VisitorRoles visitor;
    private final SampleBookings bookings;
    private final SampleDropOffs dropOffs;
    private final SampleVisits visits;
    private final Backdating backdating;
    private final Workloads city;

    /// Makes the idempotency keys of this start differ from those of the last.
    private final String label;

    private List<UUID> originalOrders = List.of();

    public SampleData(StackAddresses stack, Registry registry, Workloads city, VisitorRoles visitor) {
        this.visitor = visitor;
        this.stack = stack;
        this.registry = registry;
        this.town = city.town();
        this.workforce = city.workforce();
        this.facilities = city.facilities();
        this.backdating = new Backdating(stack);
        this.bookings = new SampleBookings(town, facilities, visitor.centre());
        this.dropOffs = new SampleDropOffs(town, facilities, visitor.bins(), city.binSensors(), backdating);
        this.visits = new SampleVisits(city, visitor.centre(), registry);
        this.city = city;
        this.label = RegistryKeys.ofRun("sample", town.clock());
    }

    /// Adds the sample data, beginning with what a visitor sees in the shop.
    ///
    /// @param providerKey the API key of the sandbox payment provider
    /// @param connectVendingMachine does nothing if the machine is connected already
    /// @return a line that reports the outcome, and names each part that is incomplete
    /// @throws InterruptedException if the city closes meanwhile
    public String add(String providerKey, Runnable connectVendingMachine) throws InterruptedException {
        workforce.priority().slowDownForResidents();
        town.pace().setSpeedUp(Pace.SHOWING);
        var start = town.clock().instant();
        var today = LocalDate.ofInstant(start, StoreRequests.ZONE);
        var history = new OrderHistory(
                stack, providerKey, StoreRequests.ZONE, town.district().seed());
        var parts = new SampleParts(town.clock(), town.waits(), RETRY_PAUSES);
        var organiser = new SampleOrganiser(town, stack.gateway(), registry.getClient(Players.ORGANISER));
        planShop(parts, providerKey, today, connectVendingMachine);
        parts.add("pickup points", organiser::addPoints);
        planOrders(parts, history);
        parts.add("group buys at pickup points", organiser::openRounds);
        var menu = new SampleMenu(town);
        parts.add("canteen's menu", once("sample regulars", menu::addRegulars), menu::publish);
        planCollection(parts, start);
        planCentre(parts, today);
        planCity(parts, today);
        parts.add("organiser's bags", organiser::pack);
        return outcome(parts.run(), history.added());
    }

    static String outcome(List<SampleParts.Failure> failures, int pastOrders) {
        if (failures.isEmpty()) {
            return String.format(Locale.ROOT, "sample data added, with %,d orders in the past week", pastOrders);
        }
        return failures.stream()
                .map(failure -> failure.part() + " (" + failure.reason() + ")")
                .collect(Collectors.joining(
                        "; ", "the sample data is incomplete: ", ". The next start tries these parts again"));
    }

    private void planShop(SampleParts parts, String providerKey, LocalDate today, Runnable connectVendingMachine) {
        var phone = new SamplePhone(town, stack.paymentProvider(), providerKey);
        parts.add("branding", once("sample branding", () -> SampleBranding.add(town.operator())))
                .add("special prices", once("sample special prices", () -> SampleSpecials.add(town)))
                // Before a visitor can begin a drop-off, because a resident has only one at a time.
                .add("recycling credit", once(OWN_DROP_OFFS, () -> dropOffs.addFor(visitor.resident(), today)))
                // Before a visitor books a time at which the centre will be closed.
                .add("opening hours", once("sample opening hours", visitor.centre()::setUsualHours))
                .add("festival", () -> new SampleFestival(town, registry).topUp())
                .add("greengrocer and bakery", new IndependentShops(city, registry)::open)
                .add("packing times", once("sample packing times", this::lengthenPreparation))
                .add("phone number", once(OWN_PHONE, phone::verify))
                .add("vending machine", connectVendingMachine::run)
                .add("group buy", new SampleRound(town, backdating)::topUp);
    }

    private void planOrders(SampleParts parts, OrderHistory history) {
        var orders = new SampleOrders(town, workforce.recipients(), workforce.priority());
        var retailer = new SampleRetailer(city, registry, stack);
        parts.add("webhook endpoint", this::subscribeToWebhooks)
                .add("printer", once("sample printer", this::connectPrinter))
                .add(
                        "past orders and ratings",
                        workforce::awaitShifts,
                        () -> originalOrders = orders.deliver(),
                        () -> history.fill(originalOrders, town.clock().instant()),
                        once("sample ratings", () -> SampleRatings.add(town)))
                .add("retailer", retailer::create, retailer::startClerks, retailer::sell)
                .add("meal programme", once("sample programme", this::addProgramme));
    }

    private void planCollection(SampleParts parts, Instant start) {
        var sensors = new SampleSensors(town, registry, stack.gateway());
        parts.add("crew's stops", visitor.stops()::fillRoute)
                .add("full bins", () -> dropOffs.fillBins(start))
                .add("bin schedules", once("sample schedules", () -> SampleSchedules.add(town.operator())))
                .add("bin sensors", () -> sensors.start(city.people()));
    }

    private void planCentre(SampleParts parts, LocalDate today) {
        var market = new SampleMarket(city, registry);
        // The past comes before the prices, because a ledger entry cannot be backdated.
        parts.add("past bookings and drop-offs", eachDay(today.minusDays(DAYS), this::fillPastDay))
                .add("prices of rooms and tools", once("sample prices", visitor.centre()::setPrices))
                .add("today's bookings", bookings::topUp)
                .add("coming bookings", eachDay(today.plusDays(1), bookings::fillComingDay))
                .add("flea market", market::topUp)
                .add("care slot", once("sample care slot", market::addCareSlot))
                .add("room with a lock", once("sample lock", market::addRoomWithLock))
                .add("cleaning firm", visits::openFirm)
                .add("bath at home", visits::topUp)
                .add(
                        "tool library",
                        once("sample tools", () -> SampleTools.add(town, facilities)),
                        once("sample loans", () -> SampleLoans.add(town, facilities, today)));
    }

    private void planCity(SampleParts parts, LocalDate today) {
        var stations = new SampleStations(town.district(), town.operator());
        parts.add("projects", once("sample projects", () -> SampleProjects.add(town, facilities, today)))
                .add("mandates", once("sample mandates", this::addMandates))
                .add("courier stations", once("sample stations", stations::add))
                .add("corner shops", once("sample corner shops", this::addCornerShops))
                .add("second operator", new Players(town.district(), town.operator(), registry)::addSecondOperator);
    }

    /// A step that is left out if an earlier start has finished it.
    private Step once(String key, Step step) {
        return () -> {
            if (!registry.done(key)) {
                step.run();
                registry.markDone(key);
                registry.save();
            }
        };
    }

    private Step[] eachDay(LocalDate first, Consumer<LocalDate> fill) {
        return first.datesUntil(first.plusDays(DAYS))
                .map(day -> once(dayStep(day), () -> fill.accept(day)))
                .toArray(Step[]::new);
    }

    private void fillPastDay(LocalDate day) {
        bookings.fillPastDay(day, backdating);
        dropOffs.fillPastDay(day);
    }

    private static String dayStep(LocalDate day) {
        return "sample bookings of " + day;
    }

    /// Replaces work that has been done or has expired since the start.
    public void prepareWorkFor(Player player, String language) {
        switch (player.name()) {
            case Players.KEEPER -> {
                bookings.topUp();
                visits.topUp();
            }
            case Players.CREW -> visitor.stops().topUp();
            case Players.COURIER -> visitor.orderForCourier(language);
            default -> {}
        }
    }

    /// Gives the stores the packing times of real ones, so that deliveries are promised in six to fifteen minutes.
    private void lengthenPreparation() {
        Parallel.map(town.shops().entrySet(), PARALLELISM, store -> {
            var shop = store.getValue();
            var profile = StoreRequests.profile(
                            shop, registry.getId(shop.chain().title()))
                    .preparationSeconds(Math.toIntExact(
                            shop.preparation().plus(EXTRA_PREPARATION).toSeconds()));
            return town.operator()
                    .replace("/v1/stores/" + store.getKey(), profile)
                    .get();
        });
    }

    /// Gives the store that a visitor can run a simulated cloud printer.
    private void connectPrinter() {
        town.operator()
                .put(
                        "/v1/stores/" + town.storeId(Players.shop(town.district())) + "/printer",
                        Map.of("machineCode", "4004500001", "key", DemoAccounts.PRINTER_KEY, "paperWidth", 58),
                        JsonNode.class)
                .get();
    }

    /// Gives the North Gate estate convenience stores, the category on which the operator's coverage map opens.
    private void addCornerShops() {
        town.operator()
                .postText(
                        "/v1/outlet-imports?datum=wgs84&name=corner-shops.csv",
                        "sample-corner-shops",
                        "text/csv",
                        OutletRegister.ofCornerShops(town.district()),
                        JsonNode.class)
                .get();
    }

    /// Subscribes the sandbox provider to the demo platform's webhooks. An existing endpoint is updated, because
    /// the provider's port may have changed since the last start.
    private void subscribeToWebhooks() {
        var url = stack.paymentProvider().resolve("/webhooks").toString();
        var path = registry.id(ENDPOINT).map(id -> "/v1/webhook-endpoints/" + id);
        if (path.isPresent()
                && town.platform().replace(path.get(), new EndpointEditJson(url, EVENT_TYPES).description(ENDPOINT))
                        instanceof Success) {
            town.platform().post(path.get() + "/resume", Map.of(), JsonNode.class);
            return;
        }
        var created = town.platform()
                .post(
                        "/v1/webhook-endpoints",
                        label,
                        new NewEndpointJson(url, EVENT_TYPES).description(ENDPOINT),
                        EndpointWithSecretJson.class)
                .get();
        registry.put(ENDPOINT, created.getEndpoint().getEndpointId());
        registry.save();
    }

    /// Creates the meal programme. Its members are the resident that a visitor can play, and three residents who
    /// have only a card.
    private void addProgramme() {
        var canteen = Canteen.open(town, Players.shop(town.district()), "sample-programme");
        canteen.enrol(Players.residentId(town.district()), Players.RESIDENT.local(), "1-301");

        town.operator()
                .postText(
                        "/v1/programmes/" + canteen.programmeId() + "/member-imports",
                        "sample-members",
                        "text/csv",
                        MEMBERS,
                        JsonNode.class)
                .get();
    }

    /// Creates the agent's mandates. The residents consent at a counter, so the operator confirms each mandate and
    /// no verification code is sent.
    private void addMandates() throws IOException, InterruptedException {
        var agent = BrowserSession.openWithRetry(stack.gateway(), registry.getClient(Players.AGENT));
        var existing = agent.get("/v1/mandates").path("items");
        for (var name : AGENTS_RESIDENTS) {
            var earlier = existing.valueStream()
                    .filter(mandate -> name.equals(mandate.path("residentName").asString("")))
                    .findFirst();
            var mandate =
                    earlier.isPresent() ? earlier.get() : agent.post("/v1/mandates", Map.of("residentName", name));
            if (mandate.path("state").asString().equals("asked")) {
                var path = "/v1/mandates/" + mandate.path("mandateId").asString();
                town.operator()
                        .post(path + "/confirm", Map.of(), JsonNode.class)
                        .get();
            }
        }
    }
}

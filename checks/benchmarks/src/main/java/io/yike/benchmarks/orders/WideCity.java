package io.yike.benchmarks.orders;

import io.yike.benchmarks.orders.CostMeter.Cost;
import io.yike.benchmarks.orders.CostMeter.Measured;
import io.yike.cli.ClientCredentials;
import io.yike.demo.city.api.ApiClient;
import io.yike.demo.city.api.Connection;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Clock;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Fills a city through the public API, and measures its imports and other large writes.
final class WideCity {

    private static final Map<String, Object> PRICE = Map.of("amount", 500, "currency", "EUR");

    /// A round cannot be closed early, so this allows for a busy machine.
    private static final Duration TO_JOIN_A_ROUND = Duration.ofMillis(200);

    private static final Duration TO_CREATE_DELIVERIES = Duration.ofSeconds(10);

    private final Connection connection;
    private final CostMeter meter;
    private final WideFiles files;
    private final Map<String, Double> centre;
    private final LocalDate today;
    private final ApiClient operator;
    private final Map<String, ApiClient> callers = new LinkedHashMap<>();
    private final Map<String, String> values = new HashMap<>();
    private final Map<String, Cost> costs = new LinkedHashMap<>();

    WideCity(ServedCity city, CostMeter meter, int percent) throws IOException {
        this.connection = new Connection(List.of(city.gateway()), Clock.systemUTC());
        this.meter = meter;
        this.today = LocalDate.now(ServedCity.ZONE);
        this.files = new WideFiles(city.centre(), today, percent);
        this.centre = Map.of("lat", city.centre().lat(), "lng", city.centre().lng());
        this.operator = new ApiClient(connection, city.operator());
        callers.put("operator", operator);
        centre.forEach((name, degrees) -> values.put(name, degrees.toString()));
    }

    /// The API clients by role.
    Map<String, ApiClient> callers() {
        return callers;
    }

    /// The ids of the largest things, by the name of their parameter.
    Map<String, String> values() {
        return values;
    }

    /// The cost of each measured write, by the operation's id and the name of its list.
    Map<String, Cost> costs() {
        return costs;
    }

    void fill() throws IOException, InterruptedException, SQLException {
        fillCityOffice();
        fillLibrary();
        fillChain();
        fillFleet();
        fillOrders();
        fillProgramme();
        fillCollection();
    }

    private void fillCityOffice() throws IOException, InterruptedException, SQLException {
        write("importPopulation", operator, "/v1/population-imports?datum=wgs84", files.population());
        write("importOutlets", operator, "/v1/outlet-imports?datum=wgs84", files.outlets());
        write("importSpaces", operator, "/v1/space-imports?datum=wgs84", files.spaces());
        write("importAddresses", operator, "/v1/address-imports?datum=wgs84", files.addresses());
    }

    private void fillLibrary() throws IOException, InterruptedException, SQLException {
        var weekly = Stream.of(DayOfWeek.values())
                .map(day -> Map.of("day", day.name().toLowerCase(Locale.ROOT), "from", "08:00", "to", "22:00"))
                .toList();
        String id = create(
                "facilityId",
                "/v1/facilities",
                Map.of(
                        "name", "Library",
                        "location", centre,
                        "zone", ServedCity.ZONE.getId(),
                        "loanDefaults", Map.of("loanDays", 14, "renewals", 2),
                        "hours", Map.of("weekly", weekly, "exceptions", List.of())));
        ApiClient keeper = client("keeper", "facility:" + id);
        String imports = "/v1/facilities/" + id + "/imports/";
        write("importFacilityList tools", keeper, imports + "tools", files.tools());
        write("importFacilityList borrowers", keeper, imports + "borrowers", files.borrowers());
        write("importFacilityList loans", keeper, imports + "loans", files.loans());
    }

    private void fillChain() throws IOException, InterruptedException, SQLException {
        ApiClient chain = organisation("chain");
        operator.put("/v1/trusted-chains/" + value("chainId"), Map.of("trusted", true), JsonNode.class)
                .get();
        String path = "/v1/chains/" + value("chainId");
        JsonNode imported = write("importStores", chain, path + "/store-imports?datum=wgs84", files.branches());
        values.put("storeId", imported.at("/stores/0/storeId").asString());
        ApiClient store = client("store", "store:" + value("storeId"));
        String options = "?priceUnit=major&uncounted=missing";
        write("tryCatalogue", chain, path + "/import-trials" + options, files.catalogue());
        write("importCatalogue", chain, path + "/imports" + options, files.catalogue());
        write("tryImport", store, "/v1/stores/" + value("storeId") + "/import-trials" + options, files.items());
        write("importItems", store, "/v1/stores/" + value("storeId") + "/imports" + options, files.items());
    }

    private void fillFleet() throws IOException, InterruptedException, SQLException {
        ApiClient fleet = organisation("fleet");
        JsonNode imported = write("importCouriers", fleet, "/v1/courier-imports", files.couriers());
        for (JsonNode courier : imported.path("couriers")) {
            values.put("courierId", courier.path("courierId").asString());
            String path = "/v1/couriers/" + value("courierId");
            var position = Map.of("point", files.point(), "at", Instant.now().toString());
            post(fleet, path + "/shift/start", Map.of());
            post(fleet, path + "/positions", Map.of("positions", List.of(position)));
        }
        client("courier", "courier:" + value("courierId"));
    }

    private void fillOrders() throws IOException, InterruptedException, SQLException {
        ApiClient platform = organisation("platform");
        values.put(
                "residentId",
                post(platform, "/v1/residents", Map.of()).path("residentId").asString());
        client("resident", "resident:" + value("residentId"));
        String store = "/v1/stores/" + value("storeId");
        var oranges = Map.of("name", "Oranges", "price", PRICE, "onHand", 100_000, "kept", true);
        operator.put(store + "/items/oranges", oranges, JsonNode.class).get();
        meter.awaitQuiet();
        int orders = files.scaled(1_000);
        Instant closesAt = Instant.now().plusSeconds(10).plus(TO_JOIN_A_ROUND.multipliedBy(orders));
        String round = create(
                "roundId",
                "/v1/rounds",
                Map.of(
                        "storeId", value("storeId"),
                        "title", "Oranges",
                        "skus", List.of("oranges"),
                        "closesAt", closesAt.toString(),
                        "fewestOrders", 1,
                        "mostOrders", orders,
                        "window",
                                Map.of(
                                        "start",
                                        today.plusDays(2) + "T09:00:00Z",
                                        "end",
                                        today.plusDays(2) + "T11:00:00Z")));
        var cash = Map.of("method", "cash");
        for (int i = 0; i < orders; i++) {
            post(
                    platform,
                    "/v1/orders",
                    Map.of("roundId", round, "fulfilment", "pickup", "payment", cash, "lines", lines("oranges")));
        }
        Thread.sleep(Duration.between(Instant.now(), closesAt.plusSeconds(3)));
        write("markRoundReady", operator, store + "/rounds/" + round + "/ready", "");
        List<String> deliveryOrders = new ArrayList<>();
        for (int i = 0; i < files.scaled(50); i++) {
            JsonNode order = post(
                    platform,
                    "/v1/orders",
                    Map.of(
                            "fulfilment", "delivery",
                            "payment", cash,
                            "recipient", Map.of("name", "Ana", "phone", "+351912345678"),
                            "destination", Map.of("point", files.point(), "address", "Rua Nova 4"),
                            "lines", lines("sku2")));
            deliveryOrders.add(order.path("orderId").asString());
        }
        values.put("orderId", deliveryOrders.getLast());
        // No courier answers, so open deliveries would be offered again during all later measurements.
        Thread.sleep(TO_CREATE_DELIVERIES);
        deliveryOrders.forEach(id -> post(operator, "/v1/orders/" + id + "/cancel", Map.of("reason", "other")));
    }

    private static List<Map<String, Object>> lines(String sku) {
        return List.of(Map.of("sku", sku, "quantity", 1, "unitPrice", PRICE));
    }

    private void fillProgramme() throws IOException, InterruptedException, SQLException {
        String id = create(
                "programmeId",
                "/v1/programmes",
                Map.of(
                        "name", "Lunch",
                        "platformId", value("platformId"),
                        "storeIds", List.of(value("storeId")),
                        "from", today.toString(),
                        "period", "day",
                        "goods",
                                List.of(Map.of(
                                        "sku", "sku1", "name", "Lunch", "mostPieces", 2, "priceAtMost", PRICE))));
        write("importProgrammeMembers", operator, "/v1/programmes/" + id + "/member-imports", files.members());
    }

    private void fillCollection() throws IOException, InterruptedException, SQLException {
        String plant = create("plantId", "/v1/plants", Map.of("name", "Plant", "place", files.point()));
        for (int i = 0; i < files.scaled(180); i++) {
            String crew = create(
                    "crewId",
                    "/v1/crews",
                    Map.of(
                            "name",
                            "Crew " + i,
                            "depot",
                            centre,
                            "plantId",
                            plant,
                            "shiftStart",
                            "00:00",
                            "shiftEnd",
                            "23:59",
                            "maxKilograms",
                            10_000,
                            "maxLitres",
                            100_000,
                            "materials",
                            List.of(WideFiles.MATERIALS.get(i % WideFiles.MATERIALS.size())),
                            "skills",
                            List.of()));
            post(operator, "/v1/crews/" + crew + "/shift/start", Map.of());
        }
        write("importRecyclingList items", operator, "/v1/recycling-imports/items", files.bulkyItems());
        String path = "/v1/recycling-imports/points";
        String points = files.points();
        String answers = write("importRecyclingList points, dry run", operator, path + "?trial=true", points)
                .path("questions")
                .valueStream()
                .map(each -> each.path("parameter").asString() + "="
                        + each.at("/options/0/value").asString())
                .collect(Collectors.joining(","));
        write("importRecyclingList points", operator, answers.isEmpty() ? path : path + "?answers=" + answers, points);
        write("planRoutes", operator, "/v1/route-plans", "");
    }

    private JsonNode write(String name, ApiClient caller, String path, String csv)
            throws IOException, InterruptedException, SQLException {
        Measured measured = meter.write(caller, path, csv);
        if (measured.cost().status() / 100 == 4) {
            throw new IOException(name + " was refused: " + measured.body());
        }
        costs.put(name, measured.cost());
        return JsonMapper.shared().readTree(measured.body());
    }

    private ApiClient organisation(String kind) {
        String id = post(operator, "/v1/organisations", Map.of("kind", kind, "name", kind))
                .path("id")
                .asString();
        values.put(kind + "Id", id);
        return client(kind, kind + ":" + id);
    }

    private ApiClient client(String role, String party) {
        JsonNode client =
                post(operator, "/v1/clients", Map.of("name", role, "roles", List.of(role), "parties", List.of(party)));
        var api = new ApiClient(
                connection,
                new ClientCredentials(
                        client.path("clientId").asString(),
                        client.path("clientSecret").asString()));
        callers.put(role, api);
        return api;
    }

    private String create(String idName, String path, Object body) {
        values.put(idName, post(operator, path, body).path(idName).asString());
        return value(idName);
    }

    private String value(String name) {
        return Objects.requireNonNull(values.get(name));
    }

    private static JsonNode post(ApiClient caller, String path, Object body) {
        // As a tree, because the client leaves out the empty lists of a map.
        JsonNode tree = JsonMapper.shared().valueToTree(body);
        return caller.post(path, UUID.randomUUID().toString(), tree, JsonNode.class)
                .get();
    }
}

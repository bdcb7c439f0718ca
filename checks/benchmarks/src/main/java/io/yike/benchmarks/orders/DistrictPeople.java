package io.yike.benchmarks.orders;

import io.yike.cli.ClientCredentials;
import io.yike.demo.city.api.ApiClient;
import io.yike.demo.city.api.ApiResult;
import io.yike.demo.city.api.Connection;
import io.yike.facts.CityFacts;
import java.io.IOException;
import java.time.Clock;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The stores, couriers and buyers of `bench district`, who use the public API. Stores and couriers wait for work with
/// long polls and do it at once, so a delivery takes seconds.
final class DistrictPeople implements AutoCloseable {

    static final int STORES = 10;
    static final int ITEMS = 1000;
    static final int COURIERS = 3;

    private static final List<String> GOODS = List.of("milk", "bread", "rice", "apples", "soap", "tea", "eggs");
    private static final int PRICE = 250;
    private static final Duration OFFERED_WITHIN = Duration.ofSeconds(30);
    private static final Duration ENDS_WITHIN = Duration.ofMinutes(10);

    private final Connection connection;
    private final CityFacts.Point centre;
    private final ApiClient operator;
    private final ApiClient buyers;
    private final SequencedMap<String, ApiClient> stores = new LinkedHashMap<>();
    private final Map<String, ApiClient> couriers = new HashMap<>();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final AtomicReference<@Nullable RuntimeException> failure = new AtomicReference<>();
    private final AtomicInteger orderNumbers = new AtomicInteger();

    /// Registers the stores with their items and the couriers, and lets them begin to work.
    DistrictPeople(ServedCity city) throws IOException {
        connection = new Connection(List.of(city.gateway()), Clock.systemUTC());
        centre = city.centre();
        operator = new ApiClient(connection, city.operator());
        JsonNode platform = create(operator, "/v1/organisations", Map.of("kind", "platform", "name", "Buyers"));
        buyers = createClient("platform", platform.path("id").asString());
        IntStream.range(0, STORES).forEach(this::registerStore);
        for (int number = 0; number < COURIERS; number++) {
            String id = create(operator, "/v1/couriers", Map.of("name", "Courier " + number, "capacity", 3))
                    .path("courierId")
                    .asString();
            couriers.put(id, createClient("courier", id));
        }
        stores.forEach((id, api) -> begin(() -> serveCounter(id, api)));
        couriers.forEach((id, api) -> {
            tryPost(api, "/v1/couriers/" + id + "/shift/start", Map.of());
            report(id, api, point(0));
            begin(() -> ride(id, api));
        });
    }

    private void registerStore(int number) {
        var always = Stream.of(DayOfWeek.values())
                .map(day -> Map.of("day", day.name().toLowerCase(Locale.ROOT), "opens", "00:00", "closes", "24:00"))
                .toList();
        var profile = Map.of(
                "name",
                "Store " + number,
                "address",
                "Market Street " + number,
                "point",
                point(number),
                "timeZone",
                "Europe/Lisbon",
                "hours",
                Map.of("weekly", always),
                "reach",
                Map.of("radiusMetres", 2000),
                "preparationSeconds",
                60);
        String id = create(operator, "/v1/stores", profile).path("id").asString();
        String items = IntStream.range(0, ITEMS)
                .mapToObj(item -> "%s,%s,%d,100000\n".formatted(sku(number, item), name(number, item), PRICE))
                .collect(Collectors.joining("", "sku,name,price,onHand\n", ""));
        operator.postText("/v1/stores/" + id + "/imports?priceUnit=minor", id, "text/csv", items, JsonNode.class)
                .get();
        stores.put(id, createClient("store", id));
    }

    private static String sku(int store, int item) {
        return "item-" + store + "-" + item;
    }

    private static String name(int store, int item) {
        return GOODS.get(item % GOODS.size()) + " no. " + (store * ITEMS + item);
    }

    /// A point on a spiral within about 300 m of the centre.
    private Map<String, Double> point(int number) {
        double degrees = 0.0003 * (number % STORES);
        return Map.of(
                "lat", centre.lat() + degrees * Math.sin(number), "lng", centre.lng() + degrees * Math.cos(number));
    }

    private ApiClient createClient(String role, String id) {
        String party = role + ":" + id;
        JsonNode client = create(
                operator, "/v1/clients", Map.of("name", party, "roles", List.of(role), "parties", List.of(party)));
        return new ApiClient(
                connection,
                new ClientCredentials(
                        client.path("clientId").asString(),
                        client.path("clientSecret").asString()));
    }

    private void serveCounter(String storeId, ApiClient api) {
        String etag = null;
        while (!threads.isShutdown()) {
            ApiResult<JsonNode> result = api.getIfChanged(
                    "/v1/stores/" + storeId + "/offers?state=open&waitSeconds=20", etag, JsonNode.class);
            if (result instanceof ApiResult.Unchanged) {
                continue;
            }
            etag = result instanceof ApiResult.Success<JsonNode> success ? success.etag() : null;
            for (JsonNode offer : result.get().path("items")) {
                String path = "/v1/offers/" + offer.path("id").asString();
                if (tryPost(api, path + "/accept", Map.of())) {
                    tryPost(api, path + "/ready", Map.of());
                }
            }
        }
    }

    private void ride(String courierId, ApiClient api) throws InterruptedException {
        Map<String, Double> place = point(0);
        while (!threads.isShutdown()) {
            JsonNode task = get(api, "/v1/couriers/" + courierId + "/next-task?waitSeconds=20");
            JsonNode delivery = task.path("delivery");
            String path = "/v1/deliveries/" + delivery.path("deliveryId").asString("");
            String kind = task.path("kind").asString();
            switch (kind) {
                case "none" -> report(courierId, api, place);
                case "offer" ->
                    tryPost(
                            api,
                            "/v1/courier-offers/"
                                    + task.path("offer").path("offerId").asString() + "/accept",
                            Map.of());
                case "go_to_pickup", "go_to_dropoff" -> {
                    String stop = kind.substring("go_to_".length());
                    JsonNode point = delivery.path(stop);
                    place = Map.of(
                            "lat", point.path("lat").asDouble(),
                            "lng", point.path("lng").asDouble());
                    report(courierId, api, place);
                    tryPost(api, path + "/arrive-at-" + stop, Map.of());
                }
                case "pick_up" -> {
                    JsonNode code = get(storeOf(delivery), path + "/bag-code").path("code");
                    tryPost(api, path + "/pick-up", Map.of("bagCode", code));
                }
                case "hand_over" -> {
                    JsonNode code = get(buyers, path + "/recipient-code").path("code");
                    var proof = Map.of(
                            "proof", "recipient_code", "recipientCode", code, "collected", delivery.path("collect"));
                    tryPost(api, path + "/hand-over", proof);
                }
                default -> throw new IllegalStateException("a courier got the unexpected task " + kind);
            }
            Thread.sleep(Duration.ofSeconds(1));
        }
    }

    private static void report(String courierId, ApiClient api, Map<String, Double> point) {
        var position = Map.of("point", point, "at", Instant.now().toString());
        tryPost(api, "/v1/couriers/" + courierId + "/positions", Map.of("positions", List.of(position)));
    }

    /// Waits until delivery is offered, and returns how long that took. store-service learns of a new shift by polling.
    Duration awaitDelivery() throws InterruptedException {
        long begun = System.nanoTime();
        while (true) {
            JsonNode quote = quote("delivery", lines(0, 0), point(1));
            Duration waited = Duration.ofNanos(System.nanoTime() - begun);
            if (quote.path("serviceable").asBoolean()) {
                return waited;
            } else if (waited.compareTo(OFFERED_WITHIN) > 0) {
                throw new IllegalStateException(
                        "delivery is not offered: " + quote.path("reason").asString());
            }
            Thread.sleep(Duration.ofSeconds(1));
        }
    }

    /// Searches for a product, gets a quote, orders for cash, and follows the order until it ends.
    ///
    /// @param fulfilment `delivery` or `pickup`
    /// @return why the order was refused or cancelled; empty if it was completed
    Optional<String> order(String fulfilment) throws InterruptedException {
        int number = orderNumbers.incrementAndGet();
        int store = number % STORES;
        int item = number * 37 % ITEMS;
        Map<String, Double> home = point(number * 3 + 1);
        get(
                buyers,
                "/v1/products?lat=%s&lng=%s&q=%s"
                        .formatted(home.get("lat"), home.get("lng"), GOODS.get(item % GOODS.size())));
        var lines = lines(store, item);
        JsonNode quote = quote(fulfilment, lines, home);
        if (!quote.path("serviceable").asBoolean()) {
            return Optional.of(quote.path("reason").asString());
        }
        var request = request(number, fulfilment, lines, home);
        request.put("quoteId", quote.path("quoteId"));
        return follow("/v1/orders/"
                + create(buyers, "/v1/orders", request).path("orderId").asString());
    }

    /// The counts of a peak.
    ///
    /// @param buying the number of buyers who have not finished
    record Rush(AtomicInteger completed, AtomicInteger failed, AtomicInteger buying) {

        boolean isOver() {
            return buying.get() == 0;
        }
    }

    /// Lets buyers order pickups without a pause for this time.
    Rush beginRush(int buyerCount, Duration time) {
        long end = System.nanoTime() + time.toNanos();
        var rush = new Rush(new AtomicInteger(), new AtomicInteger(), new AtomicInteger(buyerCount));
        for (int buyer = 0; buyer < buyerCount; buyer++) {
            begin(() -> {
                while (System.nanoTime() - end < 0) {
                    (order("pickup").isEmpty() ? rush.completed() : rush.failed()).incrementAndGet();
                }
                rush.buying().decrementAndGet();
            });
        }
        return rush;
    }

    /// Gets a quote and places its order, and returns the time of each request.
    List<Duration> timeQuoteAndOrder() {
        int number = orderNumbers.incrementAndGet();
        var lines = lines(number % STORES, number % ITEMS);
        var request = request(number, "pickup", lines, point(number));
        long begun = System.nanoTime();
        request.put("quoteId", quote("pickup", lines, point(number)).path("quoteId"));
        long quoted = System.nanoTime();
        create(buyers, "/v1/orders", request);
        return List.of(Duration.ofNanos(quoted - begun), Duration.ofNanos(System.nanoTime() - quoted));
    }

    /// Returns a load of orders for an item that no store has, which end as soon as the search has failed.
    FixedRateLoad ordersWithoutStore() throws IOException, InterruptedException {
        var order = request(1, "delivery", lines(STORES, 0), point(1));
        return new FixedRateLoad(
                connection.gateway(), buyers.bearer(), JsonMapper.shared().writeValueAsString(order));
    }

    /// Prepares an order for delivery from the first store. The tokens are issued now, as in pages that are open.
    ImpatientOrder impatientOrder() throws IOException, InterruptedException {
        var store = Objects.requireNonNull(stores.firstEntry());
        var order = request(orderNumbers.incrementAndGet(), "delivery", lines(0, 0), point(1));
        buyers.bearer();
        store.getValue().bearer();
        return new ImpatientOrder(connection.write(order), buyers, store.getKey(), store.getValue());
    }

    ApiClient operator() {
        return operator;
    }

    private static Map<String, Object> request(
            int number, String fulfilment, List<Map<String, Object>> lines, Map<String, Double> home) {
        return new HashMap<>(Map.of(
                "fulfilment", fulfilment,
                "lines", lines,
                "payment", Map.of("method", "cash"),
                "destination", Map.of("point", home, "address", "Garden Street " + number),
                "recipient",
                        Map.of("name", "Resident " + number, "phone", "+3519120%05d".formatted(number % 100_000))));
    }

    private static List<Map<String, Object>> lines(int store, int item) {
        var price = Map.of("amount", PRICE, "currency", "EUR");
        return List.of(Map.of("sku", sku(store, item), "name", name(store, item), "quantity", 4, "unitPrice", price));
    }

    private JsonNode quote(String fulfilment, List<Map<String, Object>> lines, Map<String, Double> home) {
        return create(buyers, "/v1/quotes", Map.of("fulfilment", fulfilment, "lines", lines, "destination", home));
    }

    private Optional<String> follow(String path) throws InterruptedException {
        long deadline = System.nanoTime() + ENDS_WITHIN.toNanos();
        boolean isCollected = false;
        while (System.nanoTime() - deadline < 0) {
            Thread.sleep(Duration.ofSeconds(1));
            JsonNode order = get(buyers, path);
            String state = order.path("state").asString();
            if (state.equals("completed")) {
                return Optional.empty();
            } else if (order.has("endedAt")) {
                return Optional.of(order.path("reason").asString(state));
            } else if (!isCollected
                    && state.equals("ready")
                    && order.path("fulfilment").asString().equals("pickup")) {
                JsonNode code = get(buyers, path + "/pickup-code").path("code");
                isCollected = tryPost(storeOf(order), path + "/collect", Map.of("code", code));
            }
        }
        throw new IllegalStateException("an order is open after " + ENDS_WITHIN.toMinutes() + " min");
    }

    /// Runs one person's work in its own thread. [#requireNoFailure()] reports its exception.
    void begin(Work work) {
        threads.execute(() -> {
            try {
                work.run();
            } catch (InterruptedException closed) {
                Thread.currentThread().interrupt();
            } catch (RuntimeException thrown) {
                if (!threads.isShutdown()) {
                    failure.compareAndSet(null, thrown);
                }
            }
        });
    }

    void requireNoFailure() {
        RuntimeException thrown = failure.get();
        if (thrown != null) {
            throw thrown;
        }
    }

    private ApiClient storeOf(JsonNode resource) {
        return Objects.requireNonNull(stores.get(resource.path("storeId").asString()));
    }

    private static JsonNode get(ApiClient api, String path) {
        return api.get(path, JsonNode.class).get();
    }

    private static JsonNode create(ApiClient api, String path, Object body) {
        return api.post(path, UUID.randomUUID().toString(), body, JsonNode.class)
                .get();
    }

    /// Sends a request that may come too early or too late, and returns false on a conflict.
    private static boolean tryPost(ApiClient api, String path, Object body) {
        if (api.post(path, body, JsonNode.class) instanceof ApiResult.Refused<JsonNode> refused) {
            if (refused.status() != 409) {
                throw new IllegalStateException("POST " + path + " failed: " + refused);
            }
            return false;
        }
        return true;
    }

    /// Disconnects everybody. The couriers stay on shift.
    @Override
    public void close() {
        threads.shutdownNow();
        connection.close();
    }

    interface Work {
        void run() throws InterruptedException;
    }
}

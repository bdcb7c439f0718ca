package io.yike.benchmarks.quiet;

import io.yike.cli.ClientCredentials;
import io.yike.demo.StackAddresses;
import io.yike.demo.city.api.ApiClient;
import io.yike.demo.city.api.Connection;
import java.time.DayOfWeek;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// The three stores and the couriers, with the API clients of all parties.
///
/// @param buyers the platform through which the residents order
record District(List<Store> stores, List<Rider> couriers, ApiClient buyers) {

    /// A registered courier, with the API client of their phone.
    record Rider(String id, ApiClient api) {}

    /// The product that every store sells.
    static final String COMMON_SKU = "water";

    static final Map<String, Object> PRICE = Map.of("amount", 1500, "currency", "CNY");
    static final int PACKING_MINUTES = 3;

    private static final int REACH_METRES = 2000;

    /// Registers the stores and the couriers. The grocer has chosen to deliver single orders.
    static District register(Connection connection, StackAddresses addresses, int courierCount) {
        ApiClient operator = new ApiClient(connection, addresses.operator());
        List<Store> stores = List.of(
                registerStore(connection, operator, "Grocer", new Place(-300, 100), "rice", true),
                registerStore(connection, operator, "Bakery", new Place(250, 200), "bread", false),
                registerStore(connection, operator, "Hardware", new Place(50, -300), "batteries", false));
        List<Rider> couriers = IntStream.range(0, courierCount)
                .mapToObj(_ -> create(operator, "/v1/couriers", Map.of("name", "Courier", "capacity", 3))
                        .path("courierId")
                        .asString())
                .map(id -> new Rider(id, createClient(connection, operator, "courier", id)))
                .toList();
        return new District(stores, couriers, new ApiClient(connection, addresses.platform()));
    }

    private static Store registerStore(
            Connection connection, ApiClient operator, String name, Place place, String sku, boolean delivers) {
        var always = Stream.of(DayOfWeek.values())
                .map(day -> Map.of("day", day.name().toLowerCase(Locale.ROOT), "opens", "00:00", "closes", "24:00"))
                .toList();
        Map<String, Object> profile = Map.ofEntries(
                Map.entry("name", name),
                Map.entry("address", name + " Lane"),
                Map.entry("point", place.point()),
                Map.entry("timeZone", "Asia/Shanghai"),
                Map.entry("hours", Map.of("weekly", always)),
                Map.entry("reach", Map.of("radiusMetres", REACH_METRES / DayClock.FACTOR)),
                Map.entry("preparationSeconds", DayClock.real(PACKING_MINUTES).toSeconds()),
                Map.entry("ownDelivery", delivers ? "optional" : "never"));
        String id = create(operator, "/v1/stores", profile).path("id").asString();
        for (String each : List.of(sku, COMMON_SKU)) {
            var item = Map.of("name", each, "price", PRICE, "onHand", 1000);
            operator.put("/v1/stores/" + id + "/items/" + each, item, JsonNode.class)
                    .get();
        }
        return new Store(id, name, place, sku, delivers, createClient(connection, operator, "store", id));
    }

    private static ApiClient createClient(Connection connection, ApiClient operator, String role, String id) {
        String party = role + ":" + id;
        JsonNode client = create(
                operator, "/v1/clients", Map.of("name", party, "roles", List.of(role), "parties", List.of(party)));
        return new ApiClient(
                connection,
                new ClientCredentials(
                        client.path("clientId").asString(),
                        client.path("clientSecret").asString()));
    }

    private static JsonNode create(ApiClient operator, String path, Object body) {
        return operator.post(path, UUID.randomUUID().toString(), body, JsonNode.class)
                .get();
    }

    /// Returns the store of an order or a delivery.
    Store storeOf(JsonNode resource) {
        String id = resource.path("storeId").asString();
        return stores.stream()
                .filter(store -> store.id().equals(id))
                .findFirst()
                .orElseThrow();
    }
}

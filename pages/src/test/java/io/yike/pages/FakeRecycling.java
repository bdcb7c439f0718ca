package io.yike.pages;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Fakes recycling-service for a city that has set up nothing, until a test adds to it.
final class FakeRecycling {

    private static final JsonMapper JSON = JsonMapper.shared();

    private final FakePlatform platform;
    private final Map<String, JsonNode> received = new ConcurrentHashMap<>();

    FakeRecycling(FakePlatform platform) {
        this.platform = platform;
        for (String list : List.of(
                "plants",
                "crews",
                "pickup-items",
                "pickup-slots",
                "recycling-points",
                "collection-day/points",
                "material-prices",
                "pickups",
                "memberships",
                "invitations",
                "stores")) {
            lists("/v1/" + list);
        }
        lists(
                "/v1/materials",
                Stream.of("paper", "plastic", "metal", "glass", "textiles", "mixed", "organic", "residual", "other")
                        .map(family -> "{'code': '%1$s', 'material': '%1$s', 'gramsPerLitre': 60, 'bins': 0}"
                                .formatted(family))
                        .toArray(String[]::new));
        offers("{'missing': ['plant', 'crew', 'item', 'slot', 'point', 'device', 'price']}");
    }

    /// Sets the fields of `GET /v1/recycling-services` that differ from an empty city's.
    void offers(String fields) {
        Map<Object, Object> services = new HashMap<>(Map.of("points", false, "dropOffs", false, "pickups", false));
        List.of("missing", "itemsWithoutCrew", "slotsWithoutCrew").forEach(name -> services.put(name, List.of()));
        json(fields).properties().forEach(field -> services.put(field.getKey(), field.getValue()));
        platform.stubs.put("GET /v1/recycling-services", _ -> services);
    }

    void lists(String path, String... items) {
        stub("GET " + path, "{'items': [" + String.join(",", items) + "]}");
    }

    /// Answers a request such as `POST /v1/plants`, and records its body.
    void stub(String request, String response) {
        platform.stubs.put(request, body -> {
            received.put(request, JSON.valueToTree(body));
            return json(response);
        });
    }

    /// The body of the latest such request; waits for one.
    JsonNode received(String request) {
        Awaitility.await().atMost(Duration.ofSeconds(40)).until(() -> received.containsKey(request));
        return Objects.requireNonNull(received.get(request));
    }

    /// Parses JSON written with single quotes.
    static JsonNode json(String text) {
        return JSON.readTree(text.replace('\'', '"'));
    }

    /// An item that is collected only when broken, for €12.50.
    static String item(String code, String name) {
        return """
                {'code': '%s', 'name': '%s', 'kind': 'bulky', 'litres': 600, 'weightGrams': 25500, 'twoPersons': false,
                 'terms': [{'condition': 'broken', 'price': {'amount': 1250, 'currency': 'EUR'},
                            'credit': {'amount': 0, 'currency': 'EUR'}}]}""".formatted(code, name);
    }

    /// A slot with two of eight places taken, in a city whose lead time is five minutes.
    static String slot(String id, Duration startsIn) {
        Instant start = Instant.now().plus(startsIn);
        return """
                {'slotId': '%s', 'window': {'start': '%s', 'end': '%s'}, 'bookableUntil': '%s',
                 'capacity': 8, 'free': 6, 'closed': false}""".formatted(id, start, start.plus(Duration.ofHours(2)), start.minus(Duration.ofMinutes(5)));
    }

    /// A point whose glass bin opens by code, and whose paper bin has no device.
    static String point() {
        return """
                {'pointId': 'gate', 'name': 'Praça da Batalha', 'place': {'lat': 41.145, 'lng': -8.606}, 'hours': [],
                 'bins': [{'material': 'paper', 'state': 'unknown', 'hasDevice': false, 'opensByCode': false},
                             {'material': 'glass', 'state': 'unknown', 'hasDevice': true, 'opensByCode': true}]}""";
    }
}

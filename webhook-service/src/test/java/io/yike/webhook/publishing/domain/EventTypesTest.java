package io.yike.webhook.publishing.domain;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Compares the event types and field visibilities with the contracts, so that every new event or field gets explicit
/// recipients.
class EventTypesTest {

    private static final JsonMapper JSON = JsonMapper.shared();

    static Stream<String> types() {
        return Arrays.stream(EventType.values()).map(EventType::wire);
    }

    @Test
    void listsEveryPublicTypeThatHasASchema() throws Exception {
        assertThat(types())
                .containsExactlyInAnyOrderElementsOf(
                        schemas().stream().filter(type -> !isInternal(type)).toList());
    }

    @Test
    void subscribesToEveryConsumedType() throws IOException {
        JsonNode subscribed = read("subscriptions.json").path("webhook-service");

        assertThat(EventType.consumed().stream().map(EventType::wire))
                .containsExactlyInAnyOrderElementsOf(subscribed
                        .valueStream()
                        .map(JsonNode::asString)
                        .filter(type -> !isInternal(type))
                        .toList());
    }

    /// Events about erasure, mandates, credit payments and appliance take-back are internal; the requesting client
    /// reads their progress from the API. So are the events behind the city's map, an order's times and a store's
    /// compensation. The city's settings are internal too.
    /// A sandbox event only wraps another event of a test order.
    private static boolean isInternal(String type) {
        return type.endsWith("listed.v1")
                || type.equals("store.demand_unmet.v1")
                || type.equals("booking.turned_away.v1")
                || type.equals("delivery.retimed.v1")
                || type.equals("store.hours_changed.v1")
                || type.equals("store.offer_extended.v1")
                || type.equals("store.pickup_held.v1")
                || type.equals("store.owner_left.v1")
                || type.startsWith("organisation.")
                || type.equals("store.bag_restocked.v1")
                || type.startsWith("resident.")
                || type.startsWith("photo.")
                || type.startsWith("holidays.")
                || type.startsWith("language.")
                || type.startsWith("mandate.")
                || type.startsWith("credit.")
                || type.startsWith("takeback.")
                || type.startsWith("sandbox.");
    }

    @ParameterizedTest
    @MethodSource("types")
    void definesTheVisibilityOfEveryField(String type) throws IOException {
        JsonNode schema = read(type + ".schema.json");

        Set<String> fields = new TreeSet<>();
        fields(schema, fields);

        assertThat(fields).isNotEmpty().allMatch(FieldVisibility::isListed);
    }

    /// The gateway shows this file to integrators: the recipients of each event, and the required fields that some
    /// recipients do not see.
    @Test
    void matchesTheRecipientsInTheContracts() throws IOException {
        JsonNode outside = read("outside.json");

        assertThat(outside.propertyNames())
                .containsExactlyInAnyOrderElementsOf(Arrays.stream(EventType.values())
                        .filter(type -> !type.recipientKinds().isEmpty())
                        .map(EventType::wire)
                        .toList());
        for (String type : outside.propertyNames()) {
            EventType eventType = EventType.find(type).orElseThrow();
            Set<String> promised = new TreeSet<>();
            required(read(type + ".schema.json"), promised);
            promised.removeIf(field -> visibilities(eventType).stream()
                    .allMatch(visibility -> FieldVisibility.isVisible(field, visibility)));

            assertThat(texts(outside.at("/" + type + "/toldTo"))).as(type).isEqualTo(eventType.recipientKinds());
            assertThat(texts(outside.at("/" + type + "/notToAll"))).as(type).containsExactlyElementsOf(promised);
        }
    }

    private static Set<Visibility> visibilities(EventType type) {
        return switch (type.concern()) {
            case ORDER -> Set.of(Visibility.BUYER, Visibility.OFFICE, Visibility.STORE);
            case DELIVERY -> Set.of(Visibility.BUYER, Visibility.OFFICE, Visibility.STORE, Visibility.CARRIER);
            default -> Set.of(Visibility.WHOLE);
        };
    }

    private static List<String> texts(JsonNode list) {
        return list.valueStream().map(JsonNode::asString).toList();
    }

    private static void required(JsonNode node, Set<String> fields) {
        node.path("required").forEach(field -> fields.add(field.asString()));
        node.forEach(child -> required(child, fields));
    }

    private static void fields(JsonNode node, Set<String> fields) {
        if (node.path("properties").isObject()) {
            node.path("properties").properties().stream()
                    .filter(field -> field.getValue().isObject())
                    .map(Map.Entry::getKey)
                    .forEach(fields::add);
        }
        node.forEach(child -> fields(child, fields));
    }

    private static JsonNode read(String file) throws IOException {
        try (InputStream in = EventType.class.getResourceAsStream("/io/yike/contracts/events/" + file)) {
            return JSON.readTree(Objects.requireNonNull(in, file));
        }
    }

    private static List<String> schemas() throws Exception {
        URI folder = Objects.requireNonNull(EventType.class.getResource("/io/yike/contracts/events"))
                .toURI();
        if ("jar".equals(folder.getScheme())) {
            try (FileSystem jar = FileSystems.newFileSystem(folder, Map.of())) {
                return schemas(jar.getPath("/io/yike/contracts/events"));
            }
        }
        return schemas(Path.of(folder));
    }

    private static List<String> schemas(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> String.valueOf(file.getFileName()))
                    .filter(name -> name.endsWith(".schema.json") && !name.startsWith("cloudevent"))
                    .map(name -> name.substring(0, name.length() - ".schema.json".length()))
                    .collect(Collectors.toList());
        }
    }
}

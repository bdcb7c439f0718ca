package io.yike.pages;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// Fills in the required fields that a fixture leaves out, so that a test names only the fields that matter to it.
/// A default is as plain as its schema allows: zero, false, an empty list, an enum's first value or the test's start.
/// A deadline is an hour later, and currencies and time zones are the city's.
final class SchemaDefaults {

    static final String ID = "00000000-0000-7000-8000-000000000000";

    private static final Pattern DEADLINE = Pattern.compile("expiresAt|until|.*(ExpiresAt|Until)");
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private final Instant start = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    private final FakeCity city;

    SchemaDefaults(FakeCity city) {
        this.city = city;
    }

    /// @param schema its references point into itself
    void fill(JsonNode value, JsonNode schema) {
        fill(value, schema, schema);
    }

    private void fill(JsonNode value, JsonNode reference, JsonNode root) {
        JsonNode schema = resolved(reference, root);
        if (value instanceof ObjectNode object) {
            JsonNode properties = schema.path("properties");
            for (JsonNode required : schema.path("required")) {
                String name = required.asString();
                if (!object.has(name)) {
                    object.set(name, plainValue(name, properties.path(name), root));
                }
            }
            object.forEachEntry((name, field) -> fill(
                    field, properties.has(name) ? properties.path(name) : schema.path("additionalProperties"), root));
        } else if (value instanceof ArrayNode array) {
            array.forEach(item -> fill(item, schema.path("items"), root));
        }
    }

    /// The contracts use `allOf` only to wrap one reference.
    private static JsonNode resolved(JsonNode schema, JsonNode root) {
        if (schema.has("$ref")) {
            return resolved(root.at(schema.path("$ref").asString().substring(1)), root);
        }
        return schema.has("allOf") ? resolved(schema.path("allOf").path(0), root) : schema;
    }

    private JsonNode plainValue(String name, JsonNode reference, JsonNode root) {
        JsonNode schema = resolved(reference, root);
        if (schema.has("default")) {
            return schema.path("default").deepCopy();
        }
        if (schema.has("enum")) {
            return schema.path("enum").path(0);
        }
        return switch (schema.path("type").asString("object")) {
            case "string" -> NODES.stringNode(plainText(name, schema));
            case "integer", "number" ->
                schema.path("minimum").asDouble(0) > 0 ? schema.path("minimum") : NODES.numberNode(0);
            case "boolean" -> NODES.booleanNode(false);
            case "array" ->
                NODES.arrayNode()
                        .addAll(Stream.generate(() -> plainValue(name, schema.path("items"), root))
                                .limit(schema.path("minItems").asInt(0))
                                .toList());
            default -> NODES.objectNode();
        };
    }

    private String plainText(String name, JsonNode schema) {
        String now = start.toString();
        String format = schema.path("format").asString(name);
        return switch (format) {
            case "date-time" ->
                DEADLINE.matcher(name).matches()
                        ? start.plus(Duration.ofHours(1)).toString()
                        : now;
            case "date" -> now.substring(0, "2026-01-01".length());
            case "currency" -> city.facts().currency().getCurrencyCode();
            case "zone", "timeZone" -> city.facts().zone().getId();
            default ->
                Stream.of(schema.path("example").asString("text"), "00:00", "000000", "+8613800000000", "store:" + ID)
                        .filter(Pattern.compile(schema.path("pattern").asString(""))
                                .asPredicate())
                        .findFirst()
                        .orElse("");
        };
    }
}

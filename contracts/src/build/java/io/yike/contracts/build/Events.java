package io.yike.contracts.build;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Adds to the document for all what the platform tells others (`outside.json`): a webhook for each type of event, and
/// what is in its `data` as a schema, `OrderAccepted` for `order.accepted.v1`.
final class Events {

    /// What a schema of events says of itself alone.
    private static final Set<String> OF_ITSELF =
            Set.of("$schema", "$id", "$defs", "title", "if", "then", "else", "allOf");

    /// What means the same as elsewhere, whatever its bounds are.
    private static final Map<String, String> KNOWN =
            Map.of("money", "Money", "point", "GeoPoint", "window", "TimeWindow");

    private static final Map<Set<String>, String> WRITTEN_OUT =
            Map.of(Set.of("lat", "lng"), "point", Set.of("start", "end"), "window");

    private final ObjectNode document;
    private final ObjectNode schemas;
    private final Names names;

    Events(ObjectNode document) {
        this.document = document;
        this.schemas = document.withObject("/components/schemas");
        this.names = new Names(document);
    }

    void add(Path folder) throws IOException {
        for (String type : new TreeSet<>(read(folder.resolve("outside.json")).propertyNames())) {
            JsonNode schema = read(folder.resolve(type + ".schema.json"));
            for (Map.Entry<String, JsonNode> definition : schema.path("$defs").properties()) {
                if (!KNOWN.containsKey(definition.getKey())) {
                    put(nameOf(definition.getKey()), definition.getValue());
                }
            }
            String name = Arrays.stream(type.replace(".v1", "").split("[._]"))
                    .map(Bundles::capitalised)
                    .collect(Collectors.joining());
            if (schemas.has(name)) {
                name += "Event";
            }
            put(name, schema);
            ObjectNode webhook =
                    document.withObject("/webhooks").putObject(type).putObject("post");
            webhook.put("operationId", "hear" + name)
                    .put("summary", schema.path("title").asString(type))
                    .put(
                            "description",
                            "`data` is `" + name + "`. "
                                    + schema.path("description").asString(""))
                    .set("x-data", schemas.objectNode().put("$ref", "#/components/schemas/" + name));
            webhook.putArray("tags").add("Events");
            ObjectNode body = webhook.withObject("/requestBody/content").putObject("application/cloudevents+json");
            body.putObject("schema").put("$ref", "#/components/schemas/Event");
            ObjectNode example = (ObjectNode) read(folder.resolve(type + ".example.json"));
            body.set("example", example.retain(schemas.at("/Event/properties").propertyNames()));
            webhook.putObject("responses").putObject("200").put("description", "The event was received.");
        }
    }

    private void put(String name, JsonNode original) {
        ObjectNode schema = (ObjectNode) original.deepCopy();
        schema.remove(OF_ITSELF);
        Bundles.visit(schema, Events::recognise);
        Bundles.visit(
                schema,
                object -> Bundles.refer(object, reference -> {
                    String known = reference.substring("#/$defs/".length());
                    return "#/components/schemas/" + KNOWN.getOrDefault(known, nameOf(known));
                }));
        schemas.set(name, schema);
        names.within(schema, name);
    }

    /// A place and a span are what they are everywhere, also where they are written out.
    private static void recognise(ObjectNode object) {
        if (object.get("properties") instanceof ObjectNode properties) {
            for (Map.Entry<String, JsonNode> property : List.copyOf(properties.properties())) {
                String known = WRITTEN_OUT.get(
                        Set.copyOf(property.getValue().path("properties").propertyNames()));
                if (known != null) {
                    properties.putObject(property.getKey()).put("$ref", "#/$defs/" + known);
                }
            }
        }
    }

    private static String nameOf(String definition) {
        return "Event" + Bundles.capitalised(definition);
    }

    private static JsonNode read(Path file) throws IOException {
        return JsonMapper.shared().readTree(Files.readString(file));
    }
}

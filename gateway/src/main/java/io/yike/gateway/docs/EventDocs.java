package io.yike.gateway.docs;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;
import org.springframework.core.io.support.ResourcePatternResolver;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// The events as the outside reads of them.
///
/// `order.placed.v1.json` is what the data of that event may be for whoever is told of it;
/// `order.placed.v1.schema.json`
/// is the same as services tell each other, to which `asyncapi.yaml` refers.
final class EventDocs {

    static final String PATH = "/docs/contracts/events";

    private static final JsonMapper JSON = JsonMapper.shared();
    private static final String SCHEMA = ".schema.json";

    private final Map<String, JsonNode> files = new HashMap<>();
    private final JsonNode list;

    private EventDocs(Map<String, JsonNode> contracts, JsonNode outside) {
        files.putAll(contracts);
        List<Map<String, Object>> items = new ArrayList<>();
        outside.properties().forEach(event -> {
            String type = event.getKey();
            JsonNode whole = contracts.get(type + SCHEMA);
            if (whole == null) {
                throw new IllegalStateException("No schema for event type " + type);
            }
            ObjectNode told = (ObjectNode) whole.deepCopy();
            told.put("$id", PATH + "/" + type + ".json");
            Set<String> notToAll = new HashSet<>();
            event.getValue().path("notToAll").forEach(field -> notToAll.add(field.asString()));
            promiseLess(told, notToAll);
            files.put(type + ".json", told);
            items.add(Map.of(
                    "type",
                    type,
                    "description",
                    whole.path("title").asString(whole.path("description").asString("")),
                    "toldTo",
                    event.getValue().path("toldTo"),
                    "schema",
                    PATH + "/" + type + ".json"));
        });
        this.list = JSON.valueToTree(Map.of("items", items));
    }

    static EventDocs read() throws IOException {
        ResourcePatternResolver jars = new PathMatchingResourcePatternResolver();
        Map<String, JsonNode> contracts = new HashMap<>();
        for (Resource file : jars.getResources("classpath*:io/yike/contracts/events/*.json")) {
            contracts.put(String.valueOf(file.getFilename()), JSON.readTree(file.getContentAsByteArray()));
        }
        JsonNode outside = contracts.remove("outside.json");
        if (outside == null) {
            throw new IllegalStateException("The event contracts do not contain outside.json");
        }
        return new EventDocs(contracts, outside);
    }

    /// All events that leave the platform.
    JsonNode list() {
        return list;
    }

    Optional<JsonNode> find(String file) {
        return Optional.ofNullable(files.get(file));
    }

    /// Who may not know a field is told the event without it.
    private static void promiseLess(JsonNode schema, Set<String> notToAll) {
        if (schema instanceof ObjectNode object && object.path("required").isArray()) {
            List<String> promised = object.path("required")
                    .valueStream()
                    .map(JsonNode::asString)
                    .filter(field -> !notToAll.contains(field))
                    .toList();
            object.set("required", JSON.valueToTree(promised));
        }
        schema.forEach(part -> promiseLess(part, notToAll));
    }
}

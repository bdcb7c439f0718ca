package io.yike.drills.fuzz;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/// Ids and similar values from earlier responses, by the name under which requests need them. Without them, every
/// request would end in 404.
public final class KnownValues {

    private static final int MAX_VALUES_PER_NAME = 40;
    private static final Set<String> OTHER_COLLECTED_FIELDS =
            Set.of("party", "sku", "nextCursor", "reference", "type", "subject");
    private static final Pattern COLLECTION = Pattern.compile("/v1/(?:.*/)?([a-z-]+)(?:/[^/]*[0-9{][^/]*)?$");

    private final Map<String, List<String>> values = new HashMap<>();

    /// Collects the values in a response.
    ///
    /// @param path the requested path, which determines what a plain `id` identifies
    public void learn(String path, JsonNode answer) {
        if (answer.isArray()) {
            answer.forEach(item -> learn(path, item));
        } else if (answer.isObject()) {
            answer.properties().forEach(property -> {
                var name = property.getKey();
                var value = property.getValue();
                if (value.isString() && !value.asString().isEmpty()) {
                    if (name.equals("id")) {
                        add(idNameOf(path), value.asString());
                    } else if (name.endsWith("Id") || OTHER_COLLECTED_FIELDS.contains(name)) {
                        add(name.equals("nextCursor") ? "cursor" : name, value.asString());
                    }
                } else {
                    learn(path, value);
                }
            });
        }
    }

    void add(String name, String value) {
        var valuesOfName = values.computeIfAbsent(name, _ -> new ArrayList<>());
        if (!valuesOfName.contains(value)) {
            if (valuesOfName.size() == MAX_VALUES_PER_NAME) {
                valuesOfName.removeFirst();
            }
            valuesOfName.add(value);
        }
    }

    public Optional<String> any(String name, Random random) {
        var valuesOfName = values.getOrDefault(name, List.of());
        return valuesOfName.isEmpty()
                ? Optional.empty()
                : Optional.of(valuesOfName.get(random.nextInt(valuesOfName.size())));
    }

    /// The name of a collection's id, such as `storeId` for `/v1/stores`.
    private static String idNameOf(String path) {
        var found = COLLECTION.matcher(path);
        var collection = found.find() ? String.valueOf(found.group(1)) : "thing";
        var last = collection.substring(collection.lastIndexOf('-') + 1);
        return (last.endsWith("ies") ? last.substring(0, last.length() - 3) + "y" : last.replaceFirst("s$", "")) + "Id";
    }
}

package io.yike.order.wire;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/// Reads and writes the values of JSON columns.
public final class Rows {

    private static final JsonMapper JSON = mapper().build();

    private Rows() {}

    /// Begins a mapper that writes only the components of records, and ignores methods that look like getters.
    public static JsonMapper.Builder mapper() {
        return JsonMapper.builder()
                .changeDefaultVisibility(visibility -> visibility
                        .withIsGetterVisibility(Visibility.NONE)
                        .withGetterVisibility(Visibility.NONE)
                        .withFieldVisibility(Visibility.ANY));
    }

    public static String json(Object value) {
        return JSON.writeValueAsString(value);
    }

    /// Reads a JSON object as a map, in which times and ids are strings.
    public static Map<String, @Nullable Object> readObject(String json) {
        return JSON.readValue(json, new TypeReference<>() {});
    }

    public static <T> T read(String json, Class<T> type) {
        return JSON.readValue(json, type);
    }
}

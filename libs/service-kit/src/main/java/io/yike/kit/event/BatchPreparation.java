package io.yike.kit.event;

import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/// A bean that loads, with one query, what the handlers of a batch would otherwise load one by one.
///
/// It runs in the batch's transaction, before the handlers. It does not run for a single event or a parked
/// one, so the handlers must also work without it.
@FunctionalInterface
public interface BatchPreparation {

    /// Loads what the handlers will need.
    ///
    /// @param data the data of each event, not yet validated
    void prepare(List<JsonNode> data);

    /// Reads the ids in this field of the events that have one.
    static Set<UUID> ids(List<JsonNode> batch, String field) {
        return batch.stream()
                .flatMap(data -> Stream.ofNullable(id(data, field)))
                .collect(Collectors.toSet());
    }

    /// Reads an id from an event's data. Null if it is missing or malformed, which the handler reports.
    static @Nullable UUID id(JsonNode data, String field) {
        try {
            JsonNode value = data.path(field);
            return value.isString() ? UUID.fromString(value.asString()) : null;
        } catch (IllegalArgumentException malformed) {
            return null;
        }
    }
}

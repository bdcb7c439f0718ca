package io.yike.kit.testing;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// Reads a stored resource and saves it unchanged, as a client does that edits one field.
final class RoundTrip {

    /// The fields that any save may change. Saving an outlet also counts as a sign that it is open.
    private static final Set<String> CHANGED_BY_SAVING = Set.of(
            "version", "versions", "updatedAt", "changedAt", "publishedAt", "validFrom", "since", "lastSign", "saidBy");

    private RoundTrip() {}

    /// Returns what goes wrong; nothing if the operation does not save a resource.
    ///
    /// @param saved the response to a successful call of the operation at `path`
    static List<String> faults(ApiClient client, Contract.Operation operation, String path, ApiResponse saved) {
        Optional<Contract.Operation> reading = operation.findReading();
        if (reading.isEmpty()) {
            return List.of();
        }
        ApiResponse read = reading.get().method().equals("GET") ? client.get(path) : saved;
        String tag = read.header("ETag");
        ApiResponse again = (tag.isEmpty() ? client : client.withHeader("If-Match", tag)).put(path, read.body());
        if (again.status() >= 300) {
            return List.of("sending back %s: %d %s".formatted(read.body(), again.status(), again.body()));
        }
        ApiResponse reread = reading.get().method().equals("GET") ? client.get(path) : again;
        return lasting(reread.json()).equals(lasting(read.json()))
                ? List.of()
                : List.of("sending back %s changed it to %s".formatted(read.body(), reread.body()));
    }

    private static JsonNode lasting(JsonNode resource) {
        return ((ObjectNode) resource).without(CHANGED_BY_SAVING);
    }
}

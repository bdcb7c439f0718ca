package io.yike.kit.testing;

import io.yike.openapi.Contract;
import io.yike.openapi.Edit;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// Saves a stored resource unchanged, as a client does that edits one field: once whole, and once with only the
/// required fields. Also adds optional fields, and removes them again.
final class RoundTrip {

    /// The fields that any save may change. Saving an outlet also counts as a sign that it is open.
    private static final Set<String> CHANGED_BY_SAVING = Set.of(
            "version", "versions", "updatedAt", "changedAt", "publishedAt", "validFrom", "since", "lastSign", "saidBy");

    private final ApiClient client;
    private final String path;
    private final boolean hasGet;

    /// The resource as it was last read or returned.
    private ApiResponse current;

    private RoundTrip(ApiClient client, String path, boolean hasGet, ApiResponse saved) {
        this.client = client;
        this.path = path;
        this.hasGet = hasGet;
        this.current = hasGet ? client.get(path) : saved;
    }

    /// Returns what goes wrong; nothing if the operation does not save a resource.
    ///
    /// @param saved the response to a successful call of the operation at `path`
    static List<String> faults(ApiClient client, Contract.Operation operation, String path, ApiResponse saved) {
        return operation
                .asEdit()
                .flatMap(edit -> edit.findReading()
                        .map(reading ->
                                new RoundTrip(client, path, reading.method().equals("GET"), saved).faults(edit)))
                .orElse(List.of());
    }

    private List<String> faults(Edit edit) {
        List<String> faults = new ArrayList<>(faultsOfSaving(current.json()));
        // A field can only be seen to stay if it has a value. The service may refuse some of these values.
        ObjectNode original = (ObjectNode) current.json();
        List<String> added = new ArrayList<>();
        edit.optionalValues().properties().forEach(field -> {
            if (!original.has(field.getKey())
                    && save(((ObjectNode) current.json()).set(field.getKey(), field.getValue()))
                                    .status()
                            < 300) {
                added.add(field.getKey());
            }
        });
        faults.addAll(faultsOfSaving(edit.shortest(current.json())));
        added.forEach(field -> original.set(field, edit.removalOf(field)));
        ApiResponse removal = save(original);
        added.stream()
                .filter(current.json()::has)
                .forEach(field ->
                        faults.add("sending %s did not remove %s: %s".formatted(original, field, removal.body())));
        return faults;
    }

    private List<String> faultsOfSaving(JsonNode request) {
        ApiResponse before = current;
        ApiResponse response = save(request);
        if (response.status() >= 300) {
            return List.of("sending %s: %s %s".formatted(request, response.status(), response.body()));
        }
        return lasting(current.json()).equals(lasting(before.json()))
                ? List.of()
                : List.of("sending %s changed %s to %s".formatted(request, before.body(), current.body()));
    }

    private ApiResponse save(JsonNode request) {
        String tag = current.header("ETag");
        ApiResponse response =
                (tag.isEmpty() ? client : client.withHeader("If-Match", tag)).put(path, request.toString());
        if (response.status() < 300) {
            current = hasGet ? client.get(path) : response;
        }
        return response;
    }

    private static JsonNode lasting(JsonNode resource) {
        return ((ObjectNode) resource).without(CHANGED_BY_SAVING);
    }
}

package io.yike.drills.fuzz;

import io.yike.openapi.Contract;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// An operation that the gateway routes for clients.
///
/// @param roles the roles that the access table allows
public record RoutedOperation(Contract contract, Contract.Operation documented, Set<String> roles) {

    static final String JSON = "application/json";

    private static final String BYTE_ORDER_MARK = "\uFEFF";
    /// Only the gateway calls these operations, without a token.
    private static final Set<String> GATEWAY_ONLY = Set.of("listEndedTokens");

    /// Lists those of a service, such as `order-service`.
    public static List<RoutedOperation> of(String service) {
        Contract contract = Contract.of(service, RoutedOperation::addCommonResponses);
        JsonNode access = Contract.resource("access.yaml").path(service);
        return contract.operations().stream()
                .filter(operation -> !GATEWAY_ONLY.contains(operation.id()))
                .map(operation -> new RoutedOperation(contract, operation, rolesOf(access.path(operation.id()))))
                .filter(operation -> !operation.roles().equals(Set.of("service")))
                .toList();
    }

    private static Set<String> rolesOf(JsonNode access) {
        Set<String> roles = new TreeSet<>(access.path("own").propertyNames());
        roles.addAll(access.path("any").propertyNames());
        return roles;
    }

    /// Adds what `common.yaml` documents once. A token that is sent must be valid even where none is needed, and any
    /// body can be too large or of the wrong type.
    private static void addCommonResponses(JsonNode document) {
        for (JsonNode operation : document.path("paths").findParents("operationId")) {
            Map<String, String> common = operation.has("requestBody")
                    ? Map.of("401", "Unauthorized", "413", "BodyTooLarge", "415", "UnsupportedMediaType")
                    : Map.of("401", "Unauthorized");
            ObjectNode responses = operation.withObjectProperty("responses");
            common.forEach((status, name) -> responses.putIfAbsent(
                    status, responses.objectNode().put("$ref", "common.yaml#/components/responses/" + name)));
        }
    }

    public String id() {
        return documented.id();
    }

    public String method() {
        return documented.method();
    }

    public String path() {
        return documented.path();
    }

    public List<JsonNode> parameters() {
        return documented.parameters();
    }

    /// Whether every successful response is JSON or has no body.
    boolean answersJson() {
        return documented.node().path("responses").properties().stream()
                .filter(response -> response.getKey().startsWith("2"))
                .map(response -> contract.resolved(response.getValue()).path("content"))
                .allMatch(content -> content.isEmpty() || content.has(JSON));
    }

    /// The documented example bodies in JSON.
    List<JsonNode> examples() {
        JsonNode json = documented.requestContent().path(JSON);
        List<JsonNode> found = new ArrayList<>();
        if (json.has("example")) {
            found.add(json.path("example"));
        }
        json.path("examples")
                .forEach(example -> found.add(contract.resolved(example).path("value")));
        return found.isEmpty() ? documented.exampleBody().stream().toList() : found;
    }

    /// The ways in which a JSON request violates the contract; empty if it conforms. A byte order mark may be ignored
    /// (RFC 8259, section 8.1), and a `null` property counts as absent.
    List<String> faultsOfRequest(String body) {
        boolean isRequired = contract.resolved(documented.node().path("requestBody"))
                .path("required")
                .asBoolean(false);
        return body.isBlank() && !isRequired
                ? List.of()
                : Contract.parsed(
                        body.startsWith(BYTE_ORDER_MARK) ? body.substring(1) : body,
                        sent -> documented.schemaViolations(withoutNullProperties(sent)));
    }

    private static JsonNode withoutNullProperties(JsonNode node) {
        switch (node) {
            case ObjectNode object -> {
                object.propertyStream()
                        .filter(property -> property.getValue().isNull())
                        .map(Map.Entry::getKey)
                        .toList()
                        .forEach(object::remove);
                object.forEach(RoutedOperation::withoutNullProperties);
            }
            case ArrayNode array -> array.forEach(RoutedOperation::withoutNullProperties);
            default -> {
                // A scalar has no properties.
            }
        }
        return node;
    }

    @Override
    public String toString() {
        return documented.toString();
    }
}

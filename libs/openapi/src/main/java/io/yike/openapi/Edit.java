package io.yike.openapi;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// What a contract says about a `PUT`: which resource it saves, and which fields it ignores, requires and removes.
public record Edit(Contract contract, Contract.Operation operation) {

    /// Finds the operation that returns the saved resource: the `GET` of the same path, or else, for an item of a list,
    /// this operation. Empty if the request needs a field that the resource does not have, such as a password.
    public Optional<Contract.Operation> findReading() {
        return contract.operations().stream()
                .filter(other ->
                        other.path().equals(operation.path()) && other.method().equals("GET"))
                .findFirst()
                .or(() -> Optional.of(operation).filter(_ -> operation.path().endsWith("}")))
                .filter(reading -> !reading.responseFields().isEmpty())
                .filter(reading -> findRequestField(reading).isPresent()
                        || required(operation.requestSchema()).stream().allMatch(reading.responseFields()::has));
    }

    /// Returns the fields of the resource that the edit ignores.
    public Set<String> readOnlyFields() {
        Set<String> names = new TreeSet<>();
        findReading().ifPresent(reading -> {
            names.addAll(reading.responseFields().propertyNames());
            names.removeAll(fields().propertyNames());
            findRequestField(reading).ifPresent(names::remove);
        });
        return names;
    }

    /// Finds the field in which a resource has this whole request, such as a tariff's `terms`.
    public Optional<String> findRequestField(Contract.Operation reading) {
        return reading.responseFields().properties().stream()
                .filter(field -> contract.resolved(field.getValue()).equals(operation.requestSchema()))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /// Returns the part of a body that must match the request's schema: neither read-only fields nor removals.
    public JsonNode writable(JsonNode body) {
        if (!(body.deepCopy() instanceof ObjectNode sent)) {
            return body;
        }
        sent.remove(readOnlyFields());
        JsonNode request =
                findReading().flatMap(this::findRequestField).map(sent::get).orElse(sent);
        dropRemovals(request, operation.requestSchema());
        return request;
    }

    /// A `null` for an unknown field stays, because a service refuses it.
    private void dropRemovals(JsonNode sent, JsonNode schema) {
        if (sent instanceof ObjectNode object) {
            schema.path("properties").properties().forEach(field -> {
                if (object.path(field.getKey()).isNull()) {
                    object.remove(field.getKey());
                }
                dropRemovals(object.path(field.getKey()), contract.resolved(field.getValue()));
            });
        } else if (sent.isArray()) {
            sent.forEach(item -> dropRemovals(item, contract.resolved(schema.path("items"))));
        }
    }

    /// Returns a request with only the fields that the contract requires, also inside objects.
    public JsonNode shortest(JsonNode resource) {
        return retainRequired(writable(resource), operation.requestSchema());
    }

    private JsonNode retainRequired(JsonNode value, JsonNode schema) {
        // An object without required fields, such as a store's `reach`, needs one of its alternatives.
        boolean isChoice = !schema.has("required") && !schema.equals(operation.requestSchema());
        if (!(value instanceof ObjectNode object) || isChoice) {
            return value;
        }
        object.retain(required(schema));
        object.properties()
                .forEach(field -> retainRequired(
                        field.getValue(),
                        contract.resolved(schema.path("properties").path(field.getKey()))));
        return object;
    }

    /// Returns a value for each optional field of the request that the example has, or that is a number or any text.
    public ObjectNode optionalValues() {
        ObjectNode values = JsonNodeFactory.instance.objectNode();
        fields().properties().forEach(field -> {
            JsonNode schema = contract.resolved(field.getValue());
            switch (schema.path("type").asString("")) {
                case "string" -> values.put(field.getKey(), "Kept");
                case "integer" ->
                    values.put(
                            field.getKey(), Math.max(7, schema.path("minimum").asInt(0)));
                default -> {}
            }
        });
        operation
                .exampleBody()
                .ifPresent(
                        example -> example.properties().forEach(field -> values.set(field.getKey(), field.getValue())));
        return values.remove(required(operation.requestSchema()));
    }

    /// Returns the value that removes a field: `null`, unless its description names an empty string or 0.
    public JsonNode removalOf(String field) {
        String description = fields().path(field).path("description").asString("");
        if (description.contains("an empty string")) {
            return JsonNodeFactory.instance.stringNode("");
        }
        return description.contains("send 0")
                ? JsonNodeFactory.instance.numberNode(0)
                : JsonNodeFactory.instance.nullNode();
    }

    private JsonNode fields() {
        return operation.requestSchema().path("properties");
    }

    private static List<String> required(JsonNode schema) {
        return schema.path("required").valueStream().map(JsonNode::asString).toList();
    }
}

package io.yike.pages;

import io.yike.kit.testing.EventSchemas;
import io.yike.openapi.Contract;
import io.yike.openapi.Contract.Operation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Checks what the pages send to the fakes, and what the fakes return, against the contracts.
///
/// The rules differ from the services' in two ways. An ID may be a short name such as `o1` instead of a UUID, which
/// keeps fixtures readable. An undocumented field is a violation, so that no page relies on a field that only a fake
/// has.
final class ContractCheck {

    private static final JsonMapper JSON = JsonMapper.shared();
    private static final String UUID = "[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}";

    /// Leaves out what a script makes of a missing value.
    private static final String ID = "(?!undefined$|null$)[a-z0-9][a-z0-9-]*";

    private static final List<Contract> CONTRACTS = load();

    /// One line for each violation.
    final Set<String> violations = new CopyOnWriteArraySet<>();

    private final SchemaDefaults defaults;

    ContractCheck(FakeCity city) {
        defaults = new SchemaDefaults(city);
    }

    /// Returns the request's operation. If it has none, that is a violation.
    @Nullable Operation operation(Request request) {
        Operation operation = CONTRACTS.stream()
                .flatMap(contract -> contract.find(request.method(), request.rawPath()).stream())
                .min(Comparator.comparingInt(found -> found.path().split("\\{", -1).length))
                .orElse(null);
        if (operation == null) {
            violations.add("The page sent " + request + ", which is in no contract");
        } else {
            record(
                    "The page sent " + request,
                    () -> operation.requestViolations(request.uri(), request::header, request.text()));
        }
        return operation;
    }

    /// Completes a fake's response with defaults for the required fields that it leaves out, and checks it.
    ///
    /// @param response a [Reply], or the body of the operation's successful response
    Reply check(Operation operation, Object response) {
        Reply given = response instanceof Reply reply ? reply : success(operation, response);
        if (given.isInvalid()) {
            if (violations(operation, given).isEmpty()) {
                violations.add("The response to " + operation + " is marked as invalid, but is valid");
            }
            return given;
        }
        Reply reply = completed(operation, given);
        record("The fake answered " + operation + " with " + reply.status(), () -> violations(operation, reply));
        return reply;
    }

    private static Reply success(Operation operation, Object body) {
        int status = operation.statuses().iterator().next();
        boolean isEmpty = body instanceof Map<?, ?> map ? map.isEmpty() : body.equals(JSON.createObjectNode());
        return isEmpty && operation.responseType(status).isEmpty() ? Reply.empty(status) : Reply.json(status, body);
    }

    private Reply completed(Operation operation, Reply reply) {
        String type = reply.type();
        if (type == null || !type.endsWith("json")) {
            return reply;
        }
        JsonNode body = JSON.readTree(reply.text());
        defaults.fill(body, operation.responseSchema(reply.status(), type));
        return Reply.text(reply.status(), type, body.toString());
    }

    private static List<String> violations(Operation operation, Reply reply) {
        List<String> found = new ArrayList<>(operation.responseViolations(reply.status(), reply.type(), reply.text()));
        if (found.isEmpty() && reply.status() == 200 && operation.path().startsWith("/v1/events")) {
            JsonNode body = JSON.readTree(reply.text());
            Stream<JsonNode> events = body.has("items") ? body.path("items").valueStream() : Stream.of(body);
            events.forEach(event -> found.addAll(EventSchemas.violations(event)));
        }
        return found;
    }

    /// An exception in the server's thread would only close the connection, so it counts as a violation too.
    private void record(String subject, Supplier<List<String>> check) {
        try {
            check.get().forEach(violation -> violations.add(subject + ": " + violation));
        } catch (RuntimeException | AssertionError e) {
            violations.add(subject + ": " + e);
        }
    }

    private static List<Contract> load() {
        try (Stream<Path> files = Files.list(Path.of("..", "contracts", "openapi"))) {
            return files.map(file -> String.valueOf(file.getFileName()).replace(".yaml", ""))
                    .filter(name -> !name.equals("common"))
                    .sorted()
                    .map(name -> Contract.of(name, ContractCheck::adapt))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void adapt(JsonNode node) {
        node.forEach(ContractCheck::adapt);
        if (!(node instanceof ObjectNode schema) || !schema.path("type").isString()) {
            return;
        }
        if (schema.has("properties") && !schema.has("additionalProperties")) {
            schema.put("additionalProperties", false);
        }
        if (schema.path("format").asString("").equals("uuid")) {
            schema.remove("format");
            schema.put("pattern", "^" + ID + "$").put("example", SchemaDefaults.ID);
        } else if (schema.has("pattern")) {
            schema.put("pattern", schema.path("pattern").asString().replace(UUID, ID));
        }
    }
}

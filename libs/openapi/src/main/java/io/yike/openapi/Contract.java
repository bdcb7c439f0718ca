package io.yike.openapi;

import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SchemaRegistryConfig;
import com.networknt.schema.SpecificationVersion;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// A service's OpenAPI document, used to validate requests and responses.
public final class Contract {

    private static final JsonMapper MAPPER = JsonMapper.shared();
    private static final Map<String, Contract> BY_SERVICE = new ConcurrentHashMap<>();
    private static final Set<String> METHODS = Set.of("get", "post", "put", "patch", "delete");
    private static final Pattern LITERAL = Pattern.compile("true|false|-?\\d+(\\.\\d+)?([eE][-+]?\\d+)?");
    private static final SchemaRegistry SCHEMAS = SchemaRegistry.withDefaultDialect(
            SpecificationVersion.DRAFT_2020_12,
            registry -> registry.schemaRegistryConfig(SchemaRegistryConfig.builder()
                    .locale(Locale.ROOT)
                    .formatAssertionsEnabled(true)
                    .build()));

    private final JsonNode document;
    private final JsonNode common;
    private final ObjectNode definitions = MAPPER.createObjectNode();
    private final List<Operation> operations = new ArrayList<>();
    private final Map<String, Schema> schemas = new ConcurrentHashMap<>();

    private Contract(JsonNode document, JsonNode common) {
        this.document = document;
        this.common = common;
        common.at("/components/schemas").properties().forEach(schema -> {
            definitions.set("common_" + schema.getKey(), rewritten(schema.getValue(), true));
            // Register the schema under its plain name too, because the responses in common.yaml refer to
            // it without a file name.
            definitions.set(schema.getKey(), rewritten(schema.getValue(), true));
        });
        document.at("/components/schemas")
                .properties()
                .forEach(schema -> definitions.set(schema.getKey(), rewritten(schema.getValue(), false)));
        document.path("paths")
                .properties()
                .forEach(path -> path.getValue().properties().stream()
                        .filter(method -> METHODS.contains(method.getKey()))
                        .forEach(method -> operations.add(new Operation(
                                method.getKey().toUpperCase(Locale.ROOT),
                                path.getKey(),
                                path.getValue(),
                                method.getValue()))));
    }

    /// Returns the contract of a service, such as `order-service`.
    public static Contract of(String service) {
        return BY_SERVICE.computeIfAbsent(
                service, _ -> new Contract(resource("openapi/" + service + ".yaml"), resource("openapi/common.yaml")));
    }

    /// Returns a variant of a service's contract.
    ///
    /// @param change edits the OpenAPI document, and then the shared components
    public static Contract of(String service, Consumer<JsonNode> change) {
        JsonNode document = resource("openapi/" + service + ".yaml");
        JsonNode common = resource("openapi/common.yaml");
        change.accept(document);
        change.accept(common);
        return new Contract(document, common);
    }

    public List<Operation> operations() {
        return List.copyOf(operations);
    }

    /// Finds the operation that matches a request's method and path.
    public Optional<Operation> find(String method, String path) {
        return operations.stream()
                .filter(operation -> operation.method().equals(method) && operation.matches(path))
                // A literal segment is more specific than a placeholder.
                .min((a, b) -> Integer.compare(a.placeholders(), b.placeholders()));
    }

    /// An HTTP method on a path.
    public final class Operation {

        private final String method;
        private final String path;
        private final JsonNode pathItem;
        private final JsonNode node;
        private final Pattern pattern;

        private Operation(String method, String path, JsonNode pathItem, JsonNode node) {
            this.method = method;
            this.path = path;
            this.pathItem = pathItem;
            this.node = node;
            this.pattern = Pattern.compile(path.replaceAll("\\{[^}]+}", "[^/]+"));
        }

        public String id() {
            return node.path("operationId").asString();
        }

        public String method() {
            return method;
        }

        /// Returns the path template, with placeholders in braces.
        public String path() {
            return path;
        }

        /// Returns the operation as the document has it.
        public JsonNode node() {
            return node;
        }

        /// Whether the operation requires a token.
        public boolean isSecured() {
            JsonNode security = node.has("security") ? node.path("security") : document.path("security");
            return !security.isEmpty() && security.valueStream().noneMatch(JsonNode::isEmpty);
        }

        /// Returns the documented response statuses.
        public Set<Integer> statuses() {
            Set<Integer> statuses = new TreeSet<>();
            node.path("responses").propertyNames().forEach(status -> statuses.add(Integer.valueOf(status)));
            return statuses;
        }

        /// Whether the gateway produces this status, in the same way for every operation.
        public boolean isAnsweredByTheGateway(int status) {
            String reference = node.path("responses")
                    .path(String.valueOf(status))
                    .path("$ref")
                    .asString("");
            return reference.endsWith("/TooManyRequests") || reference.endsWith("/Unavailable");
        }

        /// Returns the ways in which a response violates the contract.
        public List<String> responseViolations(int status, @Nullable String contentType, String body) {
            JsonNode response = resolved(node.path("responses").path(String.valueOf(status)));
            if (response.isMissingNode()) {
                return List.of("status " + status + " is not documented");
            }
            JsonNode content = response.path("content");
            if (content.isEmpty()) {
                return body.isEmpty() ? List.of() : List.of("a body where none is documented");
            }
            if (contentType == null) {
                return List.of("no content type, documented: " + content.propertyNames());
            }
            String mediaType = contentType.split(";", 2)[0].strip();
            if (!content.has(mediaType)) {
                return List.of("content type " + mediaType + ", documented: " + content.propertyNames());
            }
            return mediaType.endsWith("json")
                    ? violations(id() + " " + status, content.path(mediaType).path("schema"), body)
                    : List.of();
        }

        /// Returns the ways in which a JSON request body violates the contract.
        public List<String> requestViolations(String body) {
            return takesJson()
                    ? parsed(
                            body,
                            sent -> schemaViolations(
                                    asEdit().map(edit -> edit.writable(sent)).orElse(sent)))
                    : List.of();
        }

        /// Checks a whole JSON request body against its schema, even the fields that an edit ignores.
        public List<String> schemaViolations(JsonNode body) {
            JsonNode schema = requestContent().path("application/json").path("schema");
            return schema.isMissingNode() ? List.of() : violations(id() + " request", schema, body);
        }

        /// Returns this operation as an edit, if it is a `PUT` that takes JSON.
        public Optional<Edit> asEdit() {
            return method.equals("PUT") && takesJson() ? Optional.of(new Edit(Contract.this, this)) : Optional.empty();
        }

        public JsonNode requestSchema() {
            return resolved(requestContent().path("application/json").path("schema"));
        }

        public JsonNode responseFields() {
            JsonNode content = resolved(node.path("responses").path("200")).path("content");
            return resolved(content.path("application/json").path("schema")).path("properties");
        }

        /// Returns the ways in which a request's parameters, content type and body violate the contract.
        ///
        /// @param header returns the value of a request header
        public List<String> requestViolations(URI uri, Function<String, @Nullable String> header, String body) {
            List<String> found = new ArrayList<>();
            Map<String, List<String>> query = query(uri);
            for (JsonNode parameter : parameters()) {
                String name = parameter.path("name").asString();
                List<String> values = switch (parameter.path("in").asString()) {
                    case "path" -> List.of(segment(uri, name));
                    case "query" -> query.remove(name);
                    default ->
                        Optional.ofNullable(header.apply(name)).map(List::of).orElse(null);
                };
                if (values != null) {
                    JsonNode schema = parameter.path("schema");
                    violations(id() + " parameter " + name, schema, asJson(schema, values))
                            .forEach(violation -> found.add("parameter " + name + violation));
                } else if (parameter.path("required").asBoolean(false)) {
                    found.add("parameter " + name + " is missing");
                }
            }
            query.keySet().forEach(name -> found.add("parameter " + name + " is not documented"));
            found.addAll(bodyViolations(header.apply("Content-Type"), body));
            return found;
        }

        private List<String> bodyViolations(@Nullable String contentType, String body) {
            if (body.isEmpty()) {
                boolean isRequired =
                        resolved(node.path("requestBody")).path("required").asBoolean(false);
                return isRequired ? List.of("the body is missing") : List.of();
            }
            if (!takesABody()) {
                return List.of("a body where none is documented");
            }
            String mediaType = String.valueOf(contentType).split(";", 2)[0].strip();
            if (!requestContent().has(mediaType)) {
                return List.of("content type " + mediaType + ", documented: "
                        + requestContent().propertyNames());
            }
            return mediaType.equals("application/json") ? requestViolations(body) : List.of();
        }

        private String segment(URI uri, String placeholder) {
            int index = List.of(path.split("/", -1)).indexOf("{" + placeholder + "}");
            String rawPath = Objects.requireNonNull(uri.getRawPath());
            return decoded(rawPath.split("/", -1)[index].replace("+", "%2B"));
        }

        /// Whether the contract documents this header of a response.
        public boolean hasResponseHeader(int status, String name) {
            return resolved(node.path("responses").path(String.valueOf(status)))
                    .path("headers")
                    .has(name);
        }

        /// Returns the first media type of a response, if it has a body.
        public Optional<String> responseType(int status) {
            return responseContent(status).propertyNames().stream().findFirst();
        }

        /// Returns the JSON Schema of a response. Its references point into its own `$defs`.
        public JsonNode responseSchema(int status, String mediaType) {
            return selfContained(responseContent(status).path(mediaType).path("schema"));
        }

        private JsonNode responseContent(int status) {
            return resolved(node.path("responses").path(String.valueOf(status))).path("content");
        }

        public boolean takesJson() {
            return requestContent().has("application/json");
        }

        /// Whether the operation takes JSON and rejects unknown fields. False for a third party's format,
        /// which may have any field.
        public boolean takesOnlyKnownFields() {
            JsonNode schema = requestSchema();
            return takesJson()
                    && (schema.has("properties")
                            || !schema.path("type").asString("").equals("object"));
        }

        public boolean takesABody() {
            return !requestContent().isEmpty();
        }

        /// Returns the media type to send, preferring JSON.
        public String bodyType() {
            return takesJson()
                    ? "application/json"
                    : requestContent().propertyNames().iterator().next();
        }

        /// Returns an example JSON request body from the contract, if it has one.
        public Optional<JsonNode> exampleBody() {
            JsonNode json = requestContent().path("application/json");
            if (json.has("example")) {
                return Optional.of(json.path("example"));
            }
            Optional<JsonNode> namedExample = json.path("examples")
                    .valueStream()
                    .map(example -> resolved(example).path("value"))
                    .findFirst();
            return namedExample.or(
                    () -> Optional.of(resolved(json.path("schema")).path("example"))
                            .filter(example -> !example.isMissingNode()));
        }

        /// Returns the path-level and operation-level parameters.
        public List<JsonNode> parameters() {
            List<JsonNode> parameters = new ArrayList<>();
            pathItem.path("parameters").forEach(parameter -> parameters.add(resolved(parameter)));
            node.path("parameters").forEach(parameter -> parameters.add(resolved(parameter)));
            return parameters;
        }

        /// Returns the names of the query parameters and body fields that are UUIDs.
        public Set<String> idsInQueryAndBody() {
            Set<String> names = new TreeSet<>();
            parameters().stream()
                    .filter(parameter ->
                            parameter.path("in").asString().equals("query") && isId(resolved(parameter.path("schema"))))
                    .forEach(parameter -> names.add(parameter.path("name").asString()));
            requestContent().forEach(body -> addIds(body.path("schema"), names, new HashSet<>()));
            return names;
        }

        public JsonNode requestContent() {
            return resolved(node.path("requestBody")).path("content");
        }

        private boolean matches(String candidate) {
            return pattern.matcher(candidate).matches();
        }

        private int placeholders() {
            return (int) path.chars().filter(c -> c == '{').count();
        }

        @Override
        public String toString() {
            return method + " " + path;
        }
    }

    private List<String> violations(String key, JsonNode schema, String body) {
        return parsed(body, value -> violations(key, schema, value));
    }

    private List<String> violations(String key, JsonNode schema, JsonNode value) {
        return schemas.computeIfAbsent(key, _ -> compiled(schema)).validate(value).stream()
                .map(Object::toString)
                .toList();
    }

    /// Runs a check on a text, unless that is not JSON.
    public static List<String> parsed(String body, Function<JsonNode, List<String>> check) {
        try {
            return check.apply(MAPPER.readTree(body));
        } catch (JacksonException e) {
            return List.of("not JSON: " + e.getOriginalMessage());
        }
    }

    private Schema compiled(JsonNode schema) {
        return SCHEMAS.getSchema(selfContained(schema));
    }

    private JsonNode selfContained(JsonNode schema) {
        ObjectNode rootSchema = MAPPER.createObjectNode();
        rootSchema.putArray("allOf").add(rewritten(schema, false));
        rootSchema.set("$defs", definitions);
        return rootSchema;
    }

    private static Map<String, List<String>> query(URI uri) {
        Map<String, List<String>> query = new LinkedHashMap<>();
        for (String pair : Objects.requireNonNullElse(uri.getRawQuery(), "").split("&", -1)) {
            if (!pair.isEmpty()) {
                String[] parts = pair.split("=", 2);
                query.computeIfAbsent(decoded(parts[0]), _ -> new ArrayList<>())
                        .add(parts.length == 1 ? "" : decoded(parts[1]));
            }
        }
        return query;
    }

    private static String decoded(String text) {
        return URLDecoder.decode(text, StandardCharsets.UTF_8);
    }

    /// Returns a parameter's values as JSON of its schema's type. A repeated parameter is an array.
    private String asJson(JsonNode schema, List<String> values) {
        String type = resolved(schema).path("type").asString("string");
        if (type.equals("array") || values.size() > 1) {
            JsonNode items = resolved(schema).path("items");
            return values.stream()
                    .map(value -> asJson(items, List.of(value)))
                    .collect(Collectors.joining(",", "[", "]"));
        }
        String value = values.getFirst();
        return !type.equals("string") && LITERAL.matcher(value).matches() ? value : MAPPER.writeValueAsString(value);
    }

    private void addIds(JsonNode schema, Set<String> names, Set<JsonNode> seen) {
        JsonNode resolved = resolved(schema);
        if (!seen.add(resolved)) {
            return;
        }
        resolved.path("properties").properties().forEach(property -> {
            if (isId(resolved(property.getValue()))) {
                names.add(property.getKey());
            }
            addIds(property.getValue(), names, seen);
        });
        for (String part : List.of("items", "additionalProperties")) {
            addIds(resolved.path(part), names, seen);
        }
        for (String composition : List.of("allOf", "anyOf", "oneOf")) {
            resolved.path(composition).forEach(part -> addIds(part, names, seen));
        }
    }

    private static boolean isId(JsonNode schema) {
        return schema.path("format").asString("").equals("uuid");
    }

    /// Follows a `$ref`, and returns any other node as it is.
    public JsonNode resolved(JsonNode node) {
        String reference = node.path("$ref").asString("");
        if (reference.isEmpty()) {
            return node;
        }
        int hash = reference.indexOf('#');
        JsonNode source = reference.startsWith("common.yaml") ? common : document;
        JsonNode target = source.at(reference.substring(hash + 1));
        return target.isMissingNode() ? common.at(reference.substring(hash + 1)) : resolved(target);
    }

    /// Returns a copy of the schema whose references point into `$defs`.
    private static JsonNode rewritten(JsonNode node, boolean isCommon) {
        if (node.isObject()) {
            ObjectNode copy = MAPPER.createObjectNode();
            node.properties().forEach(property -> {
                if (property.getKey().equals("$ref")) {
                    String reference = property.getValue().asString();
                    String name = reference.substring(reference.lastIndexOf('/') + 1);
                    boolean common = isCommon || reference.startsWith("common.yaml");
                    copy.put("$ref", "#/$defs/" + (common ? "common_" : "") + name);
                } else if (!property.getKey().equals("discriminator")) {
                    copy.set(property.getKey(), rewritten(property.getValue(), isCommon));
                }
            });
            return copy;
        }
        if (node.isArray()) {
            ArrayNode copy = MAPPER.createArrayNode();
            node.forEach(item -> copy.add(rewritten(item, isCommon)));
            return copy;
        }
        return node;
    }

    /// Reads a YAML file of the contracts module by its relative path.
    public static JsonNode resource(String name) {
        String resource = "/io/yike/contracts/" + name;
        try (InputStream in = Contract.class.getResourceAsStream(resource)) {
            if (in == null) {
                throw new IllegalArgumentException("No contract " + resource + " on the class path");
            }
            return MAPPER.valueToTree(new Yaml(new SafeConstructor(new LoaderOptions())).load(in));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

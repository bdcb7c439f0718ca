package io.yike.contracts.build;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.dataformat.yaml.YAMLFactory;
import tools.jackson.dataformat.yaml.YAMLMapper;
import tools.jackson.dataformat.yaml.YAMLWriteFeature;
import tools.jackson.dataformat.yaml.util.StringQuotingChecker;

/// Makes of each contract a document that refers to no other file, and `yike.yaml` and `yike.json` of them all.
/// Run by the build.
///
/// Every object and every enumeration has a name there: one that stands in a property is called after its
/// schema and the property (`OfferLineSubstitution`), one in a parameter after the operation and the parameter
/// (`ListStoresState`).
///
/// In the one for all, what means the same in several services is there once. What has one name and means
/// different things gets the service's name before its own (`StoreAvailability`, `BookingAvailability`).
/// `x-name` beside a schema is the name that it has there instead. Left out is what only services ask of one
/// another: what `access.yaml` allows to them alone, and operations with `x-between-services`.
public final class Bundles {

    private static final String COMMON = "common.yaml#";
    private static final Set<String> METHODS = Set.of("get", "put", "post", "delete", "patch");

    /// What a schema says to people, and what no client depends on.
    private static final Set<String> WORDS = Set.of("description", "title", "example", "examples", "x-name");

    /// Plain in YAML for everybody: neither a number nor a time nor a truth of YAML 1.1.
    private static final Pattern PLAIN =
            Pattern.compile("[A-Za-z/][A-Za-z0-9_./-]*( [A-Za-z0-9_./()-]+)*|\\d+\\.\\d+\\.\\d+");

    private static final Pattern TRUTH = Pattern.compile("(?i)y|n|yes|no|on|off|true|false|null");

    private static final YAMLMapper YAML = YAMLMapper.builder(YAMLFactory.builder()
                    .enable(YAMLWriteFeature.MINIMIZE_QUOTES)
                    .enable(YAMLWriteFeature.INDENT_ARRAYS_WITH_INDICATOR)
                    .disable(YAMLWriteFeature.WRITE_DOC_START_MARKER)
                    .disable(YAMLWriteFeature.SPLIT_LINES)
                    .stringQuotingChecker(new StringQuotingChecker() {
                        @Override
                        public boolean needToQuoteName(String name) {
                            return needToQuoteValue(name);
                        }

                        @Override
                        public boolean needToQuoteValue(String value) {
                            return !PLAIN.matcher(value).matches()
                                    || TRUTH.matcher(value).matches();
                        }
                    })
                    .build())
            .build();

    private final ObjectNode common;
    private final JsonNode access;

    private Bundles(ObjectNode common, JsonNode access) {
        this.common = common;
        this.access = access;
    }

    /// @param arguments the folder of the contracts, and the one to write to
    public static void main(String[] arguments) throws IOException {
        Path contracts = Path.of(arguments[0]);
        Path target = Path.of(arguments[1]);
        Map<String, ObjectNode> files = new TreeMap<>();
        try (Stream<Path> paths = Files.list(contracts.resolve("openapi"))) {
            for (Path path : paths.toList()) {
                String name = path.getFileName().toString();
                files.put(name.replace(".yaml", ""), (ObjectNode) YAML.readTree(Files.readString(path)));
            }
        }
        Files.createDirectories(target);
        // No document outlives its contract.
        try (Stream<Path> former = Files.list(target)) {
            for (Path file : former.toList()) {
                Files.delete(file);
            }
        }
        var bundles = new Bundles(files.remove("common"), YAML.readTree(Files.readString(Path.of(arguments[2]))));
        for (Map.Entry<String, ObjectNode> file : files.entrySet()) {
            bundles.bundle(file.getValue());
            Files.writeString(target.resolve(file.getKey() + ".yaml"), YAML.writeValueAsString(file.getValue()));
        }
        ObjectNode all = bundles.join(files);
        new Events(all).add(contracts.resolve("events"));
        Files.writeString(target.resolve("yike.json"), JsonMapper.shared().writeValueAsString(all));
        // Last, for the build goes by its age.
        Files.writeString(target.resolve("yike.yaml"), YAML.writeValueAsString(all));
    }

    // One service

    private void bundle(ObjectNode document) {
        takeIn(document);
        new Names(document).give();
    }

    /// Copies what the document takes from `common.yaml`, and what that takes in its turn.
    private void takeIn(ObjectNode document) {
        Deque<String> wanted = new ArrayDeque<>();
        Consumer<ObjectNode> own = object -> refer(object, reference -> {
            if (!reference.startsWith(COMMON)) {
                return reference;
            }
            String place = reference.substring(COMMON.length());
            wanted.add(place);
            return "#" + place;
        });
        Set<String> aliases = new HashSet<>();
        document.get("components")
                .properties()
                .forEach(kind -> kind.getValue().properties().forEach(component -> {
                    String place = "/components/" + kind.getKey() + "/" + component.getKey();
                    if (component.getValue().path("$ref").asString("").equals(COMMON + place)) {
                        aliases.add(place);
                    }
                }));
        visit(document, own);
        Set<String> taken = new HashSet<>();
        while (!wanted.isEmpty()) {
            String place = wanted.remove();
            if (!taken.add(place)) {
                continue;
            }
            String[] parts = place.split("/");
            ObjectNode kind = document.withObject("/components/" + parts[2]);
            if (kind.has(parts[3]) && !aliases.contains(place)) {
                throw new IllegalStateException(
                        "%s is in common.yaml too, and this contract uses both: give it another name".formatted(place));
            }
            JsonNode shared = common.at(place).deepCopy();
            visit(
                    shared,
                    object -> refer(object, reference -> {
                        wanted.add(reference.substring(1));
                        return reference;
                    }));
            kind.set(parts[3], shared);
        }
    }

    // All of them

    private ObjectNode join(Map<String, ObjectNode> services) {
        for (Map.Entry<String, ObjectNode> service : services.entrySet()) {
            leaveOutInternals(service.getValue(), access.path(service.getKey()));
        }
        Map<String, Map<String, String>> names = names(services);
        ObjectNode all = JsonMapper.shared().createObjectNode();
        all.put("openapi", "3.1.0");
        all.putObject("info")
                .put("title", "Yike")
                .put("version", "1.0.0")
                .put("summary", "The public API of a Yike platform.")
                .put(
                        "description",
                        "The contracts of all services in one document. A name that has different meanings in several services is prefixed with the name of its service.")
                .set("license", common.at("/info/license"));
        all.putArray("servers").addObject().put("url", "/");
        all.putArray("security").addObject().putArray("oauth2");
        ArrayNode tags = all.putArray("tags");
        ObjectNode paths = all.putObject("paths");
        ObjectNode components = all.putObject("components");
        services.forEach((service, document) -> {
            Map<String, String> own = names.get(service);
            visit(document, object -> refer(object, reference -> "#" + own.get(reference.substring(1))));
            for (JsonNode tag : document.path("tags")) {
                String name = own.get("/tags/" + tag.get("name").asString());
                if (name != null) {
                    tags.add(((ObjectNode) tag).put("name", name));
                }
            }
            operations(document, (path, operation) -> {
                ArrayNode tagged = (ArrayNode) operation.get("tags");
                tagged.set(0, own.get("/tags/" + tagged.get(0).asString()));
                operation.put(
                        "operationId",
                        own.get("/operations/" + operation.get("operationId").asString()));
            });
            document.get("paths").properties().forEach(path -> {
                ObjectNode there =
                        paths.withObject("/" + path.getKey().replace("~", "~0").replace("/", "~1"));
                path.getValue().properties().forEach(entry -> {
                    if (there.has(entry.getKey())) {
                        throw new IllegalStateException(
                                "two services answer %s %s".formatted(entry.getKey(), path.getKey()));
                    }
                    there.set(entry.getKey(), entry.getValue());
                });
            });
            document.get("components").properties().forEach(kind -> {
                ObjectNode there = components.withObject("/" + kind.getKey());
                kind.getValue().properties().forEach(component -> {
                    String name = own.get("/components/" + kind.getKey() + "/" + component.getKey());
                    if (name != null) {
                        there.set(name.substring(name.lastIndexOf('/') + 1), component.getValue());
                    }
                });
            });
        });
        return all;
    }

    /// Leaves what the outside can ask, with its parameters at each operation, since a path may have operations of two
    /// services.
    private static void leaveOutInternals(ObjectNode document, JsonNode access) {
        ObjectNode paths = (ObjectNode) document.get("paths");
        for (Map.Entry<String, JsonNode> path : List.copyOf(paths.properties())) {
            ObjectNode item = (ObjectNode) path.getValue();
            JsonNode shared = item.remove("parameters");
            for (String method : METHODS) {
                if (!(item.get(method) instanceof ObjectNode operation)) {
                    continue;
                }
                JsonNode row = access.path(operation.get("operationId").asString());
                Set<String> roles = new HashSet<>(row.path("own").propertyNames());
                roles.addAll(row.path("any").propertyNames());
                if (roles.equals(Set.of("service")) || operation.has("x-between-services")) {
                    item.remove(method);
                } else if (shared != null) {
                    ArrayNode parameters = (ArrayNode) shared.deepCopy();
                    operation.path("parameters").forEach(parameters::add);
                    operation.set("parameters", parameters);
                }
            }
            if (item.isEmpty()) {
                paths.remove(path.getKey());
            }
        }
    }

    /// For each service: what its tags, operations and components are called in the document for all. Components that
    /// nothing refers to are not there.
    private static Map<String, Map<String, String>> names(Map<String, ObjectNode> services) {
        Map<String, Map<String, JsonNode>> things = new LinkedHashMap<>();
        services.forEach((service, document) -> things.put(service, thingsOf(document)));
        Map<String, Set<String>> owners = new TreeMap<>();
        things.forEach((service, own) -> own.keySet()
                .forEach(place ->
                        owners.computeIfAbsent(place, none -> new TreeSet<>()).add(service)));

        Set<String> clashes = new HashSet<>();
        owners.forEach((place, by) -> {
            if (by.stream()
                            .map(service -> meaning(place, things.get(service).get(place)))
                            .distinct()
                            .count()
                    > 1) {
                clashes.add(place);
            }
        });
        // Whoever refers to different things means different things.
        boolean found = true;
        while (found) {
            found = false;
            for (Map.Entry<String, Set<String>> shared : owners.entrySet()) {
                if (shared.getValue().size() > 1 && !clashes.contains(shared.getKey())) {
                    String any = shared.getValue().iterator().next();
                    if (references(things.get(any).get(shared.getKey())).stream()
                            .anyMatch(clashes::contains)) {
                        found = clashes.add(shared.getKey());
                    }
                }
            }
        }

        Map<String, Map<String, String>> names = new HashMap<>();
        Set<String> taken = new HashSet<>(owners.keySet());
        taken.removeAll(clashes);
        things.forEach((service, own) -> own.forEach((place, thing) -> {
            String folder = place.substring(0, place.lastIndexOf('/') + 1);
            String name = place.substring(folder.length());
            String given = thing.path("x-name").asString(name);
            if (given.equals(name) && clashes.contains(place)) {
                String prefix = prefix(service);
                given = name.startsWith(prefix) ? name : prefix + capitalised(name);
                if (taken.contains(folder + given)) {
                    given = prefix + "Service" + capitalised(name);
                }
                if (folder.equals("/operations/")) {
                    given = given.substring(0, 1).toLowerCase(Locale.ROOT) + given.substring(1);
                }
            }
            taken.add(folder + given);
            boolean isComponent = place.startsWith("/components/");
            names.computeIfAbsent(service, none -> new HashMap<>()).put(place, isComponent ? folder + given : given);
        }));
        return names;
    }

    /// What the operations of a document refer to, and their tags and names.
    private static Map<String, JsonNode> thingsOf(ObjectNode document) {
        Map<String, JsonNode> things = new LinkedHashMap<>();
        operations(document, (path, operation) -> {
            things.put("/operations/" + operation.get("operationId").asString(), operation);
            String tag = operation.path("tags").path(0).asString();
            document.path("tags").forEach(one -> {
                if (one.get("name").asString().equals(tag)) {
                    things.put("/tags/" + tag, one);
                }
            });
        });
        Deque<String> wanted = new ArrayDeque<>(references(document.get("paths")));
        document.at("/components/securitySchemes")
                .propertyNames()
                .forEach(scheme -> wanted.add("/components/securitySchemes/" + scheme));
        while (!wanted.isEmpty()) {
            String place = wanted.remove();
            if (!things.containsKey(place)) {
                JsonNode thing = document.at(place);
                things.put(place, thing);
                wanted.addAll(references(thing));
            }
        }
        return things;
    }

    /// What tells a thing from another of its name: of schemas what is sent, of the rest also what is said about it.
    private static JsonNode meaning(String place, JsonNode thing) {
        return place.startsWith("/components/schemas/") ? withoutWords(thing) : thing;
    }

    private static JsonNode withoutWords(JsonNode schema) {
        JsonNode copy = schema.deepCopy();
        if (copy instanceof ObjectNode object) {
            object.remove(WORDS);
            for (String inner : List.of("items", "additionalProperties")) {
                if (object.has(inner)) {
                    object.set(inner, withoutWords(object.get(inner)));
                }
            }
            if (object.get("properties") instanceof ObjectNode properties) {
                List.copyOf(properties.properties())
                        .forEach(property -> properties.set(property.getKey(), withoutWords(property.getValue())));
            }
        }
        return copy;
    }

    private static String prefix(String service) {
        return capitalised(service.replace("-service", ""));
    }

    // Both

    interface OperationVisitor {
        void visit(String path, ObjectNode operation);
    }

    static void operations(ObjectNode document, OperationVisitor visitor) {
        document.get("paths")
                .properties()
                .forEach(path -> path.getValue().properties().forEach(method -> {
                    if (METHODS.contains(method.getKey())) {
                        visitor.visit(path.getKey(), (ObjectNode) method.getValue());
                    }
                }));
    }

    private static List<String> references(JsonNode node) {
        List<String> references = new ArrayList<>();
        visit(
                node,
                object -> refer(object, reference -> {
                    references.add(reference.substring(1));
                    return reference;
                }));
        return references;
    }

    static void refer(ObjectNode object, UnaryOperator<String> change) {
        if (object.path("$ref").isString()) {
            object.put(
                    "$ref",
                    Objects.requireNonNull(change.apply(object.get("$ref").asString())));
        }
    }

    static void visit(JsonNode node, Consumer<ObjectNode> visitor) {
        if (node instanceof ObjectNode object) {
            visitor.accept(object);
        }
        node.forEach(child -> visit(child, visitor));
    }

    static String capitalised(String word) {
        return word.substring(0, 1).toUpperCase(Locale.ROOT) + word.substring(1);
    }
}

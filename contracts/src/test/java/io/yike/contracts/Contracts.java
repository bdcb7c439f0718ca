package io.yike.contracts;

import com.networknt.schema.Error;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SchemaRegistryConfig;
import com.networknt.schema.SpecificationVersion;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/// Loads this module's contract files by relative path, and resolves references between them.
final class Contracts {

    private static final JsonMapper JSON = JsonMapper.shared();
    private static final YAMLMapper YAML = YAMLMapper.builder().build();

    /// A fake base URL that makes references between the files absolute.
    private static final String BASE = "https://contracts.test/";

    private static final Contracts CURRENT = read(Path.of(""));

    private final Map<String, JsonNode> files = new TreeMap<>();
    private final SchemaRegistry registry;

    private Contracts(Path folder) throws IOException {
        try (Stream<Path> paths = Files.walk(folder.resolve("openapi"))) {
            for (Path path : paths.filter(Files::isRegularFile).toList()) {
                files.put(folder.relativize(path).toString(), YAML.readTree(Files.readString(path)));
            }
        }
        try (Stream<Path> paths = Files.walk(folder.resolve("events"))) {
            for (Path path : paths.filter(Files::isRegularFile).toList()) {
                files.put(folder.relativize(path).toString(), JSON.readTree(Files.readString(path)));
            }
        }
        files.put("asyncapi.yaml", YAML.readTree(Files.readString(folder.resolve("asyncapi.yaml"))));
        // Released contracts have one file of access rules; today's build joins it from access/*.yaml.
        Path released = folder.resolve("access.yaml");
        Path access =
                Files.exists(released) ? released : folder.resolve("target/classes/io/yike/contracts/access.yaml");
        files.put("access.yaml", YAML.readTree(Files.readString(access)));
        Map<String, String> schemas = files.entrySet().stream()
                .collect(Collectors.toMap(
                        file -> BASE + file.getKey(),
                        file -> withoutId(file.getValue()).toString()));
        registry = SchemaRegistry.withDefaultDialect(
                SpecificationVersion.DRAFT_2020_12,
                builder -> builder.schemas(schemas)
                        .schemaRegistryConfig(SchemaRegistryConfig.builder()
                                .locale(Locale.ROOT)
                                .formatAssertionsEnabled(true)
                                .build()));
    }

    /// Returns this module's contracts. All tests share them, so none may change them.
    static Contracts read() {
        return CURRENT;
    }

    /// @param folder a folder with the same layout as this module
    static Contracts read(Path folder) {
        try {
            return new Contracts(folder);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    JsonNode file(String name) {
        JsonNode file = files.get(name);
        if (file == null) {
            throw new IllegalArgumentException("no file " + name);
        }
        return file;
    }

    List<String> names(String prefix, String suffix) {
        return files.keySet().stream()
                .filter(name -> name.startsWith(prefix) && name.endsWith(suffix))
                .toList();
    }

    /// Returns the paths of the services' OpenAPI files.
    List<String> services() {
        return names("openapi/", ".yaml").stream()
                .filter(name -> !name.equals("openapi/common.yaml"))
                .toList();
    }

    /// Returns the file that a reference points to.
    static String fileOf(String file, String reference) {
        String absolute = absolute(file, reference);
        return absolute.substring(BASE.length(), absolute.indexOf('#'));
    }

    /// Returns the target of the node's `$ref`, or the node itself if it has none.
    JsonNode follow(String file, JsonNode node) {
        return node.has("$ref") ? at(absolute(file, node.get("$ref").asString())) : node;
    }

    /// Whether the target of a reference in the file exists.
    boolean resolves(String file, String reference) {
        String absolute = absolute(file, reference);
        String target = absolute.substring(BASE.length(), absolute.indexOf('#'));
        return files.containsKey(target) && !at(absolute).isMissingNode();
    }

    /// Returns the errors from validating a value against a schema of the file.
    List<String> validationErrors(String file, JsonNode schema, JsonNode value) {
        Schema compiled = registry.getSchema(withAbsoluteReferences(file, schema));
        return compiled.validate(value).stream().map(Error::toString).toList();
    }

    /// Returns the errors from validating a schema against the JSON Schema 2020-12 meta-schema.
    List<String> metaSchemaErrors(JsonNode schema) {
        var metaSchema = SchemaLocation.of(SpecificationVersion.DRAFT_2020_12.getDialectId());
        return registry.getSchema(metaSchema).validate(schema).stream()
                .map(Error::toString)
                .toList();
    }

    /// Visits each object of a file with its JSON pointer.
    static void visit(JsonNode node, BiConsumer<String, ObjectNode> visitor) {
        visit("", node, visitor);
    }

    private static void visit(String pointer, JsonNode node, BiConsumer<String, ObjectNode> visitor) {
        if (node instanceof ObjectNode object) {
            visitor.accept(pointer, object);
            object.properties()
                    .forEach(property -> visit(
                            pointer + "/" + property.getKey().replace("~", "~0").replace("/", "~1"),
                            property.getValue(),
                            visitor));
        } else if (node.isArray()) {
            for (int index = 0; index < node.size(); index++) {
                visit(pointer + "/" + index, node.get(index), visitor);
            }
        }
    }

    private JsonNode at(String absolute) {
        int hash = absolute.indexOf('#');
        return file(absolute.substring(BASE.length(), hash)).at(JsonPointer.compile(absolute.substring(hash + 1)));
    }

    private static String absolute(String file, String reference) {
        int hash = reference.indexOf('#');
        String path = hash < 0 ? reference : reference.substring(0, hash);
        String fragment = hash < 0 ? "" : reference.substring(hash + 1);
        Path target = path.isEmpty()
                ? Path.of(file)
                : Path.of(file).resolveSibling(path).normalize();
        return BASE + target + "#" + fragment;
    }

    private static JsonNode withAbsoluteReferences(String file, JsonNode schema) {
        JsonNode copy = withoutId(schema);
        visit(copy, (_, object) -> {
            if (object.path("$ref").isString()) {
                object.put("$ref", absolute(file, object.get("$ref").asString()));
            }
        });
        return copy;
    }

    private static JsonNode withoutId(JsonNode schema) {
        JsonNode copy = schema.deepCopy();
        if (copy instanceof ObjectNode object) {
            object.remove("$id");
        }
        return copy;
    }
}

package io.yike.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/// Checks that `free-text.yaml` says for every free-text and photo field whether an erasure removes it.
class FreeTextTest {

    private static final Contracts CONTRACTS = Contracts.read();
    private static final String SENTENCE = "Mrs Zhuge is ill";
    private static final Pattern PHOTO = Pattern.compile("(?i)photoIds?$");

    @Test
    void everyFreeTextIsErasedOrKeptForAReason() throws IOException {
        JsonNode list = YAMLMapper.builder().build().readTree(Files.readString(Path.of("free-text.yaml")));
        List<String> listed = new ArrayList<>();
        list.path("erased").forEach(service -> addNames(service, listed));
        for (JsonNode group : list.path("kept")) {
            assertThat(group.path("reason").asString("")).isNotBlank();
            addNames(group.path("fields"), listed);
        }
        Set<String> fields = fieldsOfContracts();

        assertThat(fields.stream().filter(field -> !listed.contains(field)))
                .as("fields to add to contracts/free-text.yaml, under `erased` if they can be about a resident")
                .isEmpty();
        assertThat(listed.stream().filter(field -> !fields.contains(field)))
                .as("fields of contracts/free-text.yaml that are no free text of a contract")
                .isEmpty();
        assertThat(listed).doesNotHaveDuplicates();
    }

    private static void addNames(JsonNode fieldsByOwner, List<String> names) {
        fieldsByOwner
                .properties()
                .forEach(
                        owner -> owner.getValue().forEach(field -> names.add(owner.getKey() + "." + field.asString())));
    }

    private static Set<String> fieldsOfContracts() {
        Set<String> fields = new TreeSet<>();
        for (String file : CONTRACTS.services()) {
            Contracts.visit(CONTRACTS.file(file).path("paths"), (_, operation) -> {
                if (operation.has("operationId") && operation.has("requestBody")) {
                    JsonNode body = CONTRACTS.follow(file, operation.get("requestBody"));
                    String name = operation.get("operationId").asString();
                    collect(file, body.at("/content/application~1json/schema"), name, fields);
                }
            });
        }
        for (String type : EventSchemasTest.types()) {
            String file = "events/" + type + ".schema.json";
            collect(file, CONTRACTS.file(file), type, fields);
        }
        return fields;
    }

    private static void collect(String file, JsonNode schema, String name, Set<String> fields) {
        if (schema.has("$ref")) {
            collect(
                    Contracts.fileOf(file, schema.get("$ref").asString()),
                    CONTRACTS.follow(file, schema),
                    name,
                    fields);
            return;
        }
        schema.path("properties")
                .properties()
                .forEach(property -> collect(file, property.getValue(), name + "." + property.getKey(), fields));
        Stream.concat(
                        Stream.of("items", "additionalProperties").map(schema::path),
                        Stream.of("allOf", "anyOf", "oneOf")
                                .flatMap(keyword -> schema.path(keyword).valueStream()))
                .filter(JsonNode::isObject)
                .forEach(part -> collect(file, part, name, fields));
        boolean isPhoto = file.startsWith("openapi/") && PHOTO.matcher(name).find();
        if (schema.path("type").toString().contains("string") && (isPhoto || acceptsASentence(schema))) {
            fields.add(name);
        }
    }

    private static boolean acceptsASentence(JsonNode schema) {
        return Stream.of("enum", "const", "format").noneMatch(schema::has)
                && Pattern.compile(schema.path("pattern").asString(""))
                        .matcher(SENTENCE)
                        .find();
    }
}

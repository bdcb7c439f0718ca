package io.yike.sdk.generator;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/// Generates the package `io.yike.sdk.model`, with a record or enum for each schema.
///
/// A record that clients send has a constructor for its required fields, and a method per optional field that returns a
/// copy with it set.
final class JavaTypes {

    static final String PACKAGE = "io.yike.sdk.model";

    private static final String IMPORTS = """
            import com.fasterxml.jackson.annotation.JsonCreator;
            import com.fasterxml.jackson.annotation.JsonProperty;
            import com.fasterxml.jackson.annotation.JsonValue;
            import java.time.Instant;
            import java.time.LocalDate;
            import java.util.List;
            import java.util.Map;
            import java.util.UUID;
            import org.jspecify.annotations.Nullable;
            """;

    /// The Java keywords that the contracts may use as property names.
    private static final Set<String> RESERVED =
            Set.of("public", "default", "class", "package", "return", "switch", "new");

    private record Component(String name, String property, Type type, boolean required, String description) {

        String declaration() {
            String annotation = name.equals(property) ? "" : "@JsonProperty(\"%s\") ".formatted(property);
            return annotation + (required ? JavaTypes.name(type) : "@Nullable " + boxed(type)) + " " + name;
        }
    }

    private final Contract contract;

    JavaTypes(Contract contract) {
        this.contract = contract;
    }

    /// Returns the generated content by file path.
    Map<String, String> files() {
        return contract.schemas().entrySet().stream()
                .collect(Collectors.toMap(
                        schema -> PACKAGE.replace('.', '/') + "/" + schema.getKey() + ".java",
                        schema -> "package " + PACKAGE + ";\n\n" + IMPORTS + "\n"
                                + (schema.getValue().has("enum")
                                        ? enumeration(schema.getKey(), schema.getValue())
                                        : record(schema.getKey(), schema.getValue()))));
    }

    private static String enumeration(String name, JsonNode schema) {
        String constants = schema.get("enum")
                .valueStream()
                .map(JsonNode::asString)
                .map(word -> "    %s(\"%s\")".formatted(Identifiers.constant(word), word))
                .collect(Collectors.joining(",\n"));
        return """
                %s
                public enum %s {
                %s;

                    private final String word;

                    %2$s(String word) {
                        this.word = word;
                    }

                    /** The value on the wire. */
                    @JsonValue
                    @Override
                    public String toString() {
                        return word;
                    }
                }
                """.formatted(comment(schema.path("description").asString(""), ""), name, constants);
    }

    private String record(String name, JsonNode schema) {
        Set<String> required =
                schema.path("required").valueStream().map(JsonNode::asString).collect(Collectors.toSet());
        List<Component> components = new ArrayList<>();
        for (Map.Entry<String, JsonNode> property : schema.get("properties").properties()) {
            JsonNode value = property.getValue();
            components.add(new Component(
                    RESERVED.contains(property.getKey())
                            ? "is" + Identifiers.capitalised(property.getKey())
                            : property.getKey(),
                    property.getKey(),
                    contract.typeOf(value),
                    required.contains(property.getKey()),
                    value.path("description")
                            .asString(contract.follow(value).path("description").asString(""))));
        }
        List<Component> needed = components.stream().filter(Component::required).toList();

        StringBuilder text = new StringBuilder("/**\n * ")
                .append(escaped(schema.path("description").asString(name + ".")))
                .append("\n *\n");
        components.forEach(component -> text.append(" * @param %s %s\n"
                .formatted(
                        component.name(),
                        (escaped(component.description()) + (component.required() ? "" : " May be null.")).strip())));
        text.append(" */\npublic record ")
                .append(name)
                .append(parameters(components))
                .append(" {\n");
        if (needed.size() == components.size() || !contract.isSent(name)) {
            return text.append("}\n").toString();
        }
        text.append("\n    @JsonCreator\n    public ").append(name).append(" {}\n");
        text.append(
                "\n    /** Creates an instance with the required fields. */\n    public %s%s {\n        this(%s);\n    }\n"
                        .formatted(
                                name,
                                parameters(needed).replaceAll("@JsonProperty\\([^)]*\\) ", ""),
                                components.stream()
                                        .map(component -> component.required() ? component.name() : "null")
                                        .collect(Collectors.joining(", "))));
        String all = components.stream().map(Component::name).collect(Collectors.joining(", "));
        components.stream()
                .filter(component -> !component.required())
                .forEach(component -> text.append("""

                            /** Returns a copy with {@code %1$s}. %2$s */
                            public %3$s %1$s(@Nullable %4$s %1$s) {
                                return new %3$s(%5$s);
                            }
                        """.formatted(
                        component.name(), escaped(component.description()), name, boxed(component.type()), all)));
        return text.append("}\n").toString();
    }

    private static String parameters(List<Component> components) {
        return components.stream().map(Component::declaration).collect(Collectors.joining(", ", "(", ")"));
    }

    static String name(Type type) {
        return switch (type.kind()) {
            case TEXT -> "String";
            case UUID -> "UUID";
            case INSTANT -> "Instant";
            case DATE -> "LocalDate";
            case INT -> "int";
            case LONG -> "long";
            case DOUBLE -> "double";
            case BOOLEAN -> "boolean";
            case BYTES -> "byte[]";
            case MAP -> "Map<String, Object>";
            case LIST -> "List<" + boxed(type.innermost()) + ">";
            case NAMED -> type.name();
        };
    }

    static String boxed(Type type) {
        return switch (type.kind()) {
            case INT -> "Integer";
            case LONG -> "Long";
            case DOUBLE -> "Double";
            case BOOLEAN -> "Boolean";
            default -> name(type);
        };
    }

    /// Returns a Javadoc comment, or an empty string for blank text.
    static String comment(String text, String indent) {
        return text.isBlank() ? "" : indent + "/** " + escaped(text) + " */";
    }

    /// Converts the contracts' Markdown to the HTML of a Javadoc comment.
    static String escaped(String text) {
        return Identifiers.comment(text)
                .replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replaceAll("`([^`{}]*)`", "{@code $1}")
                .replaceAll("(?<!\\{)@", "&#64;");
    }
}

package io.yike.sdk.generator;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// What the TypeScript SDK knows of the platform: `model.d.ts`, the types; `operations.js`, a table of what can
/// be asked, by which the hand-written part asks; `operations.d.ts`, how a caller sees that.
final class TypeScript {

    private static final String MADE = "// Generated from the contracts. Do not edit.\n";

    private final Contract contract;

    TypeScript(Contract contract) {
        this.contract = contract;
    }

    /// The files by their names.
    Map<String, String> files() {
        return Map.of("model.d.ts", model(), "operations.js", table(), "operations.d.ts", groups());
    }

    private String model() {
        StringBuilder text = new StringBuilder(MADE);
        contract.schemas().forEach((name, schema) -> {
            text.append("\n").append(comment(schema.path("description").asString(""), ""));
            if (schema.has("enum")) {
                text.append("export type %s = %s;\n"
                        .formatted(
                                name,
                                schema.get("enum")
                                        .valueStream()
                                        .map(word -> "'" + word.asString() + "'")
                                        .collect(Collectors.joining(" | "))));
                return;
            }
            Set<String> required = schema.path("required")
                    .valueStream()
                    .map(JsonNode::asString)
                    .collect(Collectors.toSet());
            text.append("export interface ").append(name).append(" {\n");
            schema.get("properties")
                    .properties()
                    .forEach(property -> text.append(comment(
                                    property.getValue().path("description").asString(""), "  "))
                            .append("  %s%s: %s;\n"
                                    .formatted(
                                            property.getKey(),
                                            required.contains(property.getKey()) ? "" : "?",
                                            name(contract.typeOf(property.getValue())))));
            text.append("}\n");
        });
        text.append("\n/** Event payloads by event type. */\nexport interface EventData {\n");
        contract.events().forEach((type, schema) -> text.append("  '%s': %s;\n".formatted(type, schema)));
        return text.append("""
                }

                /** An event whose `type` says what its `data` is. A later release may send types that are not here. */
                export type KnownEvent = {
                  [T in keyof EventData]: Omit<Event, 'type' | 'data'> & {type: T; data: EventData[T]};
                }[keyof EventData];
                """).toString();
    }

    private String table() {
        ObjectNode groups = JsonMapper.shared().createObjectNode();
        contract.operations().forEach(operation -> {
            ObjectNode group = groups.withObject("/" + operation.group());
            ObjectNode entry = group.putObject(operation.id())
                    .put("method", operation.method())
                    .put("path", operation.path());
            operation.arguments().forEach(argument -> entry.withArray("/takes").add(argument.name()));
            if (operation.keyed()) {
                entry.put("keyed", true);
            }
            Operation.Body body = operation.body();
            if (body != null && body.types().size() == 1) {
                entry.put("contentType", body.types().get(0));
            }
            Operation.Answer answer = operation.answer();
            if (answer.type() != null) {
                entry.put("accept", answer.contentType());
                entry.put(
                        "reads",
                        switch (answer.type().kind()) {
                            case TEXT -> "text";
                            case BYTES -> "bytes";
                            default -> "json";
                        });
            }
            if (answer.item() != null) {
                group.set(operation.idOfAll(), entry.deepCopy().put("pages", true));
            }
        });
        String table = JsonMapper.shared().writerWithDefaultPrettyPrinter().writeValueAsString(groups);
        return MADE + "export const operations = " + table + ";\n";
    }

    private String groups() {
        StringBuilder text = new StringBuilder(MADE)
                .append("import type {CallOptions} from './index.js';\nimport type * as m from './model.js';\n");
        List<String> members = new ArrayList<>();
        contract.groups().forEach((group, operations) -> {
            String name = Words.capitalised(group) + "Api";
            String about = contract.about(group);
            members.add(comment(about, "  ") + "  readonly " + group + ": " + name + ";\n");
            text.append("\n")
                    .append(comment(about, ""))
                    .append("export interface ")
                    .append(name)
                    .append(" {\n");
            operations.forEach(operation -> {
                Type answer = operation.answer().type();
                text.append(method(
                        operation, operation.id(), "Promise<" + (answer == null ? "void" : qualified(answer)) + ">"));
                Type item = operation.answer().item();
                if (item != null) {
                    text.append(method(operation, operation.idOfAll(), "AsyncIterable<" + qualified(item) + ">"));
                }
            });
            text.append("}\n");
        });
        return text.append("\n/** All API operations, in groups. */\nexport interface Operations {\n")
                .append(String.join("", members))
                .append("}\n")
                .toString();
    }

    private static String method(Operation operation, String name, String result) {
        String arguments = operation.arguments().stream()
                .map(argument ->
                        argument.name() + (argument.required() ? "" : "?") + ": " + qualified(argument.type()) + ", ")
                .collect(Collectors.joining());
        return comment(operation.summary() + ". " + operation.description(), "  ")
                + "  %s(%soptions?: CallOptions): %s;\n".formatted(name, arguments, result);
    }

    private static String qualified(Type type) {
        return switch (type.kind()) {
            case NAMED -> "m." + type.name();
            case LIST -> qualified(type.each()) + "[]";
            default -> name(type);
        };
    }

    private static String name(Type type) {
        return switch (type.kind()) {
            case TEXT, UUID, INSTANT, DATE -> "string";
            case INT, LONG, DOUBLE -> "number";
            case BOOLEAN -> "boolean";
            case BYTES -> "Uint8Array";
            case MAP -> "Record<string, unknown>";
            case LIST -> name(type.each()) + "[]";
            case NAMED -> type.name();
        };
    }

    private static String comment(String text, String indent) {
        return text.isBlank() ? "" : indent + "/** " + Words.comment(text) + " */\n";
    }
}

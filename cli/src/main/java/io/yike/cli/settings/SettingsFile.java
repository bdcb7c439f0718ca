package io.yike.cli.settings;

import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/// Reads `yike.yaml` into flat keys. Values stay text: YAML would turn Norway's `NO` into false.
final class SettingsFile {

    private static final int MAX_DEPTH = 12;

    private SettingsFile() {}

    /// @param line the line number in the file, counted from 1
    record Entry(String value, int line) {}

    static Map<String, Entry> read(Path file) throws IOException {
        try {
            var entries = new LinkedHashMap<String, Entry>();
            Node root = new Yaml().compose(new StringReader(Files.readString(file)));
            if (root != null) {
                flatten("", root, entries, 0);
            }
            return entries;
        } catch (CharacterCodingException e) {
            throw new InvalidSettings(file + " is not UTF-8 text; save it again as UTF-8");
        } catch (MarkedYAMLException e) {
            throw new InvalidSettings("%s, line %d: invalid YAML: %s"
                    .formatted(Settings.FILE, e.getProblemMark().getLine() + 1, e.getProblem()));
        } catch (YAMLException e) {
            throw new InvalidSettings(Settings.FILE + ": invalid YAML: " + e.getMessage());
        }
    }

    private static void flatten(String key, Node node, Map<String, Entry> entries, int depth) {
        if (node instanceof MappingNode mapping && depth < MAX_DEPTH) {
            for (var pair : mapping.getValue()) {
                String name = text(key, pair.getKeyNode());
                flatten(key.isEmpty() ? name : key + "." + name, pair.getValueNode(), entries, depth + 1);
            }
            return;
        }
        String value = node instanceof SequenceNode list
                ? list.getValue().stream().map(item -> text(key, item)).collect(Collectors.joining(","))
                : text(key, node);
        Entry earlier = entries.put(key, new Entry(value.strip(), line(node)));
        if (earlier != null) {
            throw new InvalidSettings("%s, line %d: %s is already set in line %d"
                    .formatted(Settings.FILE, line(node), key, earlier.line()));
        }
    }

    private static String text(String key, Node node) {
        if (node instanceof ScalarNode scalar) {
            return scalar.getValue();
        }
        throw new InvalidSettings("%s, line %d: %s must be a plain value".formatted(Settings.FILE, line(node), key));
    }

    private static int line(Node node) {
        return node.getStartMark().getLine() + 1;
    }
}

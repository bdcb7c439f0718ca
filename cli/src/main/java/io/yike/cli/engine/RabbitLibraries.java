package io.yike.cli.engine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Selects the RabbitMQ libraries that the server needs. Each is a folder beside the plugins.
///
/// Erlang searches these folders in turn for each of about 800 modules. The server needs 20 of the 70 folders, and
/// starts in half the time with only those.
final class RabbitLibraries {

    private static final String SERVER = "rabbit";
    private static final Pattern VERSION = Pattern.compile("-[0-9].*");
    private static final Pattern APPLICATIONS = Pattern.compile("\\{\\s*applications\\s*,\\s*\\[([^\\]]*)]");
    private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9_]*");

    private RabbitLibraries() {}

    /// Links the libraries that the server and its enabled plugins need.
    ///
    /// @param plugins the installation's library folder
    /// @param links a folder for the links only; its earlier content is deleted
    /// @return false if the installation has another layout; then no links are created
    static boolean linkNeeded(Path plugins, Path links, List<String> enabled) throws IOException {
        Folders.delete(links);
        var libraries = libraries(plugins);
        if (!libraries.containsKey(SERVER)) {
            return false;
        }
        Files.createDirectories(links);
        var needed = new ArrayDeque<>(List.of(SERVER));
        needed.addAll(enabled);
        while (!needed.isEmpty()) {
            var name = needed.remove();
            var library = libraries.remove(name);
            // A missing library is part of Erlang itself, or is already linked.
            if (library != null) {
                Files.createSymbolicLink(links.resolve(fileName(library)), library);
                needed.addAll(applications(description(library, name)));
            }
        }
        return true;
    }

    /// The library folders by library name, which is the folder's name without the version.
    private static Map<String, Path> libraries(Path plugins) throws IOException {
        var found = new HashMap<String, Path>();
        if (Files.isDirectory(plugins)) {
            try (var folders = Files.newDirectoryStream(plugins)) {
                for (var folder : folders) {
                    var name = VERSION.matcher(fileName(folder)).replaceFirst("");
                    if (Files.exists(description(folder, name))) {
                        found.put(name, folder);
                    }
                }
            }
        }
        return found;
    }

    private static Path description(Path library, String name) {
        return library.resolve("ebin").resolve(name + ".app");
    }

    /// The Erlang applications on which this library depends.
    private static List<String> applications(Path description) throws IOException {
        return APPLICATIONS
                .matcher(Files.readString(description))
                .results()
                .findFirst()
                .map(list ->
                        NAME.matcher(String.valueOf(list.group(1))).results().map(MatchResult::group))
                .orElseGet(Stream::of)
                .toList();
    }

    private static String fileName(Path path) {
        return String.valueOf(path.getFileName());
    }
}

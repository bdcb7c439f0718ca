package io.yike.gateway.docs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds the screens of the apps that have a Help link, and names them as `shared/help.js` does.
final class Screens {

    private static final Path PAGES = Path.of("../pages/www");
    private static final Path VISITED = Path.of("../checks/platform-tests/src/test/resources/every-page.txt");

    /// The first guide of each app's reader, which stands for that reader's group in the manual's contents.
    private static final Map<String, String> GUIDES = Map.of(
            "resident", "resident.md",
            "store", "store.md",
            "keeper", "keeper.md",
            "courier", "courier.md",
            "crew", "crew.md",
            "fleet", "fleet.md",
            "city", "city/console.md",
            "developer", "integrate/api.md");

    private static final Pattern VISIT = Pattern.compile("(?m)^(/[a-z/]+/)(?:.*(?:#/|\\?view=)([a-z-]*))?");
    private static final Pattern LINK = Pattern.compile("['\"`]#/([a-z-]+)");
    private static final Pattern SIDEBAR = Pattern.compile("section\\(\\s*'\\w+',\\s*'\\w+',([^)]*)\\)");
    private static final Pattern KEY = Pattern.compile("[a-z.]+");

    private Screens() {}

    static String firstGuideOf(String screen) {
        return Objects.requireNonNull(GUIDES.get(appOf(screen)), screen);
    }

    /// Returns the apps' pages, the views that they link to or that `EveryPageIT` visits, and the console's sidebar.
    static Set<String> all() throws IOException {
        Set<String> screens = new TreeSet<>();
        try (Stream<Path> files = Files.walk(PAGES)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String path = "/" + PAGES.relativize(file);
                if (path.endsWith("/index.html")) {
                    screens.add(path.replace("index.html", ""));
                } else if (path.endsWith(".js")) {
                    String page = pageOf(file);
                    LINK.matcher(Files.readString(file)).results().forEach(link -> screens.add(page + link.group(1)));
                }
            }
        }
        VISIT.matcher(Files.readString(VISITED))
                .results()
                .forEach(visit -> screens.add(visit.group(1) + Objects.requireNonNullElse(visit.group(2), "")));
        SIDEBAR.matcher(Files.readString(PAGES.resolve("city/frame/pages.js")))
                .results()
                .map(section -> Objects.requireNonNull(section.group(1)))
                .flatMap(keys -> KEY.matcher(keys).results())
                .forEach(key -> screens.add("/city/" + key.group()));
        // The modules that the resident's pages share link to the views of several pages.
        screens.removeIf(screen -> !GUIDES.containsKey(appOf(screen)) || screen.matches("/resident/[a-z-]+"));
        return screens;
    }

    /// The URL path of the nearest folder above the file that has a page.
    private static String pageOf(Path file) {
        Path folder = Objects.requireNonNull(file.getParent());
        return Files.exists(folder.resolve("index.html")) ? "/" + PAGES.relativize(folder) + "/" : pageOf(folder);
    }

    private static String appOf(String screen) {
        return screen.split("/", 3)[1];
    }
}

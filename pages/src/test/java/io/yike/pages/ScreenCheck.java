package io.yike.pages;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/// Builds the script that checks the layout of every screen in a browser window. The script writes each fault to the
/// console as an error, which makes it one of [Browsers#complaints].
///
/// It compares no stored screenshots. They would need a review after every change of a text, and differ with the data,
/// the time and the machine's fonts.
final class ScreenCheck {

    /// This class also runs in `checks/platform-tests`, one folder further down.
    private static final Path CHECKOUT = Path.of(Files.isDirectory(Path.of("../pages")) ? ".." : "../..");

    static final Path PAGES = CHECKOUT.resolve("pages/www");

    private static final String FONTS = "/META-INF/resources/webjars/roboto-fontface/0.10.0/fonts/roboto/";
    private static final List<String> PARTS = List.of("screen-faults.js", "screen-copy.js", "screen-watch.js");

    /// The folders of the scripts that may select elements by a class that has no style.
    private static final List<Path> SCRIPTS = List.of(
            PAGES, CHECKOUT.resolve("demo/src/main/resources"), CHECKOUT.resolve("gateway/src/main/resources/docs"));

    private static final List<Path> TESTS =
            List.of(CHECKOUT.resolve("pages/src/test"), CHECKOUT.resolve("checks/platform-tests/src/test"));

    private static final Pattern LOCATOR = Pattern.compile("locator\\(\\s*(\")(.+?)\"");
    private static final Pattern RULE = Pattern.compile("(?m)^( *)(.+)[{,]$");
    private static final Pattern SELECTOR =
            Pattern.compile("(?:querySelector|querySelectorAll|closest|matches)\\(\\s*(['\"`])(.+?)\\1");
    private static final Pattern CLASS = Pattern.compile("\\.([a-z][\\w-]*)");

    private ScreenCheck() {}

    /// @param grace how long a fault must last on a screen that the user does not act on
    static String script(Duration grace, boolean savesScreens) {
        String options = JsonMapper.shared()
                .writeValueAsString(Map.of(
                        "selectedClasses", selectedClasses(),
                        "graceMillis", grace.toMillis(),
                        "savesScreens", savesScreens));
        StringBuilder script = new StringBuilder("if (document.contentType === 'text/html') (() => {\n");
        script.append(addFont("Regular", 400)).append(addFont("Bold", 700));
        PARTS.forEach(part -> script.append(new String(resource(part), StandardCharsets.UTF_8)));
        return script.append("watchScreens(%s);\n})();".formatted(options)).toString();
    }

    /// Whether a text fits depends on the font, so every machine uses Android's.
    private static String addFont(String style, int weight) {
        return """
                document.fonts.add(new FontFace('Roboto', Uint8Array.from(atob('%s'), each => each.charCodeAt(0)),
                  { weight: '%d' }));
                """.formatted(Base64.getEncoder().encodeToString(font(style)), weight);
    }

    /// @param style `Regular` or `Bold`
    static byte[] font(String style) {
        return resource(FONTS + "Roboto-" + style + ".woff2");
    }

    /// Returns the classes that need no style. One that a test selects counts only if no stylesheet has a rule for it,
    /// so that a stylesheet which a page fails to load is still found.
    private static Set<String> selectedClasses() {
        Set<String> classes = classesIn(TESTS, ".java", LOCATOR);
        classes.removeAll(classesIn(SCRIPTS, ".css", RULE));
        classes.addAll(classesIn(SCRIPTS, ".js", SELECTOR));
        return classes;
    }

    /// @param selectors finds a selector as its second group
    private static Set<String> classesIn(List<Path> folders, String extension, Pattern selectors) {
        Set<String> classes = new TreeSet<>();
        for (Path folder : folders) {
            try (Stream<Path> files = Files.walk(folder)) {
                for (Path file : files.filter(each -> each.toString().endsWith(extension))
                        .toList()) {
                    selectors
                            .matcher(Files.readString(file))
                            .results()
                            .flatMap(
                                    selector -> CLASS.matcher(selector.group(2)).results())
                            .forEach(name -> classes.add(name.group(1)));
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return classes;
    }

    static byte[] resource(String name) {
        try (InputStream content = Objects.requireNonNull(ScreenCheck.class.getResourceAsStream(name), name)) {
            return content.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

package io.yike.platformtests.pages;

import com.microsoft.playwright.Page;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The views of the web apps, from `every-page.txt` and the console's own list of pages.
final class PageList {

    private static final Path FILE = Path.of("src", "test", "resources", "every-page.txt");
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\S+) (\\w+)}");
    private static final String CONSOLE_PAGES = """
            async () => {
              const { SECTIONS, pageLink } = await (
                globalThis.yikeModules?.load('/city/frame/pages.js') ?? import('/0/city/frame/pages.js'));
              return SECTIONS.flatMap(({ tabs }) => tabs.flat()).map(key => `/city/${pageLink(key)}`);
            }""";

    private PageList() {}

    /// Returns the listed views by user.
    static Map<String, List<String>> listed() {
        Map<String, List<String>> viewsByUser = new LinkedHashMap<>();
        List<String> views = new ArrayList<>();
        try {
            for (String line : Files.readAllLines(FILE)) {
                if (line.startsWith("[")) {
                    views = new ArrayList<>();
                    viewsByUser.put(line.substring(1, line.length() - 1), views);
                } else if (!line.isBlank() && !line.startsWith("#")) {
                    views.add(line);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return viewsByUser;
    }

    /// Returns every tab of every section of the sidebar.
    static List<String> ofConsole(Page console) {
        return ((List<?>) Objects.requireNonNull(console.evaluate(CONSOLE_PAGES)))
                .stream().map(String::valueOf).toList();
    }

    /// Replaces the view's placeholders by records that the page's user can read.
    static String resolve(String view, Page page) {
        return PLACEHOLDER.matcher(view).replaceAll(match -> {
            var response = Api.get(page, Objects.requireNonNull(match.group(1)));
            var value = response.at("/items/0/" + match.group(2));
            if (value.isMissingNode()) {
                throw new AssertionError("no record for " + match.group() + " in " + response);
            }
            // A link in a record names the public host, on which the page's user has no session.
            return Matcher.quoteReplacement(value.asString().replaceFirst("^https?://[^/]+", ""));
        });
    }
}

package io.yike.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.StringTokenizer;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/// Every link, anchor, path and type that a Markdown file names exists, and the manual stays short.
class DocumentsTest {

    private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
    private static final Set<String> NOT_SOURCES = Set.of("target", "node_modules", ".git", ".yike");

    private static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^ *```(\\w*)\\n(.*?)^ *```$");
    private static final Pattern LINK = Pattern.compile("(?:\\]\\(|src=\")(?!https?:|mailto:)([^)\"\\s]+)");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.+)$");
    /// A backticked relative path without placeholders.
    private static final Pattern PATH = Pattern.compile("`([a-z.][\\w.-]*(?:/[\\w.-]+)+)/?`");
    /// A backticked type name, alone or followed by a member.
    private static final Pattern TYPE = Pattern.compile("`([A-Z][a-z0-9]+(?:[A-Z][A-Za-z0-9]*)*)[`.]");
    /// A type name in a Java example.
    private static final Pattern JAVA_TYPE = Pattern.compile("\\b([A-Z][a-z]\\w*)\\b");

    private static final Pattern GENERATED = Pattern.compile("(?s)<!-- \\w+ generates everything below this line.*");
    private static final String OVER_BUDGET = "Hand-written words. To make room, remove a whole section";

    private static final Pattern ALERT = Pattern.compile("- alert: (\\w+)");
    private static final Pattern JAVA_TEXT = Pattern.compile("\"[^\"\\n]*\"|//.*");
    /// A type that a source file declares or imports, or a schema from which a type is generated.
    private static final Pattern DECLARATION = Pattern.compile(
            "(?m)\\b(?:class|record|interface|enum) ([A-Z]\\w*)|^import [\\w.]+\\.([A-Z]\\w*);|^    ([A-Z]\\w*):");

    /// HTTP headers, media types, example programs, routes and files of a running city, which look like types or paths.
    private static final Set<String> NOT_IN_THE_SOURCES = Set.of(
            "Host",
            "Secure",
            "NaN",
            "io/yike/contracts/access.yaml",
            "Dockerfile",
            "FirstQuote",
            "text/event-stream",
            "map/streets.osm.pbf",
            "chaos/history.jsonl",
            "pages/web/web",
            "pages/orders/orders",
            "bin/yike");

    private static final List<Path> documents = new ArrayList<>();
    private static final List<Path> paths = new ArrayList<>();
    private static final Set<String> types = new HashSet<>(Set.of("String", "System"));

    @BeforeAll
    static void readTheSources() throws IOException {
        Files.walkFileTree(ROOT, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                paths.add(folder);
                return NOT_SOURCES.contains(String.valueOf(folder.getFileName()))
                        ? FileVisitResult.SKIP_SUBTREE
                        : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                paths.add(file);
                String name = file.toString();
                if (name.endsWith(".md")) {
                    documents.add(ROOT.relativize(file));
                } else if (name.endsWith(".java")
                        || file.startsWith(ROOT.resolve("sdk/typescript/src"))
                        || file.startsWith(ROOT.resolve("contracts/openapi"))) {
                    types.addAll(find(DECLARATION, Files.readString(file)));
                }
                return FileVisitResult.CONTINUE;
            }
        });
        types.addAll(find(JAVA_TYPE, Files.readString(ROOT.resolve("sdk/names.txt"))));
        types.addAll(find(ALERT, Files.readString(ROOT.resolve("deploy/prometheus/alerts.yaml"))));
    }

    static List<Path> documents() {
        return documents;
    }

    @ParameterizedTest
    @MethodSource("documents")
    void namesOnlyWhatExists(Path document) throws IOException {
        Path file = ROOT.resolve(document);

        assertThat(missing(file, Files.readString(file))).as("in %s", document).isEmpty();
    }

    /// The budgets of the English manual add up to 100,000 words.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            docs/*.md           | 27800
            docs/city/*.md      | 19900
            docs/integrate/*.md | 13780
            docs/operate/*.md   | 23860
            docs/develop/*.md   |  6020
            docs/decisions/*.md |  8640
            """)
    void aFolderOfTheManualStaysWithinItsBudget(String glob, int budget) throws IOException {
        PathMatcher folder = ROOT.getFileSystem().getPathMatcher("glob:" + glob);

        assertThat(handWrittenWords(folder)).as(OVER_BUDGET).isBetween(1, budget);
    }

    @Test
    void theReadmesOfTheModulesStayWithinTheirBudget() throws IOException {
        PathMatcher readmes = path -> path.endsWith("README.md") && path.getNameCount() > 1 && !path.startsWith("docs");

        assertThat(handWrittenWords(readmes)).as(OVER_BUDGET).isBetween(1, 21_400);
    }

    @Test
    void reportsEachKindOfMistake() throws IOException {
        String text = """
                [a](gone.md), [b](CONTRIBUTING.md#gone), [c](CONTRIBUTING.md#build), `docs/gone.md`, `docs/cli.md`,
                `GoneType`, `Vanished.call()`, `Outbox`
                ```java
                Outbox outbox = new GoneOutbox("Some Text");
                ```
                """;

        assertThat(missing(ROOT.resolve("README.md"), text))
                .containsExactly(
                        "gone.md", "CONTRIBUTING.md#gone", "docs/gone.md", "GoneType", "Vanished", "GoneOutbox");
    }

    private static int handWrittenWords(PathMatcher files) throws IOException {
        int words = 0;
        for (Path document : documents) {
            if (files.matches(document)) {
                String text = Files.readString(ROOT.resolve(document));
                words += new StringTokenizer(GENERATED.matcher(text).replaceFirst("")).countTokens();
            }
        }
        return words;
    }

    private static List<String> missing(Path file, String text) throws IOException {
        String prose = withoutCode(text);
        List<String> missing = new ArrayList<>();
        for (String link : find(LINK, prose)) {
            if (!linkWorks(file, link)) {
                missing.add(link);
            }
        }
        find(PATH, prose).stream().filter(path -> !pathExists(path)).forEach(missing::add);

        List<String> named = new ArrayList<>(find(TYPE, prose));
        CODE_BLOCK.matcher(text).results().forEach(block -> {
            if ("java".equals(block.group(1))) {
                String code = Objects.requireNonNull(block.group(2));
                named.addAll(find(JAVA_TYPE, JAVA_TEXT.matcher(code).replaceAll("")));
            }
        });
        named.stream().filter(type -> !types.contains(type)).forEach(missing::add);

        missing.removeAll(NOT_IN_THE_SOURCES);
        return missing;
    }

    private static boolean linkWorks(Path file, String link) throws IOException {
        String[] parts = link.split("#", 2);
        Path target = parts[0].isEmpty() ? file : file.resolveSibling(parts[0]);
        if (!Files.exists(target)) {
            return false;
        }
        return parts.length == 1
                || find(HEADING, withoutCode(Files.readString(target))).stream()
                        .map(DocumentsTest::anchor)
                        .anyMatch(parts[1]::equals);
    }

    /// The anchor that GitHub gives a heading.
    private static String anchor(String heading) {
        return heading.toLowerCase(Locale.ROOT)
                .replaceAll("[^\\p{L}\\p{N} _-]", "")
                .replace(' ', '-');
    }

    /// A path may be relative to any folder. Build output is not checked, because it may not exist yet.
    private static boolean pathExists(String path) {
        return ("/" + path).contains("/target/")
                || paths.stream().anyMatch(each -> each.endsWith(Path.of(path).normalize()));
    }

    private static String withoutCode(String text) {
        return CODE_BLOCK.matcher(text).replaceAll("");
    }

    /// The group that matched, for each match.
    private static List<String> find(Pattern pattern, String text) {
        List<String> found = new ArrayList<>();
        pattern.matcher(text).results().forEach(match -> {
            for (int group = 1; group <= match.groupCount(); group++) {
                String value = match.group(group);
                if (value != null) {
                    found.add(value);
                }
            }
        });
        return found;
    }
}

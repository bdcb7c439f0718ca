package io.yike.pages;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Rules for how the pages' modules load each other and their texts.
class ModulesTest {

    private static final Path PAGES = Path.of("www");
    private static final Pattern STATIC_IMPORT = Pattern.compile("(?m)^(?:import|export) [^;]*? from '(\\.[^']+)';");
    private static final Pattern LATE_IMPORT = Pattern.compile(
            "((?:lazyView|lazyPage|queueImport)\\(\\s*\\(\\) =>\\s+)?\\bimport\\(['`](\\.[^'`]+)['`]\\)");
    /// Unlike `ServedScript`, this keeps the indentation, which tells top-level statements from others.
    private static final Pattern JSDOC_OR_COMMENT = Pattern.compile("(?m)^ *//.*|/\\*\\*(?s:.*?)\\*/");
    private static final Pattern TOP_LEVEL_AWAIT = Pattern.compile("(?m)^(?:export )?const \\w+ =\\s+[^=\n]*\\bawait ");

    /// Safari before 27 fails when two imports meet at a module whose top-level `await` is pending.
    @Test
    void queuesLateImportsThatLoadMoreTexts() throws IOException {
        List<String> unqueued = new ArrayList<>();
        for (Path module : modules()) {
            String text = code(module);
            if (text.contains("queueImport(")) {
                // Loaders in a list or a table, which the module passes to the queue one by one.
                text = text.replaceAll("\\(\\) => import\\('[^']+'\\)(?=,|]| })", "");
            }
            for (MatchResult late : LATE_IMPORT.matcher(text).results().toList()) {
                if (late.group(1) != null || late.group(2).matches(".*/(zh|en)\\.js")) {
                    continue;
                }
                Set<Path> added = withImports(module.resolveSibling(late.group(2)), new HashSet<>());
                added.removeAll(withImports(module, new HashSet<>()));
                for (Path each : added) {
                    if (TOP_LEVEL_AWAIT.matcher(code(each)).find()) {
                        unqueued.add(module + " imports " + each + " without lazyView() or queueImport()");
                    }
                }
            }
        }

        assertThat(unqueued).isEmpty();
    }

    @Test
    void translatesOnlyKnownKeysAndAllOfThemIfItClaimsTo() throws IOException {
        List<Path> languages = modules().stream()
                .filter(file -> Stream.of(Locale.getISOLanguages()).anyMatch(code -> file.endsWith(code + ".js")))
                .toList();

        assertThat(languages).hasSizeGreaterThan(2).allSatisfy(file -> {
            Set<String> english = keys(file.resolveSibling("en.js"));
            assertThat(keys(file)).as(file.toString()).isSubsetOf(english);
            if (code(file).contains("export const isComplete")) {
                assertThat(keys(file)).as(file.toString()).isEqualTo(english);
            }
        });
    }

    /// `await` takes an object with such a function for a promise, and the page would stay blank without an error.
    @Test
    void hasNoTextFunctionNamedThen() throws IOException {
        for (Path module : modules()) {
            if (module.endsWith("en.js")) {
                assertThat(code(module)).as(module.toString()).doesNotContainPattern("\\bthen:\\s++[^'\"]");
            }
        }
    }

    private static Set<String> keys(Path file) throws IOException {
        return TextKeys.of(Files.readString(file));
    }

    private static Set<Path> withImports(Path module, Set<Path> found) throws IOException {
        if (Files.exists(module) && found.add(module.normalize())) {
            for (MatchResult name :
                    STATIC_IMPORT.matcher(code(module)).results().toList()) {
                withImports(module.resolveSibling(name.group(1)).normalize(), found);
            }
        }
        return found;
    }

    private static String code(Path module) throws IOException {
        return JSDOC_OR_COMMENT.matcher(Files.readString(module)).replaceAll("");
    }

    private static List<Path> modules() throws IOException {
        try (Stream<Path> files = Files.walk(PAGES)) {
            return files.filter(file -> file.toString().endsWith(".js")).toList();
        }
    }
}

package io.yike.pagefiles;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.yike.facts.LanguageFiles;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Bundles the real web apps. Their browser tests run the result.
class BundlesTest {

    private static final PageFiles.BuiltIn BUILT_IN = PageFiles.pack(Path.of("../../pages/www"));
    private static final PageFiles FILES = withTexts(Map.of());

    /// Half a second at 1.6 Mbit/s.
    private static final int MAX_BYTES = 100_000;

    private static final Pattern FILE_IN_HEAD = Pattern.compile(" (?:src|href)=\"(/[^\"]+\\.(?:js|css))\"");
    private static final Pattern DEFINITION = Pattern.compile("yikeModules\\.define\\('([^']+)'");

    private static PageFiles withTexts(Map<String, Map<String, String>> uploaded) {
        return new PageFiles(BUILT_IN, new OwnTexts(LanguageFiles.read(""), uploaded, "PT"));
    }

    private static List<String> pages() {
        return BUILT_IN.pageFolders().stream().map(folder -> folder + "/").toList();
    }

    /// A browser opens six connections, and the two sprites need one each.
    @ParameterizedTest
    @MethodSource("pages")
    void aPageGetsAllItsCodeInOneStep(String page) {
        String html = text(FILES, page).replace(Bundles.LANGUAGE, "pt");
        List<String> files = firstGroups(FILE_IN_HEAD, html);
        String bundle = text(FILES, "/0/bundled" + page + "bundle-pt.js");
        List<String> modules = firstGroups(DEFINITION, bundle);

        assertThat(html).contains("page-frame").doesNotContain("type=\"module\"", "name=\"bundle\"");
        assertThat(text(FILES, "/0/bundled" + page + "bundle.css")).contains(".page-frame");
        assertThat(files).hasSizeBetween(3, 4);
        assertThat(files.stream()
                        .mapToInt(file -> FILES.find(file).orElseThrow().file().content(true).length)
                        .sum())
                .isLessThan(MAX_BYTES);
        assertThat(modules).contains("/shared/texts/pt.js").doesNotContain("/shared/problems/pt.js");
        for (String path : modules) {
            WrappedModule module = new WrappedModule(path, BundlesTest::source);
            assertThat(modules).as(path).containsAll(module.dependencies());
            module.stylesheets().forEach(sheet -> assertThat(bundle).contains("'" + sheet + "'"));
        }
    }

    /// A browser checks this for plain modules. A wrapped module would get `undefined`.
    @Test
    void everyModuleCanBeWrappedAndExportsWhatOthersImport() {
        Map<String, WrappedModule> modules = new HashMap<>();
        BUILT_IN.contentByPath().keySet().stream()
                .filter(path -> path.endsWith(".js"))
                .forEach(path -> modules.put(path, new WrappedModule(path, BundlesTest::source)));

        assertThat(modules).hasSizeGreaterThan(1000).allSatisfy((path, module) -> {
            // `await` would take a module with such an export for a promise.
            assertThat(module.exportedNames()).doesNotContain("then");
            module.importedNames()
                    .forEach((other, names) -> assertThat(Objects.requireNonNull(modules.get(other), other)
                                    .exportedNames())
                            .as(path + " imports from " + other)
                            .containsAll(names));
        });
    }

    @Test
    void keepsTheLineNumbersAndReadsAVariableAtEachUse() {
        Map<String, String> sources = Map.of("/a/b.js", """
                /// A comment.
                import {
                  one as first,
                  count,
                } from '../c.js';
                export const later = () => import('./d.js').then(() => import.meta.url + first + count);
                """, "/c.js", """
                export const one = 1;
                export let count = 0;
                """);

        List<String> lines = new WrappedModule("/a/b.js", path -> sources.getOrDefault(path, ""))
                .script()
                .lines()
                .toList();

        assertThat(lines.getFirst())
                .contains("$import('../c.js')", "{one:first}", "with({get count(){return $imports[0].count}})");
        assertThat(lines.get(5)).isEqualTo("const later = () => $import('./d.js').then(() => $url + first + count);");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "import * as all from './b.js';",
                "export * from './b.js';",
                "export const { a } = {};",
                "export { count } from './b.js';"
            })
    void refusesAStatementThatItCannotWrap(String statement) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new WrappedModule(
                        "/a.js", path -> path.equals("/a.js") ? statement : "\nexport let count = 0;"))
                .withMessageStartingWith("/a.js cannot be bundled");
    }

    @Test
    void takesNoPartOfAnOperatorsTextForCode() {
        PageFiles files = withTexts(Map.of("es", Map.of("web.join", "import(x) import.meta.url\nexport * y")));

        assertThat(text(files, "/0/bundled/bundle-es.js"))
                .contains("\\u0069mport(x) \\u0069mport.meta.url\\nexport \\u002a y", "define('/en.js'");
    }

    private static List<String> firstGroups(Pattern pattern, String text) {
        return pattern.matcher(text)
                .results()
                .map(match -> Objects.requireNonNull(match.group(1)))
                .toList();
    }

    private static String text(PageFiles files, String path) {
        return new String(files.find(path).orElseThrow().file().content(false), StandardCharsets.UTF_8);
    }

    private static String source(String path) {
        return new String(Objects.requireNonNull(BUILT_IN.contentByPath().get(path), path), StandardCharsets.UTF_8);
    }
}

package io.yike.pagefiles;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ScriptCommentsTest {

    private static final String SCRIPT = """
            /// A module.
            /**
             * A function.
             */
            function open(/** @type {string} */ path) {
              // A reason.
              return fetch(`//${host}/${path}`, { accept: 'image/*' });
            }
            """;

    @Test
    void removesCommentsAndIndentationButNoLines() {
        assertThat(strip("/shared/a.js", SCRIPT)).isEqualTo("""




                function open(path) {

                return fetch(`//${host}/${path}`, { accept: 'image/*' });
                }
                """);
    }

    @Test
    void removesCommentsAndIndentationFromStyles() {
        assertThat(strip("/shared/a.css", "/* A rule. */\np b {\n  margin: 0 1em;\n}\n"))
                .isEqualTo("\np b {\nmargin: 0 1em;\n}\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/lib/lit/lit-html.js", "/shared/icons.svg"})
    void leavesLibrariesAndOtherFilesUnchanged(String path) {
        assertThat(strip(path, SCRIPT)).isEqualTo(SCRIPT);
    }

    private static String strip(String path, String content) {
        return new String(ScriptComments.strip(path, content.getBytes(UTF_8)), UTF_8);
    }
}

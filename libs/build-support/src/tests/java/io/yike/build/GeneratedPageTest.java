package io.yike.build;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GeneratedPageTest {

    private static final String MARKER = "<!-- GeneratedPageTest generates everything below this line. -->\n";

    @TempDir
    Path folder;

    private final String requestOfThisRun = System.getProperty("yike.write", "false");

    @BeforeEach
    void requestNoWriting() {
        System.setProperty("yike.write", "false");
    }

    @AfterEach
    void restoreTheRequest() {
        System.setProperty("yike.write", requestOfThisRun);
    }

    @Test
    void namesTheFirstOutdatedLineAndLeavesThePageAsItIs() throws IOException {
        GeneratedPage page = page("# Title\n" + MARKER + "a\nb\n");

        assertThatThrownBy(() -> page.assertUpToDate("a\nc\n"))
                .hasMessageContaining("line 4")
                .hasMessageEndingWith("./yike test GeneratedPageTest -Dyike.write=true");
        assertThatThrownBy(() -> page.assertUpToDate("a\n")).hasMessageContaining("line 4");
        page.assertUpToDate("a\nb\n");
    }

    @Test
    void rewritesOnlyWhatIsBelowTheMarker() throws IOException {
        GeneratedPage page = page("# Title\n" + MARKER + "old\n");

        System.setProperty("yike.write", "true");
        page.assertUpToDate("new\n");

        assertThat(page.file()).hasContent("# Title\n" + MARKER + "new\n");
    }

    @Test
    void failsForAPageWithoutTheMarker() throws IOException {
        GeneratedPage page = page("# Title\n");

        assertThatThrownBy(() -> page.assertUpToDate("")).hasMessageContaining(MARKER);
    }

    private GeneratedPage page(String text) throws IOException {
        return new GeneratedPage(Files.writeString(folder.resolve("page.md"), text), GeneratedPageTest.class);
    }
}

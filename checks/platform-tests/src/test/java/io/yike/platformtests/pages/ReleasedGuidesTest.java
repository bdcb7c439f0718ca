package io.yike.platformtests.pages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReleasedGuidesTest {

    private static final String BREAKS = """
            - step: Change only a contract
            - step: Name the bin
              guides:
                - {page: bins.md, replace: '"stream"', with: '"bin"'}
            """;

    @TempDir
    Path folder;

    @Test
    void takesEachListedStep() throws IOException {
        Path page = Files.writeString(folder.resolve("bins.md"), "post \"stream\" to a stream");

        ReleasedGuides.upgrade(folder, BREAKS);

        assertThat(page).hasContent("post \"bin\" to a stream");
    }

    @Test
    void refusesAStepWhoseTextIsNotOnItsPage() throws IOException {
        Files.writeString(folder.resolve("bins.md"), "post to a stream");

        assertThatThrownBy(() -> ReleasedGuides.upgrade(folder, BREAKS))
                .hasMessageContainingAll("Name the bin", "bins.md", "\"stream\"");
    }
}

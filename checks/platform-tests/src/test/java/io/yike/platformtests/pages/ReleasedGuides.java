package io.yike.platformtests.pages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/// The last release's guides and SDK examples, which stand for the programs that follow its manual.
final class ReleasedGuides {

    private ReleasedGuides() {}

    /// Copies them from the Git history, or skips the test if the clone is too shallow.
    static void unpack(Path folder) throws IOException, InterruptedException {
        String commit = Files.readString(Path.of("../../.ci/last-release")).strip();
        if (!succeeds("git -C ../.. cat-file -e \"$1\"", commit)) {
            String reason = "SKIPPED: the guides of release " + commit + " need `git fetch --unshallow`";
            System.err.println(reason);
            abort(reason);
        }
        assertThat(succeeds("""
                        git -C ../.. archive -o "$2/guides.tar" "$1" README.md docs/integrate sdk/java/examples sdk/typescript
                        tar -xf "$2/guides.tar" -C "$2"
                        """, commit, folder.toString()))
                .as("unpacking the guides of release %s", commit)
                .isTrue();
    }

    /// Takes the upgrade steps: each `guides` entry replaces every occurrence of its text on its page.
    ///
    /// @param breaks the text of `contracts/breaks.yaml`
    static void upgrade(Path folder, String breaks) throws IOException {
        for (JsonNode step : YAMLMapper.shared().readTree(breaks)) {
            for (JsonNode edit : step.path("guides")) {
                Path page = folder.resolve(edit.required("page").asString());
                String text = Files.readString(page);
                String old = edit.required("replace").asString();
                if (!text.contains(old)) {
                    throw new AssertionError("The step %s replaces a text that %s lacks: %s"
                            .formatted(step.path("step"), folder.relativize(page), old));
                }
                Files.writeString(page, text.replace(old, edit.required("with").asString()));
            }
        }
    }

    private static boolean succeeds(String script, String... arguments) throws IOException, InterruptedException {
        var shell = new ProcessBuilder("sh", "-ec", script, "sh").redirectError(Redirect.INHERIT);
        shell.command().addAll(List.of(arguments));
        return shell.start().waitFor() == 0;
    }
}

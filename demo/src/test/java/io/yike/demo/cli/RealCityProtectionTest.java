package io.yike.demo.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.cli.commands.Yike;
import io.yike.cli.settings.Settings;
import io.yike.cli.stack.DataFolder;
import io.yike.cli.stack.FolderKind;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The demo's commands must not write to a real city's data folder.
class RealCityProtectionTest {

    @TempDir
    Path folder;

    @Test
    void refusesAFolderThatInitHasWritten() throws IOException {
        assertThat(run("init", "--name", "Porto", "--country", "PT")).isZero();
        String settings = Files.readString(folder.resolve(Settings.FILE));

        assertThat(run("up")).isEqualTo(Yike.FAILED);
        assertThat(run("up", "--no-city")).isEqualTo(Yike.FAILED);
        assertThat(run("city")).isEqualTo(Yike.FAILED);

        assertThat(folder.resolve(Settings.FILE)).hasContent(settings);
        assertThat(folder.toFile().list()).containsExactlyInAnyOrder(Settings.FILE, "secrets.properties");
    }

    @Test
    void refusesAFolderOfAnEarlierReleaseThatMayHoldARealCity() throws IOException {
        var earlier = new DataFolder(folder);
        var postgresql = Files.createDirectories(earlier.of("postgresql"));
        assertThat(FolderKind.of(earlier)).isEqualTo(FolderKind.UNKNOWN);

        assertThat(run("up")).isEqualTo(Yike.FAILED);

        assertThat(FolderKind.of(earlier)).isEqualTo(FolderKind.UNKNOWN);
        assertThat(postgresql).isEmptyDirectory();
    }

    private int run(String... arguments) {
        var output = new PrintWriter(new StringWriter());
        return Yike.commandLine()
                .setOut(output)
                .setErr(output)
                .execute(Stream.concat(Stream.of(arguments), Stream.of("--data", folder.toString()))
                        .toArray(String[]::new));
    }
}

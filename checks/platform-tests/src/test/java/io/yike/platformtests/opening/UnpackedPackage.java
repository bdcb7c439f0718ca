package io.yike.platformtests.opening;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.yike.cli.engine.Folders;
import io.yike.platformtests.opening.InstallGuide.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/// The release package, unpacked outside the checkout, with its `bin/yike` and the city's data folder.
record UnpackedPackage(Path home, Path data, Path outputs) {

    private static final Duration TIMEOUT = Duration.ofMinutes(8);
    private static final String JAVA_HOME = Objects.requireNonNull(System.getProperty("java.home"));

    /// Packs the jars of this build, and unpacks them with the install guide's commands. `./yike package` would
    /// first rebuild what Maven is testing.
    static UnpackedPackage in(Path folder, Path extract, Path outputs) throws Exception {
        Path checkout = Path.of("../..").toAbsolutePath().normalize();
        Path downloads = Files.createDirectories(folder.resolve("downloads"));
        Files.createDirectories(outputs);
        Files.copy(extract, downloads.resolve("porto.osm.pbf"));
        var pack = new ProcessBuilder("sh", "-ec", """
                "$1/bin/java" -cp "$(ls "$YIKE_HOME"/checks/drills/target/drills-*.jar):$YIKE_HOME/checks/drills/target/lib/*" \
                    io.yike.cli.commands.Yike package --out "$2"
                """, "pack", JAVA_HOME, downloads.toString());
        pack.environment().put("YIKE_HOME", checkout.toString());
        Command.start(pack, outputs.resolve("package.txt")).succeeds();
        var release = new UnpackedPackage(folder.resolve("yike"), folder.resolve("city"), outputs);
        release.shell("unpack", downloads, release.script(Step.UNPACK) + "\ncommand -v yike")
                .succeeds();
        Folders.delete(downloads);
        return release;
    }

    String script(Step step) throws IOException {
        return new InstallGuide().script(step, home, data);
    }

    /// Runs a script as the guide's user `yike` would: the data folder is the home, and `yike` is on the path.
    Command asServiceUser(String name, String script) throws IOException {
        return shell(name, data, "export PATH='%s':$PATH\n%s".formatted(home.resolve("bin"), script));
    }

    Command yike(Object... arguments) throws IOException {
        var line = new ArrayList<>(List.of(home.resolve("bin/yike").toString()));
        for (Object argument : arguments) {
            line.add(argument.toString());
        }
        return start(arguments[0].toString(), new ProcessBuilder(line).directory(home.toFile()));
    }

    private Command shell(String name, Path directory, String script) throws IOException {
        var builder = new ProcessBuilder("sh", "-ec", script).directory(directory.toFile());
        builder.environment().put("HOME", data.toString());
        return start(name, builder);
    }

    private Command start(String name, ProcessBuilder builder) throws IOException {
        builder.environment().keySet().removeIf(variable -> variable.startsWith("YIKE_"));
        builder.environment().put("JAVA_HOME", JAVA_HOME);
        return Command.start(builder, Files.createTempFile(outputs, name + "-", ".txt"));
    }

    /// A running command. Closing it sends SIGTERM, as systemd does.
    record Command(Process process, Path file) implements AutoCloseable {

        static Command start(ProcessBuilder builder, Path file) throws IOException {
            Process process = builder.redirectErrorStream(true)
                    .redirectOutput(file.toFile())
                    .start();
            process.getOutputStream().close();
            return new Command(process, file);
        }

        String output() throws IOException {
            return Files.readString(file);
        }

        String succeeds() throws Exception {
            assertThat(exitCode()).as(output()).isZero();
            return output();
        }

        String fails() throws Exception {
            assertThat(exitCode()).as(output()).isEqualTo(1);
            return output();
        }

        /// Waits until `serve` has started, and returns what it printed.
        String ready() throws IOException {
            await().atMost(TIMEOUT).until(() -> !process.isAlive() || output().contains("ready in "));
            assertThat(output()).contains("ready in ");
            return output();
        }

        private int exitCode() throws InterruptedException {
            if (!process.waitFor(TIMEOUT)) {
                close();
            }
            return process.exitValue();
        }

        @Override
        public void close() throws InterruptedException {
            process.destroy();
            process.waitFor(TIMEOUT);
        }
    }
}

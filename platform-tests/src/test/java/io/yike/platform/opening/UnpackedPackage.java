package io.yike.platform.opening;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/// The release package, unpacked outside the checkout, and its `bin/yike`.
record UnpackedPackage(Path home, Path outputs) {

    private static final Duration TIMEOUT = Duration.ofMinutes(8);
    private static final String JAVA_HOME = Objects.requireNonNull(System.getProperty("java.home"));

    /// Packs the jars of this build. `./yike package` would first rebuild what Maven is testing.
    static UnpackedPackage in(Path folder, Path outputs) throws Exception {
        Path checkout = Path.of("..").toAbsolutePath().normalize();
        Path home = Files.createDirectories(folder.resolve("yike"));
        Files.createDirectories(outputs);
        var pack = new ProcessBuilder("sh", "-ec", """
                "$1/bin/java" -cp "$(ls "$PWD"/target/platform-tests-*.jar):$PWD/target/lib/*" \
                    io.yike.local.cli.Yike package --out "$2"
                tar -xzf "$2"/yike-*.tar.gz -C "$3" --strip-components 1
                rm "$2"/yike-*.tar.gz
                """, "pack", JAVA_HOME, folder.toString(), home.toString());
        pack.environment().put("YIKE_HOME", checkout.toString());
        Command.start(pack, outputs.resolve("package.txt")).succeeds();
        return new UnpackedPackage(home, outputs);
    }

    Command yike(Object... arguments) throws IOException {
        var line = new ArrayList<>(List.of(home.resolve("bin/yike").toString()));
        for (Object argument : arguments) {
            line.add(argument.toString());
        }
        var builder = new ProcessBuilder(line).directory(home.toFile());
        builder.environment().keySet().removeIf(name -> name.startsWith("YIKE_"));
        builder.environment().put("JAVA_HOME", JAVA_HOME);
        return Command.start(builder, Files.createTempFile(outputs, arguments[0] + "-", ".txt"));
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

package io.yike.cli.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.cli.process.SystemProperty;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs both launchers. In place of the command line, they start a JVM that prints its properties.
class LaunchersTest {

    private static final String PRINT_PROPERTIES = "#!/bin/sh\nexec '%s/bin/java' -XshowSettings:properties -version\n"
            .formatted(SystemProperty.get("java.home"));

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"LANG=", "LC_ALL=C", "LANG=xx_XX.UTF-8", "LANG=C.UTF-8 LC_TIME=xx_XX.UTF-8"})
    void giveJavaAUtf8Locale(String locale) throws Exception {
        script("jdk/bin/java", PRINT_PROPERTIES);
        Files.writeString(folder.resolve("jdk/release"), "JAVA_VERSION=\"25\"\n");
        script("checkout/.mvn/test", PRINT_PROPERTIES);
        script("checkout/.mvn/machine", Files.readString(Path.of("../.mvn/machine")));
        Path packaged = script(
                "package/bin/yike", Files.readString(Path.of("src/main/resources/io/yike/cli/commands/yike.sh")));
        Path checkout = script("checkout/yike", Files.readString(Path.of("../yike")));

        assertThat(run(locale, packaged, "serve")).contains("sun.jnu.encoding = UTF-8");
        assertThat(run(locale, checkout, "test")).contains("sun.jnu.encoding = UTF-8");
    }

    @ParameterizedTest
    @CsvSource({
        "serve, cli",
        "backup, cli",
        "restore, cli",
        "try-payment, cli",
        "up, demo",
        "up --exit, checks/drills",
        "package, checks/drills"
    })
    void buildTheDemoAndTheDrillsOnlyForTheirOwnCommands(String command, String module) throws Exception {
        script("jdk/bin/java", "#!/bin/sh\necho \"java $*\"\n");
        script("checkout/.mvn/machine", """
                use_utf8_locale() { :; }; require_machine() { :; }; memory_mebibytes() { echo 1; }
                require_jdk() { echo "$JAVA_HOME"; }
                """);
        script("checkout/pom.xml", "    <revision>1</revision>\n");
        script("checkout/mvnw", """
                #!/bin/sh
                while [ "$1" != -pl ]; do shift; done
                for module in $(echo "$2" | tr , ' '); do mkdir -p "$module/target"; done
                """);
        Path launcher = script("checkout/yike", Files.readString(Path.of("../yike")));

        assertThat(run("LANG=", launcher, command))
                .contains(
                        "/%s/target/%s-1.jar:".formatted(module, Path.of(module).getFileName()));
        assertThat(Files.exists(folder.resolve("checkout/checks"))).isEqualTo(module.equals("checks/drills"));
    }

    @Test
    void theSystemdUnitSetsAUtf8Locale() {
        assertThat(Path.of("../deploy/server/yike.service")).content().contains("\nEnvironment=LC_ALL=C.UTF-8\n");
    }

    private Path script(String name, String text) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.resolveSibling(""));
        return Files.setPosixFilePermissions(
                Files.writeString(file, text), PosixFilePermissions.fromString("rwx------"));
    }

    private String run(String locale, Path launcher, String arguments) throws Exception {
        var command = new ArrayList<>(List.of("env", "-i", "JAVA_HOME=" + folder.resolve("jdk")));
        command.addAll(List.of(locale.split(" ", -1)));
        command.add(launcher.toString());
        command.addAll(List.of(arguments.split(" ", -1)));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = process.inputReader().readAllAsString();
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }
}

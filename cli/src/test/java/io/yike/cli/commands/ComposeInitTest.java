package io.yike.cli.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.cli.stack.ComposeProject;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class ComposeInitTest {

    @TempDir
    Path project;

    @BeforeEach
    void init() throws IOException {
        Files.copy(
                Path.of("../deploy/compose.env.example"),
                Files.createDirectory(project.resolve("deploy")).resolve("compose.env.example"));
        var command = new CommandLine(new InitCommand(new ComposeProject(project)))
                .setOut(new PrintWriter(new StringWriter()));

        assertThat(command.execute(
                        "--data", project.resolve("scratch").toString(), "--name", "d'Ouro #1 $5", "--country", "PT"))
                .isZero();
    }

    @Test
    void writesTheCountrysDefaultsToAPrivateFile() throws IOException {
        assertThat(Files.readAllLines(project.resolve(".env")))
                .contains(
                        "YIKE_CITY_NAME=\"d'Ouro #1 $$5\"",
                        "YIKE_CURRENCY=EUR",
                        "YIKE_CLOSE_ON_HOLIDAYS=",
                        "YIKE_ZONE=Europe/Lisbon",
                        "YIKE_ORDER_TERMS_FEE_BASE=250",
                        "YIKE_TRUSTED_PROXIES=172.16.0.0/12,192.168.0.0/16",
                        "YIKE_HTTP_PORT=127.0.0.1:8080");
        assertThat(Files.readString(project.resolve(".env"))).containsPattern("(?m)^YIKE_REDIS_PASSWORD=\\S{20,}$");
        assertThat(Files.getPosixFilePermissions(project.resolve(".env")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void setsEveryVariableThatComposeRequiresAndNoneThatItIgnores() throws IOException {
        String compose = Files.readString(Path.of("../docker-compose.yml"));
        String env = Files.readString(project.resolve(".env"));

        assertThat(names("(?m)^YIKE_\\w+(?==.)", env)).containsAll(names("YIKE_\\w+(?=:(\\?|\n))", compose));
        assertThat(names("YIKE_\\w+(?=:?-|:[?\n])", compose)).containsAll(names("(?m)^YIKE_\\w+", env));
    }

    private static List<String> names(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(MatchResult::group)
                .toList();
    }
}

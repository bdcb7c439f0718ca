package io.yike.platformtests.opening;

import static org.assertj.core.api.Assertions.assertThat;

import com.icegreen.greenmail.util.GreenMail;
import io.yike.cli.engine.Folders;
import io.yike.cli.process.Ports;
import io.yike.pages.Browsers;
import io.yike.platformtests.opening.UnpackedPackage.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/// A [Festival], and then [TwoShops], in an empty real city that sends SMS. Screenshots are left in `target/festival`.
@EnabledIfSystemProperty(named = "yike.long", matches = "true")
class FestivalIT {

    private static final District CITY = District.QINGLU;
    private static final Path OUTPUTS = Path.of("target", "festival").toAbsolutePath();

    /// Runs the jars of this build. `./yike` would first rebuild what Maven is testing.
    private static final String YIKE = """
            exec "$JAVA_HOME/bin/java" -XX:TieredStopAtLevel=1 -Dfile.encoding=UTF-8 -Dstdout.encoding=UTF-8 \
                -cp "$(ls "$YIKE_HOME"/checks/drills/target/drills-*.jar):$YIKE_HOME/checks/drills/target/lib/*" io.yike.cli.commands.Yike "$@"
            """;

    @TempDir
    Path folder;

    @Test
    void aFestivalsBooksAndACartFromTwoShopsAreRightToTheCent() throws Exception {
        int port = Ports.findFree();
        String url = "http://localhost:" + port;
        Folders.delete(OUTPUTS);
        Files.createDirectories(OUTPUTS);
        try (var browsers = new Browsers();
                var sms = new CodeSender()) {
            yike(
                            "init",
                            "--name=Qinglu",
                            "--country=" + CITY.country(),
                            "--streets=" + CITY.extract(folder),
                            "--public-url=" + url,
                            "--port=" + port)
                    .succeeds();
            sms.configure(data());

            var day = new FirstDay(CITY, url, browsers, new GreenMail(), OUTPUTS);
            try (var serve = yike("serve")) {
                String invitation = serve.ready().replaceFirst("(?s).*\\s(\\S+invitation\\S+).*", "$1");
                try {
                    Person operator = day.visit(invitation, 1280).createLogin("Ana", "ana");
                    Person clerk = day.openStore(operator);
                    new Festival(day, sms, OUTPUTS, operator, clerk).run(url);
                    new TwoShops(day, sms, OUTPUTS).run(operator, clerk);
                } finally {
                    day.closeWindows("end-");
                }
            }
            assertThat(browsers.complaints()).isEmpty();
        }
    }

    private Path data() {
        return folder.resolve("city");
    }

    private Command yike(String command, String... options) throws IOException {
        var line = new ArrayList<>(List.of("sh", "-ec", YIKE, "yike", command, "--data=" + data()));
        line.addAll(List.of(options));
        var builder = new ProcessBuilder(line);
        builder.environment().keySet().removeIf(variable -> variable.startsWith("YIKE_"));
        builder.environment()
                .put("YIKE_HOME", Path.of("../..").toAbsolutePath().normalize().toString());
        builder.environment().put("JAVA_HOME", Objects.requireNonNull(System.getProperty("java.home")));
        return Command.start(builder, OUTPUTS.resolve(command + ".txt"));
    }
}

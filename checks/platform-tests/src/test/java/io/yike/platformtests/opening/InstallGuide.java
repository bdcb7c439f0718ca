package io.yike.platformtests.opening;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The shell commands of `docs/operate/install.md`, adapted to run without root in a temporary folder.
final class InstallGuide {

    /// The sections whose commands `OpenCityIT` runs.
    enum Step {
        UNPACK("1. Unpack the package"),
        INIT("2. Create the city"),
        SERVE("4. Start it"),
        INVITE_OPERATOR("Docker Compose");

        private final String heading;

        Step(String heading) {
            this.heading = heading;
        }

        String heading() {
            return heading;
        }
    }

    /// Matches the guide's commands that need a system user or systemd. The guide says that no test runs them.
    private static final Pattern NEEDS_ROOT =
            Pattern.compile("sudo (useradd|-u yike|systemctl|journalctl) .*|sudo cp \\S+ /etc/systemd/system/");

    private static final Pattern BLOCK = Pattern.compile("(?ms)^ *```sh\n(.*?)^ *```");

    private final Map<String, List<String>> commands = new TreeMap<>();

    InstallGuide() throws IOException {
        for (String section :
                Files.readString(Path.of("../../docs/operate/install.md")).split("\n## ", -1)) {
            List<String> lines = BLOCK.matcher(section)
                    .results()
                    .flatMap(block -> Objects.requireNonNull(block.group(1)).lines())
                    .map(String::strip)
                    .toList();
            if (!lines.isEmpty()) {
                commands.put(section.substring(0, section.indexOf('\n')), lines);
            }
        }
    }

    /// The lines of the `sh` blocks, by the heading of their section.
    Map<String, List<String>> commands() {
        return commands;
    }

    /// @param home replaces `/opt/yike`
    /// @param data replaces `/var/lib/yike`
    String script(Step step, Path home, Path data) {
        String script = commands.getOrDefault(step.heading(), List.of()).stream()
                .filter(line -> !NEEDS_ROOT.matcher(line).matches())
                .collect(Collectors.joining("\n"))
                .replace("sudo ", "")
                .replace(" -o yike ", " ");
        assertThat(script).as("commands under '%s'", step.heading()).isNotBlank();
        assertThat(script.replace("/opt/yike", "HOME").replace("/var/lib/yike", "DATA"))
                .as("a command must not reach outside the test's folder")
                .doesNotContainPattern("[\\s=>]/[a-z]");
        return script.replace("/opt/yike", "'" + home + "'").replace("/var/lib/yike", "'" + data + "'");
    }
}

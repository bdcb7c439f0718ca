package io.yike.cli.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class JvmOptionsTest {

    private static final Pattern OPTION = Pattern.compile(
            "-XX:[-+\\w=]+|-Xm[sn]\\w+|-Xss\\w+|-Xmx|-D[\\w.]+=[-\\w]+|--(enable-native|sun-misc)[-\\w=]+|MALLOC_\\w+");

    @Test
    @EnabledOnOs(OS.LINUX)
    void theDecisionGivesAReasonForExactlyTheOptionsOfServe() throws IOException {
        String table = Files.readAllLines(Path.of("../docs/decisions/0064-the-heap-follows-the-load.md")).stream()
                .filter(line -> line.startsWith("| `"))
                .map(row -> row.substring(0, row.indexOf('|', 1)))
                .collect(Collectors.joining(" "));
        String launcher = Files.readString(Path.of("src/main/resources/io/yike/cli/commands/yike.sh"));
        String services = String.join(" ", JavaProgram.onClassPath("", "Main", JvmOptions.server(768), List.of()));

        assertThat(optionsIn(table)).isEqualTo(optionsIn(services + " " + launcher));
    }

    @Test
    void aServersJvmUsesG1AndTheGivenLimit() throws IOException {
        var command = JavaProgram.onOwnClassPath(Reporting.class.getName(), JvmOptions.server(100), List.of());
        Process jvm = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();

        assertThat(jvm.inputReader().readAllLines()).containsExactly("100", "G1 Young Generation");
    }

    /// Prints the heap's limit in MiB, and the name of the collector.
    static final class Reporting {

        public static void main(String[] arguments) {
            System.out.println(Runtime.getRuntime().maxMemory() >> 20);
            System.out.println(
                    ManagementFactory.getGarbageCollectorMXBeans().getFirst().getName());
        }
    }

    private static Set<String> optionsIn(String text) {
        return OPTION.matcher(text).results().map(MatchResult::group).collect(Collectors.toSet());
    }
}

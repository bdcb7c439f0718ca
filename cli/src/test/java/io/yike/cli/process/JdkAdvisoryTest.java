package io.yike.cli.process;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JdkAdvisoryTest {

    @ParameterizedTest
    @ValueSource(strings = {"25", "25+36-3489", "25.0.3+9-LTS", "25.0.5", "25.0.5+12-Debian-1deb13u1"})
    void namesTheVersionToInstall(String version) {
        assertThat(JdkAdvisory.warning(Runtime.Version.parse(version)))
                .hasValueSatisfying(warning -> assertThat(warning).contains(version, "install JDK 25.0.5.1"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"25.0.5.1", "25.0.5.1+1-LTS", "25.0.6+7", "25.0.10", "27.0.1"})
    void acceptsALaterJdk(String version) {
        assertThat(JdkAdvisory.warning(Runtime.Version.parse(version))).isEmpty();
    }

    @Test
    void aStartedJvmDoesNotUseTheVulnerableCode() throws IOException {
        var command = JavaProgram.onOwnClassPath(Reporting.class.getName(), JvmOptions.server(100), List.of());
        Process jvm = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();

        assertThat(jvm.inputReader().readAllLines()).containsExactly("false VM_CREATION");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "../yike",
                "src/main/resources/io/yike/cli/commands/yike.sh",
                "../deploy/Dockerfile",
                "../deploy/compose",
                "../docker-compose.yml"
            })
    void eachLauncherPassesTheOption(String file) throws IOException {
        var commands = Files.readString(Path.of(file))
                .replace("\\\n", " ")
                .lines()
                .filter(line -> line.matches("(?i).*(exec \\S+/bin/java|entrypoint\\W+java).*"));

        assertThat(commands).isNotEmpty().allSatisfy(line -> assertThat(line).contains(JdkAdvisory.MITIGATION));
    }

    /// Prints the option's value and origin. Some processors have no such code, so the value alone proves nothing.
    static final class Reporting {

        public static void main(String[] arguments) {
            var option = Objects.requireNonNull(ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class))
                    .getVMOption("UseBASE64Intrinsics");
            System.out.println(option.getValue() + " " + option.getOrigin());
        }
    }
}

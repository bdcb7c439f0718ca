package io.yike.cli.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.cli.stack.Service;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// `yike serve` and Compose have the defaults of a service that is started by hand.
class SameDefaultsTest {

    private static final String PLACEHOLDER = "\\$\\{(YIKE_\\w+):-?([^$?{}]*)}";

    /// The city's facts, and what follows from where and how its parts run.
    private static final Set<String> OF_THE_INSTALLATION = Set.of(
            "YIKE_LANGUAGES",
            "YIKE_PUBLIC_URL",
            "YIKE_PORT",
            "YIKE_TRUSTED_PROXIES",
            "YIKE_AMQP_USER",
            "YIKE_LOG_FORMAT",
            "YIKE_PAYMENT_PROVIDER",
            "YIKE_LOCK_PROVIDER");

    /// The services' files leave it empty, and their code has the default.
    private static final String DEFAULT_IN_CODE = "YIKE_SMTP_SECURITY";

    @Test
    void serveHasTheDefaultsOfTheServices() throws IOException {
        assertBuiltIn(Arrays.stream(Setting.values())
                .filter(setting -> !setting.fallback().isEmpty())
                .map(setting -> Map.entry(setting.variable(), setting.fallback())));
    }

    @Test
    void composeHasTheDefaultsOfTheServices() throws IOException {
        assertBuiltIn(values(PLACEHOLDER, "docker-compose.yml").stream()
                .filter(each -> !each.getValue().isEmpty()));
        assertBuiltIn(values("(?m)^(YIKE_\\w+)=(.+)$", "deploy/compose.env.example").stream());
    }

    private static void assertBuiltIn(Stream<Map.Entry<String, String>> defaults) throws IOException {
        List<Map.Entry<String, String>> compared = defaults.filter(each -> !OF_THE_INSTALLATION.contains(each.getKey()))
                .filter(each -> !each.getKey().equals(DEFAULT_IN_CODE))
                .toList();
        for (var service : Service.values()) {
            var builtIn = Stream.concat(
                            values(PLACEHOLDER, service.id + "/src/main/resources/application.yaml").stream(),
                            values(PLACEHOLDER, "libs/service-kit/src/main/resources/yike-kit.yaml").stream())
                    .toList();
            assertThat(compared)
                    .as(service.id)
                    .filteredOn(each ->
                            builtIn.stream().anyMatch(own -> own.getKey().equals(each.getKey())))
                    .isNotEmpty()
                    .isSubsetOf(builtIn);
        }
    }

    private static List<Map.Entry<String, String>> values(String pattern, String file) throws IOException {
        return Pattern.compile(pattern)
                .matcher(Files.readString(Path.of("..", file)))
                .results()
                .map(match -> Map.entry(String.valueOf(match.group(1)), String.valueOf(match.group(2))))
                .toList();
    }
}

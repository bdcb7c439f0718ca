package io.yike.cli.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.cli.commands.LogLines.Line;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LogLinesTest {

    private final LogLines redis = new LogLines("redis");

    @Test
    void readsTheLocalTimeOfRedis() {
        var line = redis.read("4937:M 09 Sep 2026 18:51:23.355 * Ready to accept connections");

        assertThat(line.time())
                .isEqualTo(LocalDateTime.parse("2026-09-09T18:51:23.355")
                        .atZone(ZoneId.systemDefault())
                        .toInstant());
    }

    @Test
    void findsTheWarningsOfRedisButNotItsNormalStart() {
        var failure = "4937:M 09 Sep 2026 18:52:00.000 # Error writing to the AOF file: No space left on device";

        assertThat(Stream.of(
                                "4937:M 09 Sep 2026 18:51:23.355 # Server initialized",
                                failure,
                                "4937:M 09 Sep 2026 18:53:00.000 * Calling fsync() on the AOF file.")
                        .map(redis::read)
                        .filter(Line::isWarning)
                        .map(Line::text))
                .containsExactly(failure);
    }
}

package io.yike.platformtests.requests;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.drills.fuzz.FuzzRun;
import io.yike.drills.fuzz.RoleTokens;
import io.yike.platformtests.pages.RunningDemo;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Runs the fuzzer of `./yike fuzz` on the journeys' platform. It changes that city's data, so its package comes last.
@ExtendWith(RunningDemo.Resolver.class)
class InvalidRequestsIT {

    @Test
    void getsOnlyTheResponsesOfTheContracts(RunningDemo demo) throws IOException {
        var addresses = demo.addresses();
        var options = new FuzzRun.Options(1, 1_400, Duration.ofMinutes(2));

        var report = new FuzzRun(addresses.gateway(), options, RoleTokens.create(addresses), Clock.systemUTC()).run();

        assertThat(report.passed()).as(String.join("\n", report.summary())).isTrue();
    }
}

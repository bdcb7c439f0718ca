package io.yike.drills.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.cli.process.Health;
import io.yike.cli.process.Launch;
import io.yike.cli.process.Part;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RecoveriesTest {

    private final SteppedClock clock = new SteppedClock();
    private final Recoveries recoveries = new Recoveries(new SilentNarrator(), clock);

    @Test
    void measuresFromTheDeathUntilThePartIsHealthyAgain() {
        recoveries.goesDown("redis");
        pass(2);
        recoveries.goesDown("order-service");
        pass(3);
        recoveries.restarted(new Named("order-service"), Duration.ofSeconds(1));
        pass(1);
        recoveries.restarted(new Named("redis"), Duration.ofSeconds(1));

        assertThat(recoveries.recoveryCount()).isEqualTo(2);
        assertThat(recoveries.longestRecovery()).isEqualTo(Duration.ofSeconds(6));
        assertThat(recoveries.slowestPart()).isEqualTo("redis");
        assertThat(recoveries.stillDown()).isEmpty();
    }

    @Test
    void countsAPartThatDiesAgainWhileItStartsFromItsFirstDeath() {
        recoveries.goesDown("redis");
        pass(2);
        recoveries.goesDown("redis");
        pass(2);
        recoveries.restarted(new Named("redis"), Duration.ofSeconds(1));

        assertThat(recoveries.recoveryCount()).isEqualTo(1);
        assertThat(recoveries.longestRecovery()).isEqualTo(Duration.ofSeconds(4));
    }

    @Test
    void expectsNoRecoveryOfARetiredPart() {
        recoveries.goesDown("order-service-2");
        assertThat(recoveries.isDown("order-service-2")).isTrue();

        recoveries.retires("order-service-2");
        recoveries.goesDown("order-service-2");

        assertThat(recoveries.isDown("order-service-2")).isFalse();
        assertThat(recoveries.stillDown()).isEmpty();
        assertThat(recoveries.recoveryCount()).isZero();
    }

    @Test
    void listsThePartsThatAreStillDown() {
        recoveries.goesDown("redis");

        assertThat(recoveries.stillDown()).containsExactly("redis");
    }

    private void pass(int seconds) {
        clock.advance(Duration.ofSeconds(seconds));
    }

    private record Named(String name) implements Part {

        @Override
        public String address() {
            return "nowhere";
        }

        @Override
        public String healthAddress() {
            return "tcp:1";
        }

        @Override
        public Path log() {
            return Path.of(name + ".log");
        }

        @Override
        public Launch prepare() {
            return new Launch(List.of("true"), Map.of(), Path.of("."), log());
        }

        @Override
        public Health health() {
            return Health.UP;
        }
    }
}

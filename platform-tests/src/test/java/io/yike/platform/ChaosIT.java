package io.yike.platform;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.local.invariants.InvariantCheck.Harm;
import io.yike.local.invariants.InvariantCheck.Invariant;
import io.yike.local.stack.DataFolder;
import io.yike.platform.chaos.ChaosRun;
import io.yike.platform.chaos.ChaosRun.Options;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/// A minute in which every service, the broker, PostgreSQL and Redis are killed while residents order.
@EnabledIfSystemProperty(named = "yike.long", matches = "true")
class ChaosIT {

    private static final Path CHECKOUT = Path.of("..").toAbsolutePath().normalize();

    @Test
    void losesNothingInAMinuteOfChaos() throws Exception {
        var data = new DataFolder(Path.of("target", "chaos"));
        data.wipe();
        var run = new ChaosRun(
                CHECKOUT,
                data,
                new Options(Duration.ofSeconds(60), 1, OptionalDouble.of(0.5), 1),
                Map.of(),
                new RecordingNarrator(),
                Clock.systemUTC());
        try {
            var report = run.run();
            report.summary()
                    .forEach(line -> System.getLogger(ChaosIT.class.getName()).log(System.Logger.Level.INFO, line));

            assertThat(report.invariants())
                    .allSatisfy(invariant -> assertThat(invariant.violations())
                            .as(invariant.statement())
                            .isEmpty());
            assertThat(report.invariants()).extracting(Invariant::harm).contains(Harm.values());
            assertThat(report.invariants())
                    .filteredOn(invariant -> invariant.statement().contains("wallet"))
                    .hasSize(2)
                    .allMatch(invariant -> invariant.rowsChecked() > 0, "has checkouts to check");
            assertThat(report.invariants())
                    .filteredOn(invariant -> invariant.rowsChecked() > 0)
                    .extracting(Invariant::statement)
                    .as("the invariants that had rows to check")
                    .contains(
                            "Every acknowledged refund is in the ledger once",
                            "Every acknowledged adjustment is in the ledger once",
                            "Every acknowledged refund of a booking is paid and posted once",
                            "Every acknowledged refund of a pickup is paid and posted once",
                            "No round is oversold",
                            "Every order of a failed round is cancelled and refunded once",
                            "No allowance is exceeded",
                            "No campaign exceeds its budget, and no resident has two of its coupons",
                            "No coupon is spent twice",
                            "Every acknowledged coupon is stored");
            assertThat(report.stillDown()).isEmpty();
            assertThat(report.kills()).isGreaterThanOrEqualTo(7);
            assertThat(report.survived()).isPositive();
            assertThat(report.orders())
                    .as("20 beside the 21 of the rounds, lunches and vouchers")
                    .isGreaterThan(41);
            assertThat(report.passed()).as(String.join("\n", report.summary())).isTrue();
        } finally {
            run.stop();
        }
    }
}

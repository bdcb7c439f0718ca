package io.yike.drills.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.cli.commands.Yike;
import io.yike.cli.invariants.InvariantCheck.Harm;
import io.yike.cli.invariants.InvariantCheck.Invariant;
import io.yike.demo.DemoCity.RushResult;
import io.yike.drills.chaos.ChaosReport.Confirmed;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ChaosReportTest {

    private static final Duration SILENCE = Duration.ofMillis(9_100);

    @Test
    void passesWhenAllHeldAndEnoughEnded() {
        var report = report(100, 95, List.of(), held());

        assertThat(report.passed()).isTrue();
        assertThat(report.summary())
                .contains("lost             0", "ended           95  95.0 %", "everything held")
                .first()
                .asString()
                .startsWith("kills            8  survived 8; 3 between an effect and its acknowledgement");
    }

    @ParameterizedTest
    @EnumSource(Harm.class)
    void failsOnASingleViolationAndCountsIt(Harm harm) {
        var report = report(100, 100, List.of(), broken(harm, 1));

        assertThat(report.passed()).isFalse();
        assertThat(report(100, 100, List.of(), broken(harm, 1), new Confirmed(1, 1, 300, true, SILENCE))
                        .exitCode())
                .as("also in a run that was too slow")
                .isEqualTo(Yike.FAILED);
        assertThat(report.violationCount(harm)).isEqualTo(1);
        assertThat(report.summary()).contains("NOT everything held");
    }

    @Test
    void failsWhenTooFewOrdersEnded() {
        assertThat(report(100, 94, List.of(), held()).exitCode()).isEqualTo(Yike.FAILED);
    }

    @Test
    void failsWhenAPartDidNotRecover() {
        var report = report(100, 100, List.of("order-service"), held());

        assertThat(report.passed()).isFalse();
        assertThat(report.summary()).contains("did not recover: order-service");
    }

    @Test
    void failsWhenTooFewOrdersWereConfirmedDuringTheFaults() {
        var tooFew = report(400, 400, List.of(), held(), new Confirmed(299, 400, 300, true, SILENCE));

        assertThat(tooFew.passed()).isFalse();
        assertThat(tooFew.exitCode()).isEqualTo(Yike.RETRYABLE);
        assertThat(tooFew.summary())
                .contains(
                        "confirmed      299  during the faults, 400 in all; 300 are required during the faults: TOO FEW",
                        "longest recovery 8.4 s (postgresql); longest time without a confirmed order 9.1 s");
        assertThat(report(400, 400, List.of(), held(), new Confirmed(300, 400, 300, true, SILENCE))
                        .passed())
                .isTrue();
    }

    @Test
    void countsTheLateConfirmationsOfAShortRun() {
        assertThat(report(44, 44, List.of(), held(), new Confirmed(0, 15, 15, false, SILENCE))
                        .passed())
                .isTrue();
        assertThat(report(44, 44, List.of(), held(), new Confirmed(0, 14, 15, false, SILENCE))
                        .passed())
                .isFalse();
    }

    @Test
    void failsWhenARequiredInvariantHadNoRows() {
        var invariants = RequiredRows.STATEMENTS.stream()
                .filter(statement -> !statement.equals("No round is oversold"))
                .map(statement -> new Invariant(
                        1, Harm.LOST, statement, statement.equals("No coupon is spent twice") ? 0 : 1, List.of()))
                .toList();

        var report = report(
                100, 100, List.of(), held(), new Confirmed(9, 9, 1, true, SILENCE), RequiredRows.missingIn(invariants));

        assertThat(report.exitCode()).isEqualTo(Yike.RETRYABLE);
        assertThat(report.summary())
                .filteredOn(line -> line.startsWith("nothing to check"))
                .containsExactly(
                        "nothing to check: No round is oversold", "nothing to check: No coupon is spent twice");
    }

    @Test
    void failsWithoutAnyOrder() {
        assertThat(report(0, 0, List.of(), held()).passed()).isFalse();
    }

    private static ChaosReport report(int orders, int ended, List<String> stillDown, Invariant invariant) {
        return report(orders, ended, stillDown, invariant, new Confirmed(orders, orders, 1, true, SILENCE));
    }

    private static ChaosReport report(
            int orders, int ended, List<String> stillDown, Invariant invariant, Confirmed confirmed) {
        return report(orders, ended, stillDown, invariant, confirmed, List.of());
    }

    private static ChaosReport report(
            int orders,
            int ended,
            List<String> stillDown,
            Invariant invariant,
            Confirmed confirmed,
            List<String> withoutRows) {
        return new ChaosReport(
                20,
                8,
                3,
                8,
                stillDown,
                12,
                4_321,
                new RushResult(orders, orders, 0, 0),
                orders,
                ended,
                Duration.ofMillis(8_400),
                "postgresql",
                confirmed,
                List.of(invariant),
                withoutRows);
    }

    private static Invariant held() {
        return new Invariant(1, Harm.LOST, "Nothing is lost", 100, List.of());
    }

    private static Invariant broken(Harm harm, int times) {
        return new Invariant(
                1,
                harm,
                "Nothing goes wrong",
                100,
                IntStream.range(0, times).mapToObj(number -> "order " + number).toList());
    }
}

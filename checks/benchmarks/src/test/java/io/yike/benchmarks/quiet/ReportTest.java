package io.yike.benchmarks.quiet;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.benchmarks.quiet.Outcome.Kind;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReportTest {

    private static final Outcome REFUSED = new Outcome(1, 5, "no_courier", Kind.REFUSED, "store_busy", false, null);
    private static final Outcome UNFORESEEN = new Outcome(2, 30, "", Kind.FAILED, "no_courier", false, null);
    private static final Outcome FORESEEN = new Outcome(3, 70, "", Kind.FAILED, "no_courier", true, null);

    @Test
    void allowsOneUnforeseenFailureInAHundredTakenOrders() {
        assertThat(report(99, UNFORESEEN, REFUSED).meetsGoal()).isTrue();
        assertThat(report(98, UNFORESEEN, REFUSED).meetsGoal()).isFalse();
        assertThat(report(999, FORESEEN).meetsGoal()).isFalse();
        assertThat(report(0, REFUSED).meetsGoal()).isFalse();
    }

    @Test
    void listsEachFailureAndWhetherItsReasonWasKnown() {
        StringWriter out = new StringWriter();
        report(2, REFUSED, UNFORESEEN, FORESEEN).print(new PrintWriter(out));
        assertThat(out.toString())
                .contains(
                        "| asked for | 5 |",
                        "| not taken: store_busy | 1 |",
                        "| taken | 4 |",
                        "resident 2 in minute 30 failed: no_courier, not known at placing.",
                        "resident 3 in minute 70 failed: no_courier, known at placing.",
                        "50.0 % of the taken orders completed.");
    }

    private static Report report(int completed, Outcome... others) {
        List<Outcome> outcomes = new ArrayList<>(List.of(others));
        outcomes.addAll(
                Collections.nCopies(completed, new Outcome(4, 0, "", Kind.COMPLETED, "delivered", false, null)));
        return new Report(outcomes);
    }
}

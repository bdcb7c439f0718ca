package io.yike.benchmarks.orders;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.benchmarks.orders.SqlCounts.Statement;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;

class SqlCountsTest {

    private static final SqlCounts ROUND = new SqlCounts(List.of(
            new Statement("orders", "BEGIN", 10, 0, 0),
            new Statement("orders", "BEGIN READ ONLY", 5, 0, 0),
            new Statement("orders", "COMMIT", 14, 0, 0),
            new Statement("orders", "ROLLBACK", 1, 0, 0),
            new Statement("orders", "select *\n  from orders", 30, 60, 5),
            new Statement("stores", "SET LOCAL lock_timeout = $1", 10, 0, 0)));

    @Test
    void countsEachBeginAsATransactionAndNoTransactionControlAsAStatement() {
        var text = new StringWriter();

        ROUND.plus(ROUND).print(20, new PrintWriter(text));

        assertThat(text.toString().lines())
                .endsWith("| orders | 3.0 | 1.5 |", "| stores | 1.0 | 0.0 |", "| all | 4.0 | 1.5 |");
    }

    @Test
    void listsAStatementOfSeveralRoundsOnce() {
        var text = new StringWriter();

        ROUND.plus(ROUND).list(20, new PrintWriter(text));

        assertThat(text.toString()).containsOnlyOnce("3.00    6.0   0.50  select * from orders");
    }
}

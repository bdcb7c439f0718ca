package io.yike.benchmarks.orders;

import java.io.PrintWriter;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The SQL that the services sent during a measurement.
///
/// A statement is one command from a client, other than BEGIN, COMMIT and ROLLBACK. Commands inside
/// triggers and functions are part of it, but each check deferred to the commit counts. A transaction is
/// one BEGIN; a statement outside BEGIN counts as a statement only. Background polling is included.
record SqlCounts(List<Statement> all) {

    static final SqlCounts NONE = new SqlCounts(List.of());

    private static final int SHOWN_CHARACTERS = 200;

    /// The totals of one SQL statement.
    /// @param rows the rows that all calls returned or changed
    /// @param millis the execution time of all calls
    record Statement(String database, String text, long calls, long rows, double millis) {

        boolean begins() {
            return text.startsWith("BEGIN");
        }

        boolean isWork() {
            return !begins() && !Set.of("COMMIT", "ROLLBACK").contains(text);
        }

        private Statement plus(Statement same) {
            return new Statement(database, text, calls + same.calls, rows + same.rows, millis + same.millis);
        }
    }

    SqlCounts plus(SqlCounts more) {
        return new SqlCounts(List.copyOf(Stream.concat(all.stream(), more.all.stream())
                .collect(Collectors.toMap(one -> List.of(one.database, one.text), one -> one, Statement::plus))
                .values()));
    }

    long statements() {
        return calls(Statement::isWork);
    }

    long transactions() {
        return calls(Statement::begins);
    }

    private long calls(Predicate<Statement> counted) {
        return all.stream().filter(counted).mapToLong(Statement::calls).sum();
    }

    /// Prints statements and transactions per order, by database.
    void print(int orders, PrintWriter out) {
        out.println("| database | statements | transactions |");
        out.println("|---|---|---|");
        byDatabase().forEach((database, counts) -> counts.printRow(database, orders, out));
        printRow("all", orders, out);
        out.flush();
    }

    private void printRow(String name, int orders, PrintWriter out) {
        out.printf(
                Locale.ROOT,
                "| %s | %.1f | %.1f |%n",
                name,
                perOrder(orders, statements()),
                perOrder(orders, transactions()));
    }

    /// Lists the statements that ran at least once in a hundred orders, the most frequent of a database
    /// first.
    void list(int orders, PrintWriter out) {
        list(orders, "order", out);
    }

    /// The same for another unit than an order, such as a second.
    void list(int orders, String unit, PrintWriter out) {
        byDatabase().forEach((database, counts) -> {
            out.println(database + ": calls, rows and milliseconds per " + unit);
            counts.all.stream()
                    .filter(one -> (one.isWork() || one.begins()) && perOrder(orders, one.calls) >= 0.01)
                    .sorted(Comparator.comparingLong(Statement::calls).reversed())
                    .forEach(one -> {
                        String text = one.text.strip().replaceAll("\\s+", " ");
                        out.printf(
                                Locale.ROOT,
                                "  %6.2f %6.1f %6.2f  %s%n",
                                perOrder(orders, one.calls),
                                perOrder(orders, one.rows),
                                one.millis / Math.max(1, orders),
                                text.substring(0, Math.min(text.length(), SHOWN_CHARACTERS)));
                    });
        });
        out.flush();
    }

    private Map<String, SqlCounts> byDatabase() {
        return all.stream()
                .collect(Collectors.groupingBy(
                        Statement::database,
                        TreeMap::new,
                        Collectors.collectingAndThen(Collectors.toList(), SqlCounts::new)));
    }

    private static double perOrder(int orders, long amount) {
        return (double) amount / Math.max(1, orders);
    }
}

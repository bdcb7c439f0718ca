package io.yike.cli.invariants;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// Hides purged orders from the invariant checks, with temporary views that have the names of the tables. A database
/// that was never purged is left as it is.
final class RetainedOrders {

    /// The margin for differences between the services' purge positions. Each service purges hourly, at its own
    /// time, and the checks start from order-service's orders.
    private static final Duration PURGES_DIFFER_BY = Duration.ofHours(2);

    private RetainedOrders() {}

    static void showOnly(Connection connection) throws SQLException {
        try (var statement = connection.createStatement()) {
            if (!exists(statement, "purge_position")) {
                return;
            }
            Instant purged;
            try (var row = statement.executeQuery("select reached from purge_position where purge = 'details'")) {
                if (!row.next()) {
                    return;
                }
                purged = Objects.requireNonNull(row.getTimestamp(1)).toInstant();
            }
            for (var view : views(purged)) {
                if (exists(statement, view.getKey())) {
                    statement.execute("create temp view " + view.getKey() + " as " + view.getValue());
                }
            }
        }
    }

    /// The view definitions by table name. A view may use earlier views in the list. The ledger's views start a
    /// day early, to cover any time zone.
    private static List<Map.Entry<String, String>> views(Instant purged) {
        var day = "('" + purged + "'::timestamptz - interval '1 day')::date";
        var orderFilter = "order_id >= " + firstIdAt(purged.plus(PURGES_DIFFER_BY));
        var detailFilter = "order_id >= " + firstIdAt(purged);
        return List.of(
                rows("orders", "id >= " + firstIdAt(purged.plus(PURGES_DIFFER_BY))),
                rows("timeline_entry", orderFilter),
                rows("payment", orderFilter),
                rows("ledger_journal", "day >= " + day),
                Map.entry("ledger_entry", """
                        select entry.* from ledger_journal journal,
                            lateral (select * from public.ledger_entry where journal_id = journal.id offset 0) entry"""),
                rows("ledger_day_total", "day >= " + day),
                Map.entry("ledger_balance", """
                        select party, currency, code, sum(amount) as amount from (
                            select party, currency, code, amount from public.ledger_balance
                            union all
                            select party, currency, code, -amount from public.ledger_day_total where day < %s) amounts
                        group by party, currency, code""".formatted(day)),
                rows("routing", detailFilter),
                rows("offer", detailFilter),
                rows("stock_movement", "at >= '" + purged + "'"),
                rows("delivery", detailFilter),
                rows("courier_offer", "delivery_id in (select delivery_id from delivery)"));
    }

    private static Map.Entry<String, String> rows(String table, String condition) {
        return Map.entry(table, "select * from public." + table + " where " + condition);
    }

    /// The SQL literal of the lowest UUIDv7 of that time.
    private static String firstIdAt(Instant time) {
        return "'%012x%020d'::uuid".formatted(time.toEpochMilli(), 0);
    }

    private static boolean exists(Statement statement, String table) throws SQLException {
        try (var row = statement.executeQuery("select to_regclass('public." + table + "') is not null")) {
            return row.next() && row.getBoolean(1);
        }
    }
}

package io.yike.drills.year;

import io.yike.cli.DatabaseAddress;
import io.yike.cli.engine.PostgresServer;
import io.yike.demo.StackAddresses;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/// Fills the databases of a stopped city with a year of copies of its ended orders.
public final class HistoryFill {

    /// The orders per store and year, based on a city with 9,300 stores and 51 million orders a year.
    private static final int ORDERS_PER_STORE = 5_000;

    /// The history ends at least this long ago, because the invariant checks skip the orders of the two hours
    /// after its end.
    private static final Duration ENDS_AT_LEAST = Duration.ofHours(3);

    /// Selects the ended orders to copy. It skips locker deliveries, whose cells are in booking-service, which is
    /// not filled.
    private static final String ORIGINALS = """
            from orders where ended_at is not null
                and not exists (select from payment where order_id = orders.id and step_due_at is not null)
                and not exists (select from locker_drop where order_id = orders.id)""";

    /// The sums that `ledger_sum_up()` would compute from the copied journals.
    private static final String DAY_TOTALS = """
            insert into ledger_day_total (party, currency, day, kind, code, amount, journals)
            select party, currency, day, kind, code, sum(amount * copies), sum(is_first::int * copies)
            from (select sample, day, count(*) as copies from copy group by sample, day) days
            join (
                select e.sample, e.party collate "C", e.currency, e.code, e.amount,
                    regexp_replace(j.kind, '_[0-9a-f]{32}$', '') as kind,
                    e.line = min(e.line) over (partition by e.sample, j.id, e.party, e.currency) as is_first
                from sample_ledger_entry e join sample_ledger_journal j on (j.sample, j.id) = (e.sample, e.journal_id)
            ) entries using (sample)
            group by party, currency, day, kind, code""";

    private static final String BALANCES = """
            insert into ledger_balance (party, currency, code, amount)
            select party, currency, code, sum(amount) from ledger_day_total group by party, currency, code
            on conflict (party, currency, code) do update set amount = excluded.amount""";

    private static final List<String> SERVICES = List.of("order-service", "store-service", "dispatch-service");

    private static final int STEPS = CopiedTable.ORDERS.size()
            + CopiedTable.LEDGER.size()
            + 1
            + CopiedTable.ROUTINGS.size()
            + CopiedTable.DELIVERIES.size();

    private final StackAddresses stack;
    private final PostgresServer server;
    private final Consumer<String> progress;
    private final AtomicInteger step = new AtomicInteger();

    public HistoryFill(StackAddresses stack, PostgresServer server, Consumer<String> progress) {
        this.stack = stack;
        this.server = server;
        this.progress = progress;
    }

    /// Turns WAL and `fsync` off, or on again. PostgreSQL must be restarted afterwards.
    public void setDurable(boolean isDurable) throws SQLException {
        try (var session = open("order-service")) {
            for (var setting :
                    List.of("wal_level = minimal", "max_wal_senders = 0", "fsync = off", "autovacuum = off")) {
                session.execute(
                        isDurable ? "alter system reset " + setting.split(" ", 2)[0] : "alter system set " + setting);
            }
        }
    }

    /// Turns `fsync` off at once. The copies are not vacuumed, so the first read of a page writes it, which
    /// would not happen in a real history.
    public void stopWaitingForWrites() throws SQLException {
        try (var session = open("order-service")) {
            session.execute("alter system set fsync = off");
            session.execute("select pg_reload_conf()");
        }
    }

    /// Fills the databases with the order history, and returns the time at which that history ends.
    public Instant fill(int orders, int detailsDays, Instant now) throws Exception {
        var plan = plan(orders, detailsDays, now);
        long bytes = inParallel(List.of(
                () -> fillOrders(plan), () -> fillLedger(plan), () -> fillStores(plan), () -> fillDispatch(plan)));
        for (var service : SERVICES) {
            finish(service, plan);
        }
        progress.accept("filled %,.1f GB, %,d bytes per order".formatted(bytes / 1e9, bytes / orders));
        progress.accept("routings, offers, stock movements and deliveries cover %d days".formatted(detailsDays));
        progress.accept("timelines, delivery histories and candidates cover %d days; JSON columns are copied unchanged"
                .formatted(HistoryPlan.RECENT_DAYS));
        progress.accept("not filled: quotes, checkouts, refunds, transfers, incidents and the other services");
        return plan.end();
    }

    /// Runs the tasks in parallel and returns the sum of their results. After a failure, the other tasks end when
    /// the drill stops PostgreSQL.
    private long inParallel(List<Callable<Long>> parts) throws Exception {
        var threads = Executors.newFixedThreadPool(
                Runtime.getRuntime().availableProcessors(), Thread.ofVirtual().factory());
        try (var session = open("order-service")) {
            var results = new ExecutorCompletionService<Long>(threads);
            for (var part : parts) {
                var _ = results.submit(part);
            }
            long sum = 0;
            for (int left = parts.size(); left > 0; ) {
                var done = results.poll(1, TimeUnit.MINUTES);
                if (done == null) {
                    progress.accept("still filling; the databases hold %,.1f GB"
                            .formatted(session.number("select sum(pg_database_size(oid)) from pg_database") / 1e9));
                } else {
                    sum += done.get();
                    left--;
                }
            }
            return sum;
        } finally {
            threads.shutdownNow();
        }
    }

    private HistoryPlan plan(int orders, int detailsDays, Instant now) throws SQLException {
        try (var orderService = open("order-service");
                var storeService = open("store-service")) {
            var originals = new ArrayList<HistoryPlan.Original>();
            for (var row : orderService.texts("select id || ' ' || placed_at " + ORIGINALS + " order by id")) {
                var parts = row.split(" ", 2);
                originals.add(new HistoryPlan.Original(parts[0], parts[1]));
            }
            if (originals.isEmpty()) {
                throw new IllegalStateException("no order has ended, so there is nothing to copy");
            }
            long stores = Math.max(1, orderService.number("select count(distinct store_id) " + ORIGINALS));
            int variants = Math.clamp(orders / ORDERS_PER_STORE / stores, 2, 4_000);
            var zone = storeService.texts("select time_zone from store limit 1").getFirst();
            var end = now.minus(ENDS_AT_LEAST).atZone(ZoneId.of(zone)).truncatedTo(ChronoUnit.DAYS);
            progress.accept("filling %d days with %,d copies of %d orders (%s), at %,d stores, for %,d residents"
                    .formatted(
                            HistoryPlan.DAYS,
                            orders,
                            originals.size(),
                            String.join(
                                    ", ",
                                    orderService.texts("select count(*) || ' ' || status " + ORIGINALS
                                            + " group by status order by count(*) desc")),
                            stores * variants,
                            orders / HistoryPlan.ORDERS_PER_RESIDENT));
            return new HistoryPlan(orders, detailsDays, originals, variants, end.toInstant(), zone);
        }
    }

    private long fillOrders(HistoryPlan plan) throws Exception {
        try (var session = open("order-service")) {
            return copy(session, new TableCopier(session, plan), CopiedTable.ORDERS);
        }
    }

    private long fillLedger(HistoryPlan plan) throws Exception {
        try (var session = open("order-service")) {
            session.execute("select ledger_sum_up()");
            var copier = new TableCopier(session, plan);
            long bytes = copy(session, copier, CopiedTable.LEDGER)
                    + step(session, "ledger_day_total", () -> copier.load("ledger_day_total", DAY_TOTALS));
            session.execute(BALANCES);
            return bytes;
        }
    }

    /// Fills store-service's database. The copies of stores are not confirmed, so they get no live orders.
    private long fillStores(HistoryPlan plan) throws Exception {
        try (var session = open("store-service")) {
            var copier = new TableCopier(session, plan);
            copier.copyParties(
                    "store",
                    "select * from store where id in (select store_id from offer)",
                    "'id', " + TableCopier.variantOf("t.id")
                            + ", 'chain_id', null, 'confirmed_by', null, 'licences', '[]'::jsonb");
            copier.copyParties(
                    "item",
                    "select * from item where (store_id, sku) in (select store_id, sku from stock_movement)",
                    "'store_id', " + TableCopier.variantOf("t.store_id") + ", 'reserved', 0, 'shortage', 0");
            return copy(session, copier, CopiedTable.ROUTINGS);
        }
    }

    /// Fills dispatch-service's database. The copies of couriers are off shift.
    private long fillDispatch(HistoryPlan plan) throws Exception {
        try (var session = open("dispatch-service")) {
            var copier = new TableCopier(session, plan);
            copier.copyParties(
                    "courier",
                    "select * from courier where courier_id in (select courier_id from courier_offer)",
                    "'courier_id', " + TableCopier.variantOf("t.courier_id")
                            + ", 'shift_started_at', null, 'shift_ends_at', null");
            return copy(session, copier, CopiedTable.DELIVERIES);
        }
    }

    private long copy(Session session, TableCopier copier, List<CopiedTable> tables) throws Exception {
        long bytes = 0;
        for (var table : tables) {
            bytes += step(session, table.name(), () -> copier.copy(table));
        }
        return bytes;
    }

    /// Fills one table, prints the progress, and returns the table's size with its indexes.
    private long step(Session session, String table, Callable<Long> work) throws Exception {
        long begun = System.nanoTime();
        long rows = work.call();
        long bytes = session.number("select pg_total_relation_size('" + table + "')");
        progress.accept("[%2d/%d] %-20s %,11d rows %,7d MB %4d s"
                .formatted(
                        step.incrementAndGet(),
                        STEPS,
                        table,
                        rows,
                        bytes / 1_000_000,
                        (System.nanoTime() - begun) / 1_000_000_000));
        return bytes;
    }

    /// Records the history as purged, because the copies lack details, and analyses the tables. It resets the
    /// statistics, so that autovacuum does not start on a year of rows during the measurements.
    private void finish(String service, HistoryPlan plan) throws SQLException {
        try (var session = open(service)) {
            session.execute("insert into purge_position values ('details', '" + plan.end() + "')");
            for (var table : session.texts("""
                    select relname from pg_stat_user_tables
                    where schemaname = 'public' and n_live_tup > 0 and last_analyze is null""")) {
                session.execute("analyze " + table);
            }
            session.execute("select pg_stat_reset()");
        }
    }

    private Session open(String service) throws SQLException {
        return new Session(new DatabaseAddress(stack.database(service).jdbcUrl(), server.user(), server.password()));
    }
}

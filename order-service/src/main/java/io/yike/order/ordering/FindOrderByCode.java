package io.yike.order.ordering;

import io.yike.kit.jdbc.Row;
import io.yike.order.ordering.domain.Decision;
import io.yike.order.ordering.domain.Dispensing;
import io.yike.order.ordering.domain.Order;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Finds a store's pickup order by the buyer's code. Wrong codes are counted per store, because a store that guessed a
/// code could complete an order that was never collected.
@Component
public class FindOrderByCode {

    private static final int MOST_FAILURES = 10;
    private static final Duration PERIOD = Duration.ofMinutes(10);
    /// The time that an unattended store has from the lookup until it reports ready.
    private static final Duration DISPENSING = Duration.ofMinutes(5);

    private final PickupCodes codes;
    private final Orders orders;
    private final ChangeOrder changeOrder;
    private final JdbcClient jdbc;
    private final Clock clock;

    FindOrderByCode(PickupCodes codes, Orders orders, ChangeOrder changeOrder, JdbcClient jdbc, Clock clock) {
        this.codes = codes;
        this.orders = orders;
        this.changeOrder = changeOrder;
        this.jdbc = jdbc;
        this.clock = clock;
    }

    /// The outcome. It is a value, so that the count of a wrong code is committed.
    public sealed interface Lookup {
        record Found(Order order) implements Lookup {}

        record WrongCode() implements Lookup {}

        record LockedOut(Duration remaining) implements Lookup {}
    }

    private record Failures(Instant countedFrom, int count) {}

    @Transactional
    public Lookup find(UUID storeId, String digits) {
        Instant now = clock.instant();
        Failures failures = lockFailures(storeId, now);
        if (failures.count() >= MOST_FAILURES) {
            return new Lookup.LockedOut(
                    Duration.between(now, failures.countedFrom().plus(PERIOD)));
        }
        Optional<Order> order = codes.findOrder(storeId, digits).flatMap(orders::find);
        if (order.isPresent() && (!order.get().isAtUnattendedStore() || beginsDispensing(order.get(), now))) {
            return new Lookup.Found(order.get());
        }
        jdbc.sql("update pickup_lookup_failure set failures = failures + 1 where store_id = :storeId")
                .param("storeId", storeId)
                .update();
        return new Lookup.WrongCode();
    }

    /// Returns false if the order has just ended.
    private boolean beginsDispensing(Order order, Instant now) {
        return !(changeOrder
                        .change(order.id(), locked -> Dispensing.begin(locked, now, now.plus(DISPENSING)))
                        .orElseThrow()
                instanceof Decision.Forbidden);
    }

    /// Starts a new period if the last one is over.
    private Failures lockFailures(UUID storeId, Instant now) {
        return jdbc.sql("""
                insert into pickup_lookup_failure as f (store_id, counted_from, failures) values (:storeId, :now, 0)
                on conflict (store_id) do update
                set failures = case when f.counted_from > :expired then f.failures else 0 end,
                    counted_from = case when f.counted_from > :expired then f.counted_from else :now end
                returning counted_from, failures
                """)
                .param("storeId", storeId)
                .param("now", Row.utc(now))
                .param("expired", Row.utc(now.minus(PERIOD)))
                .query(Row.to(row -> new Failures(row.instant("counted_from"), row.integer("failures"))))
                .single();
    }
}

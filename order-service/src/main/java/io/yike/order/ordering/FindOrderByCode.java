package io.yike.order.ordering;

import io.yike.kit.jdbc.Row;
import io.yike.order.ordering.domain.Decision;
import io.yike.order.ordering.domain.Dispensing;
import io.yike.order.ordering.domain.Order;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Finds a store's pickup order by the buyer's code. Wrong codes are counted per store, because a store that guessed a
/// code could complete an order that was never collected.
@Component
public class FindOrderByCode {

    private static final int MOST_FAILURES = 5;
    private static final Duration LOCKOUT = Duration.ofMinutes(1);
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

    /// @param countedFrom when a right code last reset the count, or a lockout began
    private record Failures(Instant countedFrom, int count) {}

    @Transactional
    public Lookup find(UUID storeId, String digits) {
        Instant now = clock.instant();
        Failures failures = lockFailures(storeId, now);
        if (failures.count() >= MOST_FAILURES) {
            return new Lookup.LockedOut(
                    Duration.between(now, failures.countedFrom().plus(LOCKOUT)));
        }
        Optional<Order> order = codes.findOrder(storeId, digits).flatMap(orders::find);
        if (order.isPresent() && (!order.get().isAtUnattendedStore() || beginsDispensing(order.get(), now))) {
            // At most once a minute, or a store could repeat one known code to guess without limit.
            if (failures.count() > 0 && !now.isBefore(failures.countedFrom().plus(LOCKOUT))) {
                save(storeId, new Failures(now, 0));
            }
            return new Lookup.Found(order.get());
        }
        int count = failures.count() + 1;
        save(storeId, new Failures(count < MOST_FAILURES ? failures.countedFrom() : now, count));
        return new Lookup.WrongCode();
    }

    /// Returns false if the order has just ended.
    private boolean beginsDispensing(Order order, Instant now) {
        return !(changeOrder
                        .change(order.id(), locked -> Dispensing.begin(locked, now, now.plus(DISPENSING)))
                        .orElseThrow()
                instanceof Decision.Forbidden);
    }

    private void save(UUID storeId, Failures failures) {
        jdbc.sql("update pickup_lookup_failure set failures = :count, counted_from = :from where store_id = :storeId")
                .param("storeId", storeId)
                .param("count", failures.count())
                .param("from", Row.utc(failures.countedFrom()))
                .update();
    }

    /// Resets the count if a lockout is over.
    private Failures lockFailures(UUID storeId, Instant now) {
        return jdbc.sql("""
                insert into pickup_lookup_failure as f (store_id, counted_from, failures) values (:storeId, :expired, 0)
                on conflict (store_id) do update
                set failures = case when f.failures >= :most and f.counted_from <= :expired then 0 else f.failures end
                returning counted_from, failures
                """)
                .param("storeId", storeId)
                .param("most", MOST_FAILURES)
                .param("expired", Row.utc(now.minus(LOCKOUT).truncatedTo(ChronoUnit.MICROS)))
                .query(Row.to(row -> new Failures(row.instant("counted_from"), row.integer("failures"))))
                .single();
    }
}

package io.yike.order.ordering;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.yike.kit.jdbc.Row;
import io.yike.kit.wire.WireValues;
import io.yike.order.ordering.domain.Order;
import io.yike.order.ordering.domain.OrderEvent;
import io.yike.order.ordering.domain.OrderStatus;
import io.yike.order.quoting.domain.Fulfilment;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/// The order metrics: the number and age of open orders, and the time from placing to each step.
///
/// `yike.orders.open{status}` and `yike.orders.oldest{status}` (seconds since placing) are read from the database on
/// demand, at most every ten seconds. `yike.order.reached{step}` is recorded after the step has committed.
@Component
class OrderMeters {

    private static final Duration CACHE_TTL = Duration.ofSeconds(10);
    private static final List<OrderStatus> OPEN =
            List.of(OrderStatus.PLACED, OrderStatus.OFFERED, OrderStatus.ACCEPTED, OrderStatus.READY);
    private static final List<String> STEPS =
            List.of("authorised", "offered", "accepted", "ready", "completed", "cancelled", "unfulfilled", "returned");
    private static final Duration[] BUCKETS = Stream.of(1, 2, 5, 10, 30, 60, 120, 300, 600, 900, 1800, 3600)
            .map(Duration::ofSeconds)
            .toArray(Duration[]::new);

    /// The number and age of the open orders in one status.
    ///
    /// @param oldest when the oldest order was placed. An order with a checkout counts from its payment, or from
    ///     its deadline while it is unpaid. An order for a time window counts from the window's start.
    private record OpenOrders(long orders, Instant oldest) {}

    private record Snapshot(Instant at, Map<String, OpenOrders> byStatus) {}

    private final JdbcClient jdbc;
    private final MeterRegistry meters;
    private final Clock clock;
    private @Nullable Snapshot last;

    OrderMeters(JdbcClient jdbc, MeterRegistry meters, Clock clock) {
        this.jdbc = jdbc;
        this.meters = meters;
        this.clock = clock;
        for (OrderStatus status : OPEN) {
            String statusName = WireValues.wireValue(status);
            Gauge.builder("yike.orders.open", this, orders -> orders.count(statusName))
                    .tag("status", statusName)
                    .description("Orders that have not ended")
                    .register(meters);
            Gauge.builder("yike.orders.oldest", this, orders -> orders.oldestSeconds(statusName))
                    .tag("status", statusName)
                    .baseUnit("seconds")
                    .description("Age of the oldest order in this status")
                    .register(meters);
        }
        // Registers the timers in advance, because a rate over a new time series misses its first order.
        for (Fulfilment fulfilment : Fulfilment.values()) {
            STEPS.forEach(step -> timer(step, fulfilment));
        }
    }

    /// Records the steps after the transaction has committed.
    void afterCommit(Order order, List<OrderEvent> events) {
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void afterCommit() {
                events.forEach(event -> reached(order, event));
            }
        });
    }

    private void reached(Order order, OrderEvent event) {
        String step = step(event);
        if (step != null) {
            timer(step, order.fulfilment())
                    .record(Duration.between(order.placement().placedAt(), event.at()));
        }
    }

    private Timer timer(String step, Fulfilment fulfilment) {
        return Timer.builder("yike.order.reached")
                .tag("step", step)
                .tag("fulfilment", WireValues.wireValue(fulfilment))
                .serviceLevelObjectives(BUCKETS)
                .description("Time since the order was placed")
                .register(meters);
    }

    private static @Nullable String step(OrderEvent event) {
        return switch (event) {
            case OrderEvent.Authorised _ -> "authorised";
            case OrderEvent.Offered _ -> "offered";
            case OrderEvent.Accepted _ -> "accepted";
            case OrderEvent.Ready _ -> "ready";
            case OrderEvent.Completed _ -> "completed";
            case OrderEvent.Cancelled _ -> "cancelled";
            case OrderEvent.Unfulfilled _ -> "unfulfilled";
            case OrderEvent.Returned _ -> "returned";
            case OrderEvent.Placed _,
                    OrderEvent.OfferDeclined _,
                    OrderEvent.OfferExpired _,
                    OrderEvent.Delivering _,
                    OrderEvent.Repacked _,
                    OrderEvent.PickupReminded _,
                    OrderEvent.Redirected _,
                    OrderEvent.Postponed _,
                    OrderEvent.PickupMoved _,
                    OrderEvent.PassedOn _,
                    OrderEvent.PaidOtherwise _,
                    OrderEvent.HoursChanged _,
                    OrderEvent.ChangedToPickup _,
                    OrderEvent.LockerChoiceWanted _,
                    OrderEvent.PickupCodeReissued _,
                    OrderEvent.Refunded _ -> null;
        };
    }

    private double count(String status) {
        OpenOrders open = snapshot().get(status);
        return open == null ? 0 : open.orders();
    }

    private double oldestSeconds(String status) {
        OpenOrders open = snapshot().get(status);
        return open == null
                ? 0
                : Math.max(0, Duration.between(open.oldest(), clock.instant()).toMillis()) / 1000.0;
    }

    private synchronized Map<String, OpenOrders> snapshot() {
        Instant now = clock.instant();
        Snapshot cached = last;
        if (cached != null && now.isBefore(cached.at().plus(CACHE_TTL))) {
            return cached.byStatus();
        }
        Map<String, OpenOrders> found = jdbc
                .sql("""
                        select status, count(*) as orders, min(greatest(window_start, coalesce(
                            (select coalesce(c.paid_at, p.until) from payment p
                                left join checkout c on c.subject_id = p.order_id and c.outcome = 'applied'
                            where p.order_id = o.id and p.method = 'checkout'),
                            placed_at))) as oldest
                        from orders o
                        where ended_at is null and agreement ->> 'testRun' is null group by status
                        """)
                .query(Row.to(row ->
                        Map.entry(row.text("status"), new OpenOrders(row.number("orders"), row.instant("oldest")))))
                .list()
                .stream()
                .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));
        last = new Snapshot(now, found);
        return found;
    }
}

package io.yike.demo.city.load;

import io.yike.contracts.order.model.OrderJson;
import io.yike.contracts.order.model.OrderPageJson;
import io.yike.contracts.order.model.OrderStateJson;
import io.yike.contracts.order.model.RoutingJson;
import io.yike.contracts.order.model.TimelineJson;
import io.yike.contracts.order.model.TimelineTypeJson;
import io.yike.demo.DemoCity.DayProgress;
import io.yike.demo.DemoCity.DayResult;
import io.yike.demo.city.OrderGenerator;
import io.yike.demo.city.Parallel;
import io.yike.demo.city.PlannedOrder;
import io.yike.demo.city.Town;
import io.yike.demo.city.api.ApiClient;
import io.yike.demo.city.api.ApiException;
import io.yike.demo.city.api.ApiResult.Refused;
import io.yike.demo.city.api.ApiResult.Success;
import io.yike.demo.city.api.ApiResult.Unchanged;
import io.yike.demo.city.api.Connection;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;

/// A simulated day: places orders at a rate that the machine sustains, and polls until each has ended.
public final class SimulatedDay {

    private static final System.Logger LOG = System.getLogger(SimulatedDay.class.getName());

    private static final double FIRST_RATE = 8;
    private static final double LEAST_RATE = 0.5;
    private static final double GREATEST_RATE = 12;
    private static final int MOST_OPEN = 160;
    private static final int PLACED_AT_ONCE = 16;
    private static final int READ_AT_ONCE = 4;
    private static final Duration ADAPT_EVERY = Duration.ofSeconds(3);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

    /// The day is given up if no order ends for this long.
    private static final Duration STALL_TIMEOUT = Duration.ofMinutes(4);

    public static final List<OrderStateJson> UNDER_WAY =
            List.of(OrderStateJson.PLACED, OrderStateJson.OFFERED, OrderStateJson.ACCEPTED, OrderStateJson.READY);

    private final Town town;
    private final Connection connection;
    private final OrderGenerator generator;
    private final Customers customers;
    private final ConcurrentMap<UUID, Watched> open = new ConcurrentHashMap<>();
    private final ConcurrentMap<String, Integer> refused = new ConcurrentHashMap<>();
    private final AtomicInteger placed = new AtomicInteger();
    private final AtomicInteger settled = new AtomicInteger();
    private final OrderOutcomes outcomes = new OrderOutcomes();
    private int reported;

    SimulatedDay(Town town, Connection connection, OrderGenerator generator, Customers customers) {
        this.town = town;
        this.connection = connection;
        this.generator = generator;
        this.customers = customers;
    }

    DayResult run(int orders, DayProgress progress) {
        var started = town.clock().instant();
        long retriesBefore = connection.retries();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            threads.execute(() -> placeAll(orders, threads));
            watch(orders, started, progress);
        }
        return outcomes.summarise(
                placed.get(),
                new TreeMap<>(refused),
                Duration.between(started, town.clock().instant()),
                connection.retries() - retriesBefore);
    }

    private void placeAll(int orders, ExecutorService threads) {
        var permits = new Semaphore(PLACED_AT_ONCE);
        double rate = FIRST_RATE;
        long retries = connection.retries();
        var adaptAt = town.clock().instant().plus(ADAPT_EVERY);
        for (int number = 1; number <= orders; number++) {
            while (open.size() >= MOST_OPEN && town.waits().wait(Duration.ofMillis(200))) {
                LOG.log(Level.TRACE, "waiting for orders to end");
            }
            if (!town.waits().wait(Duration.ofNanos(Math.round(1e9 / rate)))) {
                return;
            }
            if (town.clock().instant().isAfter(adaptAt)) {
                boolean wasThrottled = connection.retries() > retries;
                rate = wasThrottled ? Math.max(LEAST_RATE, rate * 0.7) : Math.min(GREATEST_RATE, rate + 0.5);
                retries = connection.retries();
                adaptAt = town.clock().instant().plus(ADAPT_EVERY);
            }
            var planned = generator.plannedOrder(number);
            permits.acquireUninterruptibly();
            threads.execute(() -> {
                try {
                    place(planned, threads);
                } catch (ApiException failure) {
                    LOG.log(Level.WARNING, () -> planned.reference() + " could not be placed", failure);
                    refused.merge("unavailable", 1, Integer::sum);
                    settled.incrementAndGet();
                } finally {
                    permits.release();
                }
            });
        }
    }

    private void place(PlannedOrder planned, ExecutorService threads) {
        switch (customers.requestFor(planned).send()) {
            case Success<OrderJson>(var order, var _) -> {
                placed.incrementAndGet();
                threads.execute(() -> customers.refundLater(planned, order.getOrderId()));
                open.put(
                        order.getOrderId(),
                        new Watched(
                                order.getOrderId(),
                                customers.buyerOf(planned),
                                town.clock().instant()));
                customers.afterPlacing(planned, order);
            }
            case Refused<OrderJson>(var _, var code, var detail) -> {
                LOG.log(Level.DEBUG, () -> planned.reference() + " was refused: " + code + " " + detail);
                refused.merge(code, 1, Integer::sum);
                settled.incrementAndGet();
            }
            case Unchanged<OrderJson> _ -> throw new IllegalStateException("a new order cannot be unchanged");
        }
    }

    private void watch(int orders, Instant started, DayProgress progress) {
        var lastEnd = town.clock().instant();
        int before = -1;
        while (settled.get() < orders) {
            if (!town.waits().wait(POLL_INTERVAL)) {
                return;
            }
            try {
                var ended = endedBy(town.clock().instant(), started);
                Parallel.map(ended, READ_AT_ONCE, watched -> {
                    recordEnd(watched);
                    reportProgress(progress, orders);
                    return watched;
                });
            } catch (ApiException failure) {
                LOG.log(Level.DEBUG, "polling the day's orders failed", failure);
            }
            reportProgress(progress, orders);
            if (settled.get() != before) {
                before = settled.get();
                lastEnd = town.clock().instant();
            } else if (lastEnd.plus(STALL_TIMEOUT).isBefore(town.clock().instant())) {
                LOG.log(Level.WARNING, () -> open.size() + " orders have not ended: " + open.keySet());
                return;
            }
        }
    }

    /// The orders that were placed before that time and are no longer open.
    private List<Watched> endedBy(Instant now, Instant started) {
        var byBuyer = open.values().stream()
                .filter(watched -> watched.placedAt().isBefore(now))
                .collect(Collectors.groupingBy(Watched::buyer));
        var ended = new ArrayList<Watched>();
        byBuyer.forEach((buyer, watched) -> {
            var stillOpen = openOrderIds(buyer, started);
            watched.stream().filter(each -> !stillOpen.contains(each.orderId())).forEach(ended::add);
        });
        return ended;
    }

    private Set<UUID> openOrderIds(ApiClient buyer, Instant started) {
        String filter =
                UNDER_WAY.stream().map(state -> "&state=" + state.getValue()).collect(Collectors.joining());
        var stillOpen = new HashSet<UUID>();
        String cursor = null;
        do {
            var page = buyer.get(
                            "/v1/orders?limit=200" + filter + "&placedFrom=" + started.minusSeconds(60)
                                    + (cursor == null ? "" : "&cursor=" + cursor),
                            OrderPageJson.class)
                    .get();
            page.getItems().forEach(order -> stillOpen.add(order.getOrderId()));
            cursor = page.getNextCursor();
        } while (cursor != null);
        return stillOpen;
    }

    private void recordEnd(Watched watched) {
        var orderId = watched.orderId();
        var timeline = watched.buyer()
                .get("/v1/orders/" + orderId + "/events?limit=200", TimelineJson.class)
                .get()
                .getItems();
        boolean isUnfulfilled =
                timeline.stream().anyMatch(entry -> entry.getType() == TimelineTypeJson.ORDER_UNFULFILLED);
        RoutingJson routing = null;
        if (isUnfulfilled) {
            routing = watched.buyer()
                    .get("/v1/orders/" + orderId + "/routing", RoutingJson.class)
                    .get();
        }
        if (open.remove(orderId) != null) {
            outcomes.record(orderId, timeline, routing);
            settled.incrementAndGet();
        }
    }

    /// Reports each count once and in order, whichever thread sees an order end.
    private synchronized void reportProgress(DayProgress progress, int orders) {
        while (reported < settled.get()) {
            reported++;
            progress.ended(reported, orders);
        }
    }

    private record Watched(UUID orderId, ApiClient buyer, Instant placedAt) {}
}

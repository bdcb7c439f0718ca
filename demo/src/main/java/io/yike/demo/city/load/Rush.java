package io.yike.demo.city.load;

import io.yike.contracts.order.model.OrderJson;
import io.yike.contracts.order.model.TimelineJson;
import io.yike.demo.DemoCity.RushResult;
import io.yike.demo.city.OrderGenerator;
import io.yike.demo.city.PlannedOrder;
import io.yike.demo.city.TimelineFormat;
import io.yike.demo.city.Town;
import io.yike.demo.city.api.ApiException;
import io.yike.demo.city.api.ApiResult.Refused;
import io.yike.demo.city.api.ApiResult.Success;
import io.yike.demo.city.district.SeededRandom;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;

/// Places orders at a steady rate, whether or not the API keeps up.
///
/// Some buyers repeat a request that succeeded, as if its response was lost. Some poll their order's timeline.
final class Rush {

    private static final System.Logger LOG = System.getLogger(Rush.class.getName());

    private static final double REPEAT_PROBABILITY = 0.05;
    private static final Duration REPEATS_WITHIN = Duration.ofSeconds(30);
    private static final double POLL_PROBABILITY = 0.1;
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);
    private static final Duration FOLLOWS_FOR = Duration.ofMinutes(3);

    private final Town town;
    private final OrderGenerator generator;
    private final Customers customers;
    private final Executor people;
    private final AtomicInteger attempted = new AtomicInteger();
    private final AtomicInteger confirmed = new AtomicInteger();
    private final AtomicInteger refused = new AtomicInteger();
    private final AtomicInteger givenUp = new AtomicInteger();

    /// @param people runs the buyers' later requests, which may outlast the rush
    Rush(Town town, OrderGenerator generator, Customers customers, Executor people) {
        this.town = town;
        this.generator = generator;
        this.customers = customers;
        this.people = people;
    }

    /// Places the orders, and returns once every request has a response or was given up.
    ///
    /// @param shouldContinue decides, from the time since the start, whether to place the next order
    RushResult run(double ordersPerSecond, Predicate<Duration> shouldContinue) {
        var begun = town.clock().instant();
        var between = Duration.ofNanos(Math.round(1e9 / ordersPerSecond));
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int number = 1; ; number++) {
                var due = begun.plus(between.multipliedBy(number - 1L));
                if (!shouldContinue.test(Duration.between(begun, due)) || !waitUntil(due)) {
                    break;
                }
                var planned = generator.plannedOrder(number);
                attempted.incrementAndGet();
                threads.execute(() -> place(planned));
            }
        }
        return new RushResult(attempted.get(), confirmed.get(), refused.get(), givenUp.get());
    }

    private void place(PlannedOrder planned) {
        try {
            var request = customers.requestFor(planned);
            var random = SeededRandom.of(town.district().seed(), "rush/" + planned.reference());
            switch (request.send()) {
                case Success<OrderJson>(var order, var _) -> {
                    confirmed.incrementAndGet();
                    if (random.chance(REPEAT_PROBABILITY)) {
                        people.execute(() -> sendAgain(planned, request, random));
                    }
                    if (random.chance(POLL_PROBABILITY)) {
                        people.execute(() -> follow(planned, order.getOrderId()));
                    }
                    people.execute(() -> afterPlacing(planned, order));
                    people.execute(() -> customers.refundLater(planned, order.getOrderId()));
                }
                case Refused<OrderJson>(var _, var code, var detail) -> {
                    LOG.log(Level.DEBUG, () -> planned.reference() + " was refused: " + code + " " + detail);
                    refused.incrementAndGet();
                }
                default -> throw new ApiException("a new order cannot be unchanged");
            }
        } catch (ApiException failure) {
            givenUp.incrementAndGet();
            LOG.log(Level.DEBUG, () -> planned.reference() + " could not be placed", failure);
        }
    }

    private void sendAgain(PlannedOrder planned, Customers.OrderRequest request, SeededRandom random) {
        try {
            if (town.waits().wait(Duration.ofMillis(random.between(0, Math.toIntExact(REPEATS_WITHIN.toMillis()))))) {
                request.send();
            }
        } catch (ApiException failure) {
            LOG.log(Level.DEBUG, () -> planned.reference() + " could not be sent again", failure);
        }
    }

    private void afterPlacing(PlannedOrder planned, OrderJson order) {
        try {
            customers.afterPlacing(planned, order);
        } catch (ApiException failure) {
            LOG.log(Level.DEBUG, () -> planned.reference() + " could not be cancelled", failure);
        }
    }

    /// Polls the timeline until the order ends. The responses matter only to the connection's observer.
    private void follow(PlannedOrder planned, UUID orderId) {
        var until = town.clock().instant().plus(FOLLOWS_FOR);
        while (town.clock().instant().isBefore(until) && town.waits().wait(POLL_INTERVAL)) {
            try {
                var timeline = customers
                        .buyerOf(planned)
                        .get("/v1/orders/" + orderId + "/events?limit=200", TimelineJson.class);
                if (timeline.get().getItems().stream().anyMatch(TimelineFormat::ends)) {
                    return;
                }
            } catch (ApiException failure) {
                LOG.log(Level.DEBUG, () -> planned.reference() + " cannot be followed", failure);
            }
        }
    }

    private boolean waitUntil(Instant due) {
        var wait = Duration.between(town.clock().instant(), due);
        return wait.isPositive() ? town.waits().wait(wait) : town.waits().isActive();
    }
}

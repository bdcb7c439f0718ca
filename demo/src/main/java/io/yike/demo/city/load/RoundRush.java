package io.yike.demo.city.load;

import io.yike.contracts.common.model.TimeWindowJson;
import io.yike.contracts.order.model.NewRoundJson;
import io.yike.contracts.order.model.OrderJson;
import io.yike.contracts.order.model.RoundJson;
import io.yike.demo.city.Parallel;
import io.yike.demo.city.PlannedOrder;
import io.yike.demo.city.PlannedOrder.Fulfilment;
import io.yike.demo.city.PlannedOrder.Line;
import io.yike.demo.city.PlannedOrder.Payment;
import io.yike.demo.city.Town;
import io.yike.demo.city.api.ApiException;
import io.yike.demo.city.api.ApiResult.Success;
import io.yike.demo.city.district.Item;
import io.yike.demo.city.district.Item.Shelf;
import io.yike.demo.city.district.Shop;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/// Runs short group-buying rounds during a load run. Some rounds have more buyers than places, some have too few, and
/// some are cancelled. They use shops that accept automatically, whose points of sale pack every accepted order.
final class RoundRush implements SideLoad {

    private static final System.Logger LOG = System.getLogger(RoundRush.class.getName());

    private static final Duration ROUND_INTERVAL = Duration.ofSeconds(10);
    private static final Duration OPEN_FOR = Duration.ofSeconds(30);
    private static final Duration CANCELLED_AFTER = Duration.ofSeconds(25);
    private static final Duration BUYER_CANCELS_AFTER = Duration.ofSeconds(5);
    private static final Duration PACKING = Duration.ofHours(2);
    private static final int MOST_BUYERS = 10;

    /// The kinds of round, each with its minimum orders, maximum orders and number of buyers. Small limits keep
    /// the number of orders low. All buyers of a round order at the same time.
    private enum Plan {
        TOO_SMALL(4, 4, 3),
        OVERSUBSCRIBED(1, 3, MOST_BUYERS),
        CANCELLED(1, 2, 5);

        private final int fewest;
        private final int most;
        private final int buyers;

        Plan(int fewest, int most, int buyers) {
            this.fewest = fewest;
            this.most = most;
            this.buyers = buyers;
        }
    }

    private final Town town;
    private final Customers customers;
    private final Executor people;
    private final String label;
    private final List<Shop> shops;
    private final AtomicInteger opened = new AtomicInteger();
    private final AtomicInteger joined = new AtomicInteger();
    private final AtomicInteger refused = new AtomicInteger();

    /// @param people runs the buyers' later actions, such as paying or cancelling
    RoundRush(Town town, Customers customers, Executor people, String label) {
        this.town = town;
        this.customers = customers;
        this.people = people;
        this.label = label;
        this.shops = town.district().shops().stream()
                .filter(shop -> shop.autoAccept() && shop.neverCloses())
                .toList();
    }

    /// Opens and fills one round of each plan.
    ///
    /// @throws ApiException if the buyers did not compete for a last place
    void start() {
        if (shops.isEmpty()) {
            throw new ApiException("no shop can hold a round; use another seed");
        }
        int plans = Plan.values().length;
        Parallel.map(IntStream.range(0, plans).boxed().toList(), plans, number -> {
            openAndFillRound(number);
            return number;
        });
        if (refused.get() == 0) {
            throw new ApiException("no buyer found a round full: " + summary());
        }
    }

    /// Opens further rounds at a fixed interval. The last ones close after this method has returned.
    @Override
    public void repeatWhile(BooleanSupplier condition) {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int next = 0; town.waits().wait(ROUND_INTERVAL) && condition.getAsBoolean(); next++) {
                int number = Plan.values().length + next;
                threads.execute(() -> runIgnoringApiErrors(() -> openAndFillRound(number)));
            }
        }
    }

    @Override
    public String summary() {
        return "%d rounds opened; %d orders joined them, and %d found one full"
                .formatted(opened.get(), joined.get(), refused.get());
    }

    private void openAndFillRound(int number) {
        Shop shop = shops.get(number % shops.size());
        Plan plan = Plan.values()[number % Plan.values().length];
        Item item = shop.stock().stream()
                .filter(stocked -> stocked.item().shelf() == Shelf.DRINKS)
                .max(Comparator.comparingInt(Shop.Stocked::pieces))
                .orElseThrow()
                .item();
        var closesAt = town.clock().instant().plus(OPEN_FOR).atOffset(ZoneOffset.UTC);
        var form = new NewRoundJson(
                town.storeId(shop),
                item.label(),
                List.of(item.sku()),
                closesAt,
                new TimeWindowJson(
                        closesAt.plus(PACKING), closesAt.plus(PACKING).plusHours(1)),
                plan.fewest,
                plan.most);
        var storeClient = town.storeClientOf(shop);
        UUID roundId = storeClient
                .post("/v1/rounds", label + "-round-" + number, form, RoundJson.class)
                .get()
                .getRoundId();
        opened.incrementAndGet();
        try (var buyers = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int buyer = 1; buyer <= plan.buyers; buyer++) {
                var planned = planOrder(number * MOST_BUYERS + buyer, item);
                buyers.execute(() -> runIgnoringApiErrors(() -> join(planned, roundId)));
            }
        }
        if (plan == Plan.CANCELLED) {
            people.execute(() -> runIgnoringApiErrors(() -> cancelLater(shop, roundId)));
        }
    }

    /// Cancels the round after a delay. Injected faults may delay the request until after the round has closed.
    private void cancelLater(Shop shop, UUID roundId) {
        if (town.waits().wait(CANCELLED_AFTER)) {
            town.storeClientOf(shop)
                    .post("/v1/rounds/" + roundId + "/cancel", Map.of(), RoundJson.class)
                    .get();
        }
    }

    /// Plans a buyer's order for a round. Every second token payment becomes a wallet payment, see
    /// [WalletPayers#troublesome].
    private PlannedOrder planOrder(int number, Item item) {
        var households = town.district().households();
        return new PlannedOrder(
                "%s-%05d".formatted(label, number),
                new Fulfilment.Pickup(),
                households.get(number % households.size()),
                List.of(new Line(item, 1, true)),
                number % 3 == 0 ? new Payment.Cash() : new Payment.Provider("tok_ok"),
                false,
                false,
                number % 7 == 0 ? Optional.of(BUYER_CANCELS_AFTER) : Optional.empty());
    }

    private void join(PlannedOrder planned, UUID roundId) {
        var answer = customers.requestInRound(planned, roundId).send();
        if (answer instanceof Success<OrderJson>(var order, var _)) {
            joined.incrementAndGet();
            people.execute(() -> runIgnoringApiErrors(() -> customers.afterPlacing(planned, order)));
        } else if (answer.refusedWith("round_full")) {
            refused.incrementAndGet();
        }
    }

    private static void runIgnoringApiErrors(Runnable requests) {
        try {
            requests.run();
        } catch (ApiException failure) {
            LOG.log(Level.DEBUG, "a request of a round failed", failure);
        }
    }
}

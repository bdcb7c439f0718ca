package io.yike.local.city;

import io.yike.contracts.order.model.NewRoundJson;
import io.yike.contracts.order.model.OrderJson;
import io.yike.contracts.order.model.RoundJson;
import io.yike.contracts.order.model.TimeWindowJson;
import io.yike.local.city.Wish.Payment;
import io.yike.local.city.Wish.Wanted;
import io.yike.local.city.Wish.Way;
import io.yike.local.city.api.Answer.Given;
import io.yike.local.city.api.ApiException;
import io.yike.local.city.district.Item;
import io.yike.local.city.district.Item.Shelf;
import io.yike.local.city.district.Shop;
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
import java.util.stream.IntStream;

/// Short rounds beside a rush: some have more buyers than places, some too few, and some are cancelled.
/// They are at shops that accept by themselves, whose tills pack whatever is accepted.
final class RoundRush implements SideLoad {

    private static final System.Logger LOG = System.getLogger(RoundRush.class.getName());

    private static final Duration EVERY = Duration.ofSeconds(10);
    private static final Duration OPEN_FOR = Duration.ofSeconds(30);
    private static final Duration CANCELLED_AFTER = Duration.ofSeconds(25);
    private static final Duration LEAVES_AFTER = Duration.ofSeconds(5);
    private static final Duration PACKING = Duration.ofHours(2);
    private static final int MOST_BUYERS = 10;

    /// Few places keep the number of orders low. The buyers of a round order at the same moment.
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
    private final AtomicInteger turnedAway = new AtomicInteger();

    /// @param people who pay or leave after they have joined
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
        Together.each(IntStream.range(0, plans).boxed().toList(), plans, number -> {
            hold(number);
            return number;
        });
        if (turnedAway.get() == 0) {
            throw new ApiException("no buyer found a round full: " + summary());
        }
    }

    /// Opens only rounds that close within that time.
    @Override
    public void repeatFor(Duration time) {
        long rounds = time.minus(OPEN_FOR).minus(EVERY).dividedBy(EVERY);
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int next = 0; next < rounds && town.patience().wait(EVERY); next++) {
                int number = Plan.values().length + next;
                threads.execute(() -> tolerating(() -> hold(number)));
            }
        }
    }

    @Override
    public String summary() {
        return "%d rounds opened; %d orders joined them, and %d found one full"
                .formatted(opened.get(), joined.get(), turnedAway.get());
    }

    private void hold(int number) {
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
        var till = town.tillOf(shop);
        UUID roundId = till.post("/v1/rounds", label + "-round-" + number, form, RoundJson.class)
                .get()
                .getRoundId();
        opened.incrementAndGet();
        try (var buyers = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int buyer = 1; buyer <= plan.buyers; buyer++) {
                var wish = wish(number * MOST_BUYERS + buyer, item);
                buyers.execute(() -> tolerating(() -> join(wish, roundId)));
            }
        }
        if (plan == Plan.CANCELLED) {
            people.execute(() -> tolerating(() -> cancelLater(shop, roundId)));
        }
    }

    /// Depending on the faults, this comes before or after the close.
    private void cancelLater(Shop shop, UUID roundId) {
        if (town.patience().wait(CANCELLED_AFTER)) {
            town.tillOf(shop)
                    .post("/v1/rounds/" + roundId + "/cancel", Map.of(), RoundJson.class)
                    .get();
        }
    }

    /// Every other token payer uses a wallet instead, see [WalletPayers#troublesome].
    private Wish wish(int number, Item item) {
        var households = town.district().households();
        return new Wish(
                "%s-%05d".formatted(label, number),
                new Way.Fetched(),
                households.get(number % households.size()),
                List.of(new Wanted(item, 1, true)),
                number % 3 == 0 ? new Payment.Cash() : new Payment.Provider("tok_ok"),
                false,
                false,
                number % 7 == 0 ? Optional.of(LEAVES_AFTER) : Optional.empty());
    }

    private void join(Wish wish, UUID roundId) {
        var answer = customers.joining(wish, roundId).send();
        if (answer instanceof Given<OrderJson>(var order, var _)) {
            joined.incrementAndGet();
            people.execute(() -> tolerating(() -> customers.afterwards(wish, order)));
        } else if (answer.refusedWith("round_full")) {
            turnedAway.incrementAndGet();
        }
    }

    private static void tolerating(Runnable requests) {
        try {
            requests.run();
        } catch (ApiException lost) {
            LOG.log(Level.DEBUG, "a request of a round failed", lost);
        }
    }
}

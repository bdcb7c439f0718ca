package io.yike.local.city;

import io.yike.contracts.order.model.OrderJson;
import io.yike.local.city.api.Answer;
import io.yike.local.city.api.Answer.Given;
import io.yike.local.city.api.ApiException;
import io.yike.local.city.district.Shop;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import tools.jackson.databind.JsonNode;

/// Subsidised lunches beside a rush. Each household tries to get four lunches where two are allowed, and each
/// card is used twice at the same moment. Before that, every other household cancels a lunch.
final class CanteenRush {

    private static final System.Logger LOG = System.getLogger(CanteenRush.class.getName());
    private static final Duration EVERY = Duration.ofSeconds(15);

    private final Town town;
    private final String label;
    private final AtomicInteger ordered = new AtomicInteger();
    private final AtomicInteger refused = new AtomicInteger();

    CanteenRush(Town town, String label) {
        this.town = town;
        this.label = label;
    }

    /// Serves households for that long, and returns a line for the console.
    String run(Duration time) {
        var until = town.clock().instant().plus(time).minus(EVERY);
        tolerating(() -> {
            var canteen = Canteen.open(town, shop(), label);
            try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
                for (int next = 0;
                        town.clock().instant().isBefore(until)
                                && town.patience().wait(EVERY);
                        next++) {
                    int number = next;
                    threads.execute(() -> tolerating(() -> serve(canteen, number)));
                }
            }
        });
        return "%d lunches ordered under a programme; %d refused at a household's limit"
                .formatted(ordered.get(), refused.get());
    }

    private Shop shop() {
        return town.district().shops().stream()
                .filter(shop -> shop.autoAccept() && shop.neverCloses())
                .findFirst()
                .orElseGet(() -> Players.shop(town.district()));
    }

    private void serve(Canteen canteen, int number) {
        String household = label + "-" + number;
        String first = canteen.enrol(UUID.randomUUID(), "Member A", household);
        String second = canteen.enrol(UUID.randomUUID(), "Member B", household);
        if (number % 2 == 0
                && counted(canteen.order(household + "-left", first, false))
                        instanceof Given<OrderJson>(var order, var _)) {
            town.tillOf(canteen.shop())
                    .post(
                            "/v1/orders/" + order.getOrderId() + "/cancel",
                            household + "-cancel",
                            Map.of("reason", "changed_mind"),
                            JsonNode.class);
        }
        List<String> cards = List.of(first, first, second, second);
        try (var counters = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int next = 0; next < cards.size(); next++) {
                int turn = next;
                counters.execute(
                        () -> tolerating(() -> counted(canteen.order(household + "-" + turn, cards.get(turn), true))));
            }
        }
    }

    private Answer<OrderJson> counted(Answer<OrderJson> answer) {
        if (answer instanceof Given) {
            ordered.incrementAndGet();
        } else if (answer.refusedWith("allowance_used")) {
            refused.incrementAndGet();
        }
        return answer;
    }

    private static void tolerating(Runnable requests) {
        try {
            requests.run();
        } catch (ApiException lost) {
            LOG.log(Level.WARNING, "A request of the meal programme failed: {0}", lost.getMessage());
        }
    }
}

package io.yike.demo.city.load;

import io.yike.contracts.order.model.OrderJson;
import io.yike.demo.city.Canteen;
import io.yike.demo.city.Players;
import io.yike.demo.city.Town;
import io.yike.demo.city.api.ApiException;
import io.yike.demo.city.api.ApiResult;
import io.yike.demo.city.api.ApiResult.Success;
import io.yike.demo.city.district.Shop;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import tools.jackson.databind.JsonNode;

/// Orders subsidised lunches during a load run. Each household orders four lunches at once, although only two are
/// allowed. Every second household first cancels a lunch. The other households use a single card, so their orders also
/// compete for its subsidy.
final class CanteenRush implements SideLoad {

    private static final System.Logger LOG = System.getLogger(CanteenRush.class.getName());
    private static final Duration HOUSEHOLD_INTERVAL = Duration.ofSeconds(15);
    private static final int FIRST_HOUSEHOLDS = 2;

    private final Town town;
    private final String label;
    private final Canteen canteen;
    private final AtomicInteger ordered = new AtomicInteger();
    private final AtomicInteger refused = new AtomicInteger();

    private CanteenRush(Town town, String label, Canteen canteen) {
        this.town = town;
        this.label = label;
        this.canteen = canteen;
    }

    /// Opens the canteen and serves one household of each kind.
    ///
    /// @throws ApiException if the orders did not compete for a last lunch
    static CanteenRush start(Town town, String label) {
        var rush = new CanteenRush(town, label, Canteen.open(town, shop(town), label));
        for (int number = 0; number < FIRST_HOUSEHOLDS; number++) {
            rush.serve(number);
        }
        if (rush.refused.get() == 0) {
            throw new ApiException("no household reached its limit: " + rush.summary());
        }
        return rush;
    }

    @Override
    public void repeatWhile(BooleanSupplier condition) {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int next = FIRST_HOUSEHOLDS;
                    town.waits().wait(HOUSEHOLD_INTERVAL) && condition.getAsBoolean();
                    next++) {
                int number = next;
                threads.execute(() -> runIgnoringApiErrors(() -> serve(number)));
            }
        }
    }

    @Override
    public String summary() {
        return "%d lunches ordered under a programme; %d refused at a household's limit"
                .formatted(ordered.get(), refused.get());
    }

    static Shop shop(Town town) {
        return town.district().shops().stream()
                .filter(shop -> shop.autoAccept() && shop.neverCloses())
                .findFirst()
                .orElseGet(() -> Players.shop(town.district()));
    }

    private void serve(int number) {
        String household = label + "-" + number;
        String first = canteen.enrol(UUID.randomUUID(), "Member A", household);
        String second = number % 2 == 0 ? canteen.enrol(UUID.randomUUID(), "Member B", household) : first;
        if (number % 2 == 0
                && countOutcome(canteen.order(household + "-left", first, false))
                        instanceof Success<OrderJson>(var order, var _)) {
            town.storeClientOf(canteen.shop())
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
                counters.execute(() -> runIgnoringApiErrors(
                        () -> countOutcome(canteen.order(household + "-" + turn, cards.get(turn), true))));
            }
        }
    }

    private ApiResult<OrderJson> countOutcome(ApiResult<OrderJson> answer) {
        if (answer instanceof Success) {
            ordered.incrementAndGet();
        } else if (answer.refusedWith("allowance_used")) {
            refused.incrementAndGet();
        }
        return answer;
    }

    private static void runIgnoringApiErrors(Runnable requests) {
        try {
            requests.run();
        } catch (ApiException failure) {
            LOG.log(Level.WARNING, "A request of the meal programme failed: {0}", failure.getMessage());
        }
    }
}

package io.yike.demo.city.setup;

import io.yike.contracts.order.model.DestinationJson;
import io.yike.contracts.order.model.OrderJson;
import io.yike.contracts.order.model.OrderStateJson;
import io.yike.contracts.order.model.PlaceOrderRequestJson;
import io.yike.contracts.order.model.QuoteJson;
import io.yike.contracts.order.model.QuoteRequestJson;
import io.yike.demo.city.Parallel;
import io.yike.demo.city.Town;
import io.yike.demo.city.api.ApiClient;
import io.yike.demo.city.api.ApiResult.Refused;
import io.yike.demo.city.api.ApiResult.Success;
import io.yike.demo.city.load.SimulatedDay;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import tools.jackson.databind.JsonNode;

/// The steps that a city needs if its checkouts pay the stores.
public final class DirectPayees {

    private static final System.Logger LOG = System.getLogger(DirectPayees.class.getName());
    private static final int REGISTERED_AT_ONCE = 4;
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(10);
    private static final int MOST_POLLS = 24;

    /// WeChat Pay is asked for the share a minute after the order ends, and reports it 15 s later. With the poll
    /// interval, some refunds come before that report and some after it.
    private static final Duration REFUND_AFTER = Duration.ofSeconds(70);

    /// The time for the refund and the return of the share to reach the wallet.
    private static final Duration SETTLES_WITHIN = Duration.ofSeconds(10);

    private DirectPayees() {}

    /// Gives every shop a confirmed account at both wallets. WeChat Pay deducts the city's share; Alipay cannot.
    public static void register(Town town) {
        Parallel.map(town.shops().keySet(), REGISTERED_AT_ONCE, storeId -> {
            String subMerchant = "19%07d1".formatted(Math.floorMod(storeId.hashCode(), 10_000_000));
            register(
                    town,
                    storeId,
                    "wechatpay",
                    Map.of("merchantId", subMerchant, "deducts", true, "ways", Map.of("wechat_h5", true)));
            register(town, storeId, "alipay", Map.of("merchantId", storeId.toString()));
            return storeId;
        });
    }

    /// Lets the operator refund a completed order after its deduction: in full, or 2.00 of its delivery fee. The store
    /// then owes less, and the difference must go back to it.
    public static void refundAfterDeduction(Town town, String reference, UUID orderId) {
        String order = "/v1/orders/" + orderId;
        if (completes(town, order) && town.waits().wait(REFUND_AFTER)) {
            Map<String, Object> refund = Math.floorMod(reference.hashCode(), 3) == 0
                    ? Map.of("reason", "late", "fault", "nobody", "amount", Map.of("amount", 200, "currency", "CNY"))
                    : Map.of("reason", "goodwill", "fault", "nobody");
            town.operator()
                    .post(order + "/refunds", reference + "-refund", refund, JsonNode.class)
                    .get();
            town.waits().wait(SETTLES_WITHIN);
        }
    }

    private static boolean completes(Town town, String order) {
        for (int poll = 0; poll < MOST_POLLS && town.waits().wait(POLL_INTERVAL); poll++) {
            OrderStateJson state =
                    town.operator().get(order, OrderJson.class).get().getState();
            if (!SimulatedDay.UNDER_WAY.contains(state)) {
                return state == OrderStateJson.COMPLETED;
            }
        }
        return false;
    }

    /// Ties an order to the store of a quote. Without such a store, the order is left to be refused.
    public static void nameStore(ApiClient buyer, String reference, PlaceOrderRequestJson order) {
        DestinationJson destination = order.getDestination();
        var request = new QuoteRequestJson(order.getFulfilment(), order.getLines())
                .kind(order.getKind())
                .storeId(order.getStoreId())
                .roundId(order.getRoundId())
                .window(order.getWindow())
                .destination(destination == null ? null : destination.getPoint());
        var answer = buyer.post("/v1/quotes", reference + "-quote", request, QuoteJson.class);
        if (answer instanceof Success<QuoteJson>(var quote, var _)) {
            order.quoteId(quote.getQuoteId()).onlyStoreId(order.getStoreId() == null ? quote.getStoreId() : null);
        } else if (answer instanceof Refused<QuoteJson> refused && refused.status() == 400) {
            LOG.log(Level.WARNING, () -> "The quote request of " + reference + " is invalid: " + refused);
        }
    }

    private static void register(Town town, UUID storeId, String provider, Map<String, Object> entry) {
        String path = "/v1/payment-methods/stores/" + storeId + "/merchants/" + provider;
        town.operator().put(path, entry, JsonNode.class).get();
        town.operator().put(path + "/confirmation", entry, JsonNode.class).get();
    }
}

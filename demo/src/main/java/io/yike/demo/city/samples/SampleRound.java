package io.yike.demo.city.samples;

import io.yike.contracts.common.model.TimeWindowJson;
import io.yike.contracts.order.model.BasketLineJson;
import io.yike.contracts.order.model.FulfilmentJson;
import io.yike.contracts.order.model.NewRoundJson;
import io.yike.contracts.order.model.OrderJson;
import io.yike.contracts.order.model.PaymentInstructionJson;
import io.yike.contracts.order.model.PaymentMethodJson;
import io.yike.contracts.order.model.PlaceOrderRequestJson;
import io.yike.contracts.order.model.PriceJson;
import io.yike.contracts.order.model.RoundJson;
import io.yike.contracts.order.model.RoundPageJson;
import io.yike.contracts.order.model.RoundStateJson;
import io.yike.demo.city.Players;
import io.yike.demo.city.StoreRequests;
import io.yike.demo.city.Town;
import io.yike.demo.city.api.ApiResult;
import io.yike.demo.city.district.Name;
import io.yike.demo.city.history.Backdating;
import java.time.Duration;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/// Opens a sample group-buying round at the featured shop, three orders short of its minimum. It sells a separate
/// item, so the shop's other stock does not change.
final class SampleRound {

    private static final String SKU = "round-mandarins";
    private static final Name MANDARINS = new Name("果园直发砂糖橘", "Orchard mandarins");
    private static final long PRICE_FEN = 2_290;
    private static final int STOCK = 300;
    private static final int ORDERS = 17;
    private static final int MIN_ORDERS = 20;
    private static final int MAX_ORDERS = 60;
    private static final Duration BETWEEN_ORDERS = Duration.ofMinutes(127);

    private final Town town;
    private final Backdating backdating;

    /// The idempotency key of the round that this start opens.
    private final String key = "sample-" + UUID.randomUUID();

    /// That round. Its retry sends the same requests.
    private @Nullable NewRoundJson form;

    SampleRound(Town town, Backdating backdating) {
        this.town = town;
        this.backdating = backdating;
    }

    /// Opens the round and places its orders, unless the round of an earlier start is still open.
    void topUp() {
        if (form == null && isOpen()) {
            return;
        }
        var today = LocalDate.ofInstant(town.clock().instant(), StoreRequests.ZONE);
        var terms = form == null ? prepare(today.plusDays(1)) : form;
        form = terms;
        var roundId = open(terms).getRoundId();
        var joinedAt = at(today.minusDays(2), 9).toInstant();
        for (int number = 1; number <= ORDERS; number++) {
            var order = join(roundId, number);
            // A visitor may have ended the round, or taken its last place.
            if (order instanceof ApiResult.Refused && (order.refusedWith("round_full") || !isOpen())) {
                return;
            }
            joinedAt = joinedAt.plus(BETWEEN_ORDERS);
            backdating.waitingOrder(order.get().getOrderId(), joinedAt);
        }
    }

    private boolean isOpen() {
        var shop = Players.shop(town.district());
        return town
                .storeClientOf(shop)
                .get("/v1/rounds?storeId=" + town.storeId(shop), RoundPageJson.class)
                .get()
                .getItems()
                .stream()
                .anyMatch(round -> round.getState() == RoundStateJson.OPEN
                        && round.getSkus().contains(SKU));
    }

    /// Stocks the round's item, and returns its terms.
    private NewRoundJson prepare(LocalDate tomorrow) {
        var shop = Players.shop(town.district());
        var storeId = town.storeId(shop);
        var storeClient = town.storeClientOf(shop);
        storeClient
                .put(
                        "/v1/stores/" + storeId + "/items/" + SKU,
                        Map.of(
                                "name",
                                MANDARINS.zh(),
                                "secondName",
                                MANDARINS.en(),
                                "size",
                                "2.5 kg",
                                "picture",
                                "goods/fruit/orange",
                                "price",
                                price(),
                                "onHand",
                                STOCK,
                                "kept",
                                true),
                        JsonNode.class)
                .get();
        return new NewRoundJson(
                        storeId,
                        MANDARINS.zh(),
                        List.of(SKU),
                        at(tomorrow, 20),
                        new TimeWindowJson(at(tomorrow.plusDays(1), 9), at(tomorrow.plusDays(1), 11)),
                        MIN_ORDERS,
                        MAX_ORDERS)
                .secondTitle(MANDARINS.en())
                .place("南门")
                .secondPlace("South gate");
    }

    private ApiResult<OrderJson> join(UUID roundId, int number) {
        var line = new BasketLineJson(SKU, number % 4 == 0 ? 2 : 1)
                .unitPrice(price())
                .name(MANDARINS.zh());
        var payment = number % 5 == 0
                ? new PaymentInstructionJson(PaymentMethodJson.CASH)
                : new PaymentInstructionJson(PaymentMethodJson.PROVIDER).token("tok_ok");
        return town.smallPlatform()
                .post(
                        "/v1/orders",
                        roundId + "-" + number,
                        new PlaceOrderRequestJson(FulfilmentJson.PICKUP, List.of(line), payment).roundId(roundId),
                        OrderJson.class);
    }

    private static PriceJson price() {
        return new PriceJson(PRICE_FEN, StoreRequests.CURRENCY);
    }

    /// Opens the round. Retries, because a new item takes a moment to reach the catalogue.
    private RoundJson open(NewRoundJson terms) {
        var storeClient = town.storeClientOf(Players.shop(town.district()));
        var opened = storeClient.post("/v1/rounds", key, terms, RoundJson.class);
        for (int left = 20; left > 0 && isTooEarly(opened) && town.waits().wait(Duration.ofMillis(500)); left--) {
            opened = storeClient.post("/v1/rounds", key, terms, RoundJson.class);
        }
        return opened.get();
    }

    private static boolean isTooEarly(ApiResult<RoundJson> opened) {
        return opened.refusedWith("item_not_carried") || opened.refusedWith("round_not_serviceable");
    }

    private static OffsetDateTime at(LocalDate day, int hour) {
        return day.atTime(hour, 0).atZone(StoreRequests.ZONE).toOffsetDateTime();
    }
}

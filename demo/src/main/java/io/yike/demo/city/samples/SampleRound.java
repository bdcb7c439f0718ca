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
import java.time.Duration;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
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

    private SampleRound() {}

    /// Opens the round and places its orders, unless the shop already has an open round.
    ///
    /// @return the ids of the new orders
    static List<UUID> topUp(Town town) {
        var shop = Players.shop(town.district());
        var storeId = town.storeId(shop);
        var storeClient = town.storeClientOf(shop);
        var rounds = storeClient
                .get("/v1/rounds?storeId=" + storeId, RoundPageJson.class)
                .get();
        if (rounds.getItems().stream().anyMatch(round -> round.getState() == RoundStateJson.OPEN)) {
            return List.of();
        }
        var price = new PriceJson(PRICE_FEN, StoreRequests.CURRENCY);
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
                                price,
                                "onHand",
                                STOCK,
                                "kept",
                                true),
                        JsonNode.class)
                .get();
        var tomorrow =
                LocalDate.ofInstant(town.clock().instant(), StoreRequests.ZONE).plusDays(1);
        var form = new NewRoundJson(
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
        var roundId = open(town, form).getRoundId();
        var orderIds = new ArrayList<UUID>();
        for (int number = 1; number <= ORDERS; number++) {
            var line = new BasketLineJson(SKU, number % 4 == 0 ? 2 : 1)
                    .unitPrice(price)
                    .name(MANDARINS.zh());
            var payment = number % 5 == 0
                    ? new PaymentInstructionJson(PaymentMethodJson.CASH)
                    : new PaymentInstructionJson(PaymentMethodJson.PROVIDER).token("tok_ok");
            var order = town.smallPlatform()
                    .post(
                            "/v1/orders",
                            roundId + "-" + number,
                            new PlaceOrderRequestJson(FulfilmentJson.PICKUP, List.of(line), payment).roundId(roundId),
                            OrderJson.class)
                    .get();
            orderIds.add(order.getOrderId());
        }
        return orderIds;
    }

    /// Opens the round. Retries, because a new item takes a moment to reach the catalogue.
    private static RoundJson open(Town town, NewRoundJson form) {
        var storeClient = town.storeClientOf(Players.shop(town.district()));
        var key = "sample-" + UUID.randomUUID();
        var opened = storeClient.post("/v1/rounds", key, form, RoundJson.class);
        for (int left = 20; left > 0 && isTooEarly(opened) && town.waits().wait(Duration.ofMillis(500)); left--) {
            opened = storeClient.post("/v1/rounds", key, form, RoundJson.class);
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

package io.yike.pages;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Previews and takes the refunds of an order with two milks for 8.90 each and a delivery fee of 7.20.
final class FakeRefunds {

    private static final JsonMapper JSON = JsonMapper.shared();
    private static final Map<String, Integer> PIECE_PRICES = Map.of("1", 890, "delivery_fee", 720);

    /// The bodies of the refunds that were confirmed.
    final List<JsonNode> sent = new CopyOnWriteArrayList<>();

    private final String currency;
    private final List<String> bearers;

    /// @param bearers the first is suggested, except that `city` is for goodwill
    FakeRefunds(FakePlatform platform, String order, String currency, String... bearers) {
        this.currency = currency;
        this.bearers = List.of(bearers);
        platform.stubs.put("POST " + order + "/refund-previews", body -> preview(JSON.valueToTree(body)));
        platform.stubs.put("POST " + order + "/refunds", body -> {
            sent.add(JSON.valueToTree(body));
            return Map.of();
        });
    }

    private Map<String, Object> preview(JsonNode request) {
        int ticked = request.path("items")
                .valueStream()
                .mapToInt(item -> PIECE_PRICES.getOrDefault(item.path("itemId").asString(), 0)
                        * item.path("quantity").asInt())
                .sum();
        int amount = request.at("/amount/amount").asInt(ticked == 0 ? 2500 : ticked);
        boolean isGoodwill = request.path("reason").asString().equals("goodwill") && bearers.contains("city");
        String bearer = request.path("bearer").asString(isGoodwill ? "city" : bearers.getFirst());
        return Map.of(
                "refundable", money(2500),
                "items",
                        List.of(
                                Map.of("itemId", "1", "name", "Milk", "quantity", 2, "amount", money(1780)),
                                Map.of("itemId", "delivery_fee", "quantity", 1, "amount", money(720))),
                "amount", money(amount),
                "to", "original_payment",
                "bearer", bearer,
                "bearers",
                        bearers.stream()
                                .map(each -> Map.of("bearer", each, "party", party(each)))
                                .toList(),
                "shares", List.of(Map.of("party", party(bearer), "amount", money(amount))),
                "settlesClaim", false);
    }

    private static String party(String bearer) {
        return bearer.equals("city") ? bearer : bearer + ":s1";
    }

    private Map<String, Object> money(int amount) {
        return Map.of("amount", amount, "currency", currency);
    }
}

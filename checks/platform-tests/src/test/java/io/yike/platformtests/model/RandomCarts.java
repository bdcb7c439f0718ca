package io.yike.platformtests.model;

import static io.yike.platformtests.model.District.OPERATOR;
import static io.yike.platformtests.model.District.money;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import tools.jackson.databind.JsonNode;

/// Orders every item that a resident is shown, in random carts, from stores with different goods, prices and specials.
/// It sends the shop's requests, and compares the accepted orders with the shelf and the cart.
final class RandomCarts {

    /// Out of reach of every [District].
    private static final Map<String, Double> HOME = Map.of("lat", 35.0, "lng", 110.0);

    private final SteppedServices services;
    private final Random random;
    private final String buyer = "resident:" + UUID.randomUUID();

    private record Pick(String sku, int quantity, String storeId, long price, boolean pinned) {

        Pick pin() {
            return new Pick(sku, quantity, storeId, price, true);
        }

        Map<String, Object> line() {
            return Map.of(
                    "sku", sku, "quantity", quantity, "storeId", storeId, "shownPrice", money(price), "pinned", pinned);
        }
    }

    RandomCarts(SteppedServices services, long seed) {
        this.services = services;
        this.random = new Random(seed);
    }

    void run() {
        List<String> stores = List.of(openStore(0), openStore(1), openStore(2));
        services.pass(Duration.ofSeconds(2));
        List<Pick> shown = new ArrayList<>(shelf("&special=true&everySpecial=true"));
        assertThat(shown).hasSize(stores.size());
        shown.addAll(shelf(""));
        shown.addAll(shelf("&onlyStoreId=" + stores.getLast()));
        Collections.shuffle(shown, random);
        while (!shown.isEmpty()) {
            List<Pick> cart = new ArrayList<>();
            Set<String> skus = new HashSet<>();
            while (!shown.isEmpty()
                    && cart.size() < 5
                    && skus.add(shown.getLast().sku())) {
                cart.add(shown.removeLast());
            }
            buy(cart);
        }
    }

    /// Each store has an item of its own, some of the common ones, and one special.
    private String openStore(int number) {
        Map<String, Object> profile = Map.of(
                "name",
                "Store " + number,
                "address",
                "1 Market Street",
                "point",
                Map.of("lat", 35.002 + number * 0.006, "lng", 110.0),
                "timeZone",
                Shop.ZONE.getId(),
                "hours",
                Shop.hours(Set.of()),
                "reach",
                Map.of("radiusMetres", 3000),
                "loadCap",
                100,
                "autoAccept",
                true,
                "ownDelivery",
                "always");
        String id = services.stores
                .post(OPERATOR, "/v1/stores", profile)
                .ok()
                .path("id")
                .asString();
        List<String> goods = new ArrayList<>(List.of("rice", "milk", "tea", "soap", "salt"));
        Collections.shuffle(goods, random);
        goods.addFirst(List.of("gourd", "baguette", "noodles").get(number));
        String items = "/v1/stores/" + id + "/items/";
        for (String sku : goods.subList(0, 4)) {
            services.stores
                    .put(
                            "store:" + id,
                            items + sku,
                            Map.of("name", sku, "price", money(500 + 50L * random.nextInt(4)), "onHand", 50))
                    .ok();
        }
        services.stores
                .put(
                        "store:" + id,
                        items + goods.get(1) + "/special-price",
                        Map.of(
                                "price",
                                money(300L + number),
                                "until",
                                services.now().plusSeconds(3600)))
                .ok();
        return id;
    }

    private List<Pick> shelf(String query) {
        return services
                .stores
                .get(buyer, "/v1/products?lat=35&lng=110&limit=100" + query)
                .ok()
                .findValues("sizes")
                .stream()
                .flatMap(JsonNode::valueStream)
                .map(size -> new Pick(
                        size.path("sku").asString(),
                        1 + random.nextInt(3),
                        size.path("storeId").asString(),
                        size.at("/price/amount").asLong(),
                        size.has("formerPrice") || query.contains("onlyStoreId")))
                .toList();
    }

    /// Plans the cart. If a line would cost more at the cart's store, the buyer taps "Order it separately".
    private JsonNode groupsOf(List<Pick> cart) {
        JsonNode groups = services.stores
                .post(
                        buyer,
                        "/v1/cart-plans",
                        Map.of(
                                "destination",
                                HOME,
                                "fulfilment",
                                "delivery",
                                "lines",
                                cart.stream().map(Pick::line).toList()))
                .ok()
                .path("groups");
        for (JsonNode line : groups.findParents("index")) {
            int index = line.path("index").asInt();
            Pick pick = cart.get(index);
            long price = line.at("/price/amount").asLong();
            if (pick.pinned()) {
                assertThat(price).as("%s", pick).isEqualTo(pick.price());
            } else if (price > pick.price()) {
                cart.set(index, pick.pin());
                return groupsOf(cart);
            }
        }
        return groups;
    }

    private void buy(List<Pick> cart) {
        JsonNode groups = groupsOf(cart);
        Map<String, Long> cartPrices = new LinkedHashMap<>();
        List<String> orderIds = new ArrayList<>();
        long cartTotal = 0;
        for (JsonNode group : groups) {
            List<Map<String, Object>> lines = new ArrayList<>();
            long goods = 0;
            for (JsonNode line : group.path("lines")) {
                Pick pick = cart.get(line.path("index").asInt());
                long price = line.at("/price/amount").asLong();
                lines.add(Map.of("sku", pick.sku(), "quantity", pick.quantity()));
                cartPrices.put(pick.sku(), price);
                goods += price * pick.quantity();
            }
            cartTotal += goods + shownFee(group.path("seller"), goods);
            orderIds.add(place(group.at("/seller/storeId").asString(), lines));
        }
        services.pass(Duration.ofSeconds(2));

        Map<String, Long> paidPrices = new LinkedHashMap<>();
        long paid = 0;
        for (String id : orderIds) {
            JsonNode order = services.orders.get(buyer, "/v1/orders/" + id).ok();
            assertThat(order.path("state").asString()).as("%s", order).isEqualTo("accepted");
            order.path("lines")
                    .forEach(line -> paidPrices.put(
                            line.path("sku").asString(),
                            line.at("/filled/unitPrice/amount").asLong()));
            paid += order.at("/total/amount").asLong();
        }
        assertThat(paidPrices).as("The prices of %s", cart).hasSize(cart.size()).isEqualTo(cartPrices);
        assertThat(paid).as("The total of %s", cart).isEqualTo(cartTotal);
    }

    private long shownFee(JsonNode seller, long goods) {
        JsonNode terms = services.orders
                .get(
                        buyer,
                        "/v1/delivery-fee?distanceMetres="
                                + seller.path("distanceMetres").asInt())
                .ok();
        return goods > terms.at("/freeAbove/amount").asLong(Long.MAX_VALUE)
                ? 0
                : terms.at("/fee/amount").asLong();
    }

    private String place(String storeId, List<Map<String, Object>> lines) {
        Map<String, Object> request = new HashMap<>(
                Map.of("fulfilment", "delivery", "destination", HOME, "onlyStoreId", storeId, "lines", lines));
        request.put(
                "quoteId",
                services.orders.post(buyer, "/v1/quotes", request).ok().path("quoteId"));
        request.put("destination", Map.of("point", HOME, "address", District.ADDRESS));
        request.put("recipient", District.RECIPIENT);
        request.put("payment", Map.of("method", "cash"));
        return services.orders
                .post(buyer, "/v1/orders", request)
                .ok()
                .path("orderId")
                .asString();
    }
}

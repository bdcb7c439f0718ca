package io.yike.platformtests.model;

import static io.yike.platformtests.model.District.OPERATOR;
import static io.yike.platformtests.model.District.money;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// Orders from independent stores whose item numbers, barcodes, names and sizes collide, and of whose goods some are
/// not counted. The stores decline, stay silent, pass orders on, pause and reopen. The buyer must get the chosen goods,
/// from a store with the licence that they need. An order may fail only if no store can supply them at its price, and
/// then the buyer is offered the cheapest other store and orders there.
///
/// Then the stores join two chains at random, and each chain orders as a platform from its own stores. No other store
/// may get an offer, or be named to it.
final class RandomGoods {

    /// Out of reach of every [District].
    private static final Map<String, Double> HOME = Map.of("lat", 36.0, "lng", 110.0);

    private static final List<String> PRODUCTS =
            List.of("Cola", "Milk", "Juice", "Soup", "Broth", "Tofu", "Candle", "Set meal");

    /// After the manufacturers' come two in the range that stores assign themselves, and two own numbers with a right
    /// check digit. Each store swaps each pair or not. The last product has no barcode, and a generated SKU.
    private static final List<String> BARCODES = List.of(
            "6928804011142", "6901234567892", "96385074", "2000000000015", "2000000000022", "10000007", "10000014");

    private static final int PACKAGED = 3;
    private static final int FIRST_COUNTED = 5;
    private static final String GENERATED_SKU = "item-0123456789ab";
    private static final int ORDERS = 30;

    private final SteppedServices services;
    private final Random random;
    private final List<String> stores = new ArrayList<>();
    private final List<Item> items = new ArrayList<>();
    private final Set<String> paused = new HashSet<>();
    private final Set<String> licensed = new HashSet<>();
    private final Set<String> covered = new HashSet<>();
    private final Map<String, String> chainByStore = new HashMap<>();
    private final Set<String> chainOnly = new HashSet<>();

    /// The chain whose own stores the current order is for; null for a resident's order.
    private @Nullable String chain;

    /// An item, and what is really in its pack.
    private record Item(
            String store,
            String sku,
            String name,
            int product,
            @Nullable String barcode,
            boolean sixPack,
            boolean statesSize,
            long price,
            boolean needsLicence,
            boolean inStock) {}

    /// Whether the stores' data prove that two items are the same goods.
    private boolean areKnownToBeSame(Item one, Item other) {
        if (one.product != other.product || one.sixPack != other.sixPack) {
            return false;
        }
        if (one.product < PACKAGED) {
            return !one.sixPack || one.statesSize == other.statesSize;
        }
        if (!one.name.equals(other.name)) {
            return false;
        }
        if (one.barcode == null) {
            return chainByStore
                    .getOrDefault(one.store, one.store)
                    .equals(chainByStore.getOrDefault(other.store, other.store));
        }
        return one.product < FIRST_COUNTED ? one.sku.equals(other.sku) : one.barcode.equals(other.barcode);
    }

    private boolean maySupply(Item item, Item chosen) {
        return areKnownToBeSame(item, chosen) && (!chosen.needsLicence() || licensed.contains(item.store()));
    }

    RandomGoods(SteppedServices services, long seed) {
        this.services = services;
        this.random = new Random(seed);
    }

    /// Returns what has happened at least once.
    Set<String> run() {
        IntStream.range(0, 6).forEach(this::openStore);
        for (int order = 0; order < ORDERS; order++) {
            List.copyOf(paused).forEach(this::pauseOrReopen);
            pauseOrReopen(anyOf(stores));
            services.pass(Duration.ofSeconds(2));
            List<Item> shown = shelf();
            for (Item item : items) {
                assertThat(shown.stream()
                                .filter(other -> areKnownToBeSame(item, other))
                                .count())
                        .as("How often the shop shows %s", item)
                        .isBetween(paused.contains(item.store()) ? 0L : 1L, 1L);
            }
            buy(anyOf(shown.stream().filter(Item::inStock).toList()), order % 5 == 4);
        }
        Set<String> all = new HashSet<>(covered);
        covered.clear();
        orderAmongChains();
        covered.forEach(happening -> all.add(happening + " among chains"));
        return all;
    }

    private void orderAmongChains() {
        List<String> chains =
                List.of(new UUID(1, random.nextLong()).toString(), new UUID(2, random.nextLong()).toString());
        List<String> drawn = new ArrayList<>(stores);
        Collections.shuffle(drawn, random);
        // One store stays independent.
        for (int each = 1; each < drawn.size(); each++) {
            join(drawn.get(each), chains.get(each % 2), each < 3);
        }
        for (int order = 0; order < ORDERS; order++) {
            List.copyOf(paused).forEach(this::pauseOrReopen);
            services.pass(Duration.ofSeconds(2));
            chain = order % 4 == 3 ? null : anyOf(chains);
            List<Item> shown = chain == null ? shelf() : assortment();
            assertThat(shown).allMatch(item -> mayServe(item.store()));
            buy(anyOf(shown.stream().filter(Item::inStock).toList()), order % 5 == 4);
        }
    }

    private void join(String store, String chainId, boolean takesOnlyItsOrders) {
        String path = "/v1/stores/" + store;
        ObjectNode profile = (ObjectNode) services.stores.get(OPERATOR, path).ok();
        profile.put("chainId", chainId).put("chainOnly", takesOnlyItsOrders);
        services.stores
                .send(
                        OPERATOR,
                        "PUT",
                        path,
                        profile,
                        Map.of("If-Match", "\"" + profile.path("version").asLong() + "\""))
                .ok();
        chainByStore.put(store, chainId);
        if (takesOnlyItsOrders) {
            chainOnly.add(store);
        }
    }

    private boolean mayServe(String store) {
        return chain == null ? !chainOnly.contains(store) : chain.equals(chainByStore.get(store));
    }

    private String retailer() {
        return "platform:" + chain + " chain:" + chain;
    }

    private List<Item> assortment() {
        JsonNode page = services.stores
                .get(retailer(), "/v1/assortment?lat=36&lng=110&ownStores=true")
                .ok();
        return namingNoOtherStore(page)
                .path("items")
                .valueStream()
                .map(item -> item(item.path("storeId").asString(), item))
                .toList();
    }

    private JsonNode namingNoOtherStore(JsonNode response) {
        assertThat(stores)
                .as("The stores that %s names", response)
                .filteredOn(response.toString()::contains)
                .allMatch(this::mayServe);
        return response;
    }

    private void openStore(int number) {
        Map<String, Object> profile = new HashMap<>(Map.of("name", "Store " + number, "address", "1 Market Street"));
        profile.put("point", Map.of("lat", 36.001 + number * 0.002, "lng", 110.0));
        profile.putAll(Map.of("timeZone", Shop.ZONE.getId(), "hours", Shop.hours(Set.of())));
        profile.putAll(Map.of("reach", Map.of("radiusMetres", 3000), "loadCap", 100, "ownDelivery", "always"));
        // Only an order that was accepted automatically can be passed on.
        profile.put("autoAccept", number % 3 == 1);
        boolean isLicensed = random.nextInt(3) > 0;
        profile.put("licences", isLicensed ? List.of(Map.of("licence", "food", "number", "F-1")) : List.of());
        String store = services.stores
                .post(OPERATOR, "/v1/stores", profile)
                .ok()
                .path("id")
                .asString();
        stores.add(store);
        if (isLicensed) {
            licensed.add(store);
        }
        // 80000006 happens to end in its check digit.
        List<String> skus = new ArrayList<>(List.of("80000002", "80000003", "80000004", "80000005", "80000006"));
        Collections.shuffle(skus, random);
        skus.addAll(List.of("t" + number, "c" + number, GENERATED_SKU));
        List<String> barcodes = new ArrayList<>(BARCODES);
        Collections.shuffle(barcodes.subList(PACKAGED, FIRST_COUNTED), random);
        Collections.shuffle(barcodes.subList(FIRST_COUNTED, barcodes.size()), random);
        for (int product = 0; product < PRODUCTS.size(); product++) {
            boolean sixPack = product < PACKAGED && random.nextInt(3) == 0;
            boolean statesSize = product >= PACKAGED || random.nextInt(4) > 0;
            String size = product >= PACKAGED
                    ? "500 ml"
                    : anyOf(sixPack ? List.of("6×500 ml", "0,5L*6") : List.of("500 ml", "500毫升", "0.5 L"));
            String name = anyOf(List.of("", "Fresh ")) + PRODUCTS.get(product) + (statesSize ? " " + size : "");
            String barcode = product < barcodes.size() ? barcodes.get(product) : null;
            var item = new Item(
                    store,
                    skus.get(product),
                    name,
                    product,
                    barcode,
                    sixPack,
                    statesSize,
                    anyOf(List.of(300L, 300L, 350L, 450L)) * (sixPack ? 5 : 1),
                    isLicensed && random.nextBoolean(),
                    random.nextInt(6) > 0);
            Map<String, Object> fields = new HashMap<>(Map.of("name", name, "price", money(item.price())));
            if (barcode != null) {
                fields.put("barcode", barcode);
            }
            if (item.needsLicence()) {
                fields.put("licence", "food");
            }
            fields.putAll(
                    item.inStock() && random.nextBoolean()
                            ? Map.of("uncounted", true)
                            : Map.of("onHand", item.inStock() ? ORDERS : 0));
            services.stores
                    .put("store:" + store, "/v1/stores/" + store + "/items/" + item.sku(), fields)
                    .ok();
            items.add(item);
        }
    }

    private List<Item> shelf() {
        return services.stores.get(OPERATOR, "/v1/products?lat=36&lng=110&limit=100").ok().findValues("sizes").stream()
                .flatMap(JsonNode::valueStream)
                .map(size -> item(size.path("storeId").asString(), size))
                .toList();
    }

    private void buy(Item chosen, boolean forLater) {
        String buyer = chain == null ? "resident:" + UUID.randomUUID() : retailer();
        follow(buyer, place(buyer, chosen, forLater), chosen, forLater, new HashSet<>());
    }

    private void follow(String buyer, JsonNode placed, Item chosen, boolean forLater, Set<String> refused) {
        String path = "/v1/orders/" + placed.path("orderId").asString();
        long agreed = placed.at("/lines/0/unitPrice/amount").asLong();
        Instant giveUpAt = services.now().plus(Duration.ofHours(2));
        while (services.now().isBefore(giveUpAt)) {
            services.pass(Duration.ofSeconds(2));
            JsonNode order = namingNoOtherStore(services.orders.get(buyer, path).ok());
            for (String history : chain == null ? List.<String>of() : List.of("/routing", "/events")) {
                namingNoOtherStore(services.orders.get(buyer, path + history).body());
            }
            assertThat(order.at("/lines/0/name").asString()).isEqualTo(chosen.name());
            switch (order.path("state").asString()) {
                case "placed" -> services.advance(giveUpAt);
                case "offered" -> answer(order, chosen, refused);
                case "accepted" -> {
                    if (!passOn(order, chosen, refused)) {
                        covered.add(forLater ? "accepted for later" : "accepted");
                        services.orders
                                .post(
                                        OPERATOR,
                                        path + "/cancel",
                                        Map.of("reason", "changed_mind", "feeAtMost", order.path("total")))
                                .ok();
                        return;
                    }
                }
                default -> {
                    covered.add("failed");
                    List<Item> left = items.stream()
                            .filter(item -> maySupply(item, chosen) && mayServe(item.store()) && item.inStock())
                            .filter(item -> !paused.contains(item.store()) && !refused.contains(item.store()))
                            .toList();
                    assertThat(left)
                            .as("The stores that could still supply %s", order)
                            .noneMatch(item -> item.price() <= agreed && !order.has("onlyStoreId"));
                    assertThat(order.has("nextStore"))
                            .as("Whether %s offers one of %s", order, left)
                            .isEqualTo(!left.isEmpty());
                    if (!left.isEmpty()) {
                        follow(buyer, acceptNextStore(buyer, order, chosen, left), chosen, forLater, refused);
                    }
                    return;
                }
            }
        }
        throw new AssertionError("The order of " + chosen + " did not end");
    }

    /// Orders at the offered store, whose quote must have the offered total.
    private JsonNode acceptNextStore(String buyer, JsonNode ended, Item chosen, List<Item> left) {
        JsonNode offer = ended.path("nextStore");
        long price = offer.at("/lines/0/storeUnitPrice/amount").asLong();
        assertThat(left)
                .as("The stores of which %s is one", offer)
                .anyMatch(item -> item.store().equals(offer.path("storeId").asString()) && item.price() == price);
        Map<String, Object> line = new HashMap<>(Map.of("sku", chosen.sku(), "seenAtStoreId", chosen.store()));
        line.putAll(Map.of("name", chosen.name(), "quantity", 1, "unitPrice", money(price)));
        Map<String, Object> request = new HashMap<>(Map.of("fulfilment", "delivery", "lines", List.of(line)));
        if (chain != null) {
            line.put("storePriceAtMost", money(price));
            request.put("ownStores", true);
        }
        if (ended.has("window")) {
            request.put("window", ended.path("window"));
        }
        request.putAll(Map.of("destination", HOME, "onlyStoreId", offer.path("storeId")));
        request.put("exceptStoreIds", offer.path("exceptStoreIds"));
        JsonNode quote = services.orders.post(buyer, "/v1/quotes", request).ok();
        assertThat(quote.path("total")).as("The total of %s", quote).isEqualTo(offer.path("total"));
        covered.add(offer.has("priceDifference") ? "a dearer store" : "another store at no more");
        request.remove("exceptStoreIds");
        request.put("quoteId", quote.path("quoteId"));
        return submit(buyer, request);
    }

    private JsonNode place(String buyer, Item chosen, boolean forLater) {
        var line = Map.of(
                "sku",
                chosen.sku(),
                "seenAtStoreId",
                chosen.store(),
                "quantity",
                1,
                "substitution",
                anyOf(List.of("allowed", "refused")));
        Map<String, Object> priced = new HashMap<>(line);
        if (chain != null) {
            priced.putAll(Map.of("name", chosen.name(), "unitPrice", money(chosen.price())));
            priced.put("storePriceAtMost", money(chosen.price()));
        }
        Map<String, Object> request =
                new HashMap<>(Map.of("fulfilment", "delivery", "destination", HOME, "lines", List.of(priced)));
        if (forLater) {
            request.put("window", District.window(services.now().plusSeconds(1800), 60));
        }
        if (chain != null) {
            request.put("ownStores", true);
        }
        if (chain == null || random.nextBoolean()) {
            JsonNode quote = namingNoOtherStore(
                    services.orders.post(buyer, "/v1/quotes", request).ok());
            request.remove("ownStores");
            request.put("quoteId", quote.path("quoteId"));
        }
        return submit(buyer, request);
    }

    private JsonNode submit(String buyer, Map<String, Object> request) {
        request.put("destination", Map.of("point", HOME, "address", District.ADDRESS));
        request.putAll(Map.of("recipient", District.RECIPIENT, "payment", Map.of("method", "cash")));
        return services.orders.post(buyer, "/v1/orders", request).ok();
    }

    private void answer(JsonNode order, Item chosen, Set<String> refused) {
        String store = order.path("storeId").asString();
        JsonNode offer = services.stores
                .get("store:" + store, "/v1/stores/" + store + "/offers?state=open")
                .ok()
                .at("/items/0");
        if (offer.isMissingNode()) {
            // The next store holds an order for later, and gets its offer when that is due.
            services.pass(Duration.ofSeconds(30));
            return;
        }
        assertIsOwnItemOf(store, offer, chosen);
        pauseOrReopen(
                anyOf(stores.stream().filter(other -> !other.equals(store)).toList()));
        services.pass(Duration.ofSeconds(2));
        String path = "/v1/offers/" + offer.path("id").asString();
        // Until each has happened once, the stores stay silent, and then refuse until a dearer store is offered.
        int choice = !covered.contains("timeout") ? 2 : refusesAll() ? 3 : random.nextInt(5);
        if (choice < 2) {
            services.stores.post("store:" + store, path + "/accept", Map.of()).ok();
            return;
        }
        refused.add(store);
        if (choice == 2
                && Sale.time(offer, "/expiresAt").isBefore(services.now().plusSeconds(61))) {
            covered.add("timeout");
            services.pass(Duration.ofSeconds(61));
        } else {
            covered.add("decline");
            services.stores
                    .post("store:" + store, path + "/decline", Map.of("reason", "store_too_busy"))
                    .ok();
        }
    }

    /// A chain's few stores may have no dearer one, so there it suffices that an order fails.
    private boolean refusesAll() {
        return !covered.contains(chainByStore.isEmpty() ? "a dearer store" : "failed");
    }

    private boolean passOn(JsonNode order, Item chosen, Set<String> refused) {
        String store = order.path("storeId").asString();
        String path = "/v1/orders/" + order.path("orderId").asString();
        JsonNode atStore = services.orders.get("store:" + store, path).ok();
        assertIsOwnItemOf(store, atStore, chosen);
        if (!atStore.has("canPassOn")
                || (covered.containsAll(Set.of("passing on", "timeout", "failed")) && random.nextBoolean())) {
            return false;
        }
        covered.add("passing on");
        refused.add(store);
        services.orders
                .post("store:" + store, path + "/pass-on", Map.of("reason", "store_too_busy"))
                .ok();
        return true;
    }

    private void assertIsOwnItemOf(String store, JsonNode offerOrOrder, Item chosen) {
        JsonNode line = offerOrOrder.at("/lines/0");
        Item supplied = item(store, line);
        assertThat(maySupply(supplied, chosen)).as("%s is %s", supplied, chosen).isTrue();
        assertThat(line.path("name").asString()).isEqualTo(supplied.name());
        covered.add(supplied.sku().equals(chosen.sku()) ? "the same number" : "another number");
    }

    private void pauseOrReopen(String store) {
        boolean pauses = !paused.remove(store) && paused.add(store);
        services.stores
                .put(
                        "store:" + store,
                        "/v1/stores/" + store + "/availability",
                        Map.of("state", pauses ? "paused" : "open"))
                .ok();
    }

    private Item item(String store, JsonNode line) {
        return items.stream()
                .filter(item -> item.store().equals(store) && item.sku().equals(Sale.sku(line)))
                .findFirst()
                .orElseThrow();
    }

    private <T> T anyOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}

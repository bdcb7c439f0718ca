package io.yike.demo.city;

import io.yike.contracts.order.model.OrderJson;
import io.yike.contracts.store.model.AssortmentItemJson;
import io.yike.contracts.store.model.AssortmentPageJson;
import io.yike.contracts.store.model.OfferPageJson;
import io.yike.demo.city.PlannedOrder.Fulfilment;
import io.yike.demo.city.PlannedOrder.Line;
import io.yike.demo.city.PlannedOrder.Payment;
import io.yike.demo.city.district.Household;
import io.yike.demo.city.district.Item.Shelf;
import io.yike.demo.city.district.Name;
import io.yike.demo.city.district.Shop;
import java.time.Duration;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;

/// Places an order from a nearby home when a visitor plays the store's clerk or the courier.
final class NearbyBuyer {

    private static final int HOUSES_TRIED = 20;
    private static final int MAX_POLLS = 100;
    private static final Duration POLL = Duration.ofMillis(300);
    private static final Name WHERE_THE_CODES_ARE =
            new Name("演示：取货码和收货码见演示首页", "Demo: the courier’s codes are on the front page");

    private final Town town;
    private final Recipients recipients;
    private final Shop shop;

    NearbyBuyer(Town town, Recipients recipients, Shop shop) {
        this.town = town;
        this.recipients = recipients;
        this.shop = shop;
    }

    /// Places an order for items that this store would be the first to deliver.
    ///
    /// @param language the language of the buyer's name and address
    /// @return the order's id; empty if no nearby household could order such items
    Optional<UUID> order(String language) {
        return place(language, false);
    }

    /// Places an order, and accepts and packs it at the store, whose clerk may be a visitor who is elsewhere.
    ///
    /// @param placed receives the order's id before the store accepts it
    void orderAndPack(String language, Consumer<UUID> placed) {
        place(language, true).ifPresent(orderId -> {
            placed.accept(orderId);
            var store = town.storeClientOf(shop);
            var offers = "/v1/stores/%s/offers?orderId=%s".formatted(town.storeId(shop), orderId);
            for (int poll = 0; poll < MAX_POLLS && town.waits().wait(POLL); poll++) {
                for (var offer : store.get(offers, OfferPageJson.class).get().getItems()) {
                    store.post("/v1/offers/" + offer.getId() + "/accept", Map.of(), JsonNode.class);
                    store.post("/v1/offers/" + offer.getId() + "/ready", Map.of(), JsonNode.class);
                    return;
                }
            }
        });
    }

    private Optional<UUID> place(String language, boolean namesStore) {
        return town.district().households().stream()
                .sorted(Comparator.comparingDouble(
                        home -> home.address().point().metresTo(shop.address().point())))
                .limit(HOUSES_TRIED)
                .flatMap(home -> planOrder(home.in(language)).stream())
                .findFirst()
                .map(planned -> {
                    var form = OrderRequests.order(
                                    planned, town::storeId, town.clock().instant())
                            .onlyStoreId(namesStore ? town.storeId(shop) : null);
                    Objects.requireNonNull(form.getRecipient()).note(WHERE_THE_CODES_ARE.in(language));
                    var order = town.platform()
                            .post("/v1/orders", planned.reference(), form, OrderJson.class)
                            .get();
                    recipients.expect(order.getOrderId());
                    return order.getOrderId();
                });
    }

    private Optional<PlannedOrder> planOrder(Household home) {
        var point = home.address().point();
        var storeId = town.storeId(shop);
        var near = town.platform()
                .get(
                        "/v1/assortment?limit=200&lat=%s&lng=%s".formatted(point.latitude(), point.longitude()),
                        AssortmentPageJson.class)
                .get();
        var shelves = EnumSet.of(Shelf.DRINKS, Shelf.SNACKS, Shelf.HOUSEHOLD);
        List<Line> lines = near.getItems().stream()
                .filter(item -> storeId.equals(item.getStoreId()))
                .flatMap(item -> lineFor(item).stream())
                // Takes one item from each of the chosen shelves.
                .filter(line -> shelves.remove(line.item().shelf()))
                .toList();
        return lines.isEmpty()
                ? Optional.empty()
                : Optional.of(new PlannedOrder(
                        "visit-" + UUID.randomUUID(),
                        new Fulfilment.AsSoonAsPossible(),
                        home,
                        lines,
                        new Payment.Provider("tok_ok"),
                        true,
                        false,
                        Optional.empty()));
    }

    private Optional<Line> lineFor(AssortmentItemJson item) {
        return town.district().catalogue().stream()
                .filter(catalogueItem -> catalogueItem.sku().equals(item.getSku()) && !catalogueItem.scarce())
                .map(catalogueItem -> new Line(catalogueItem, 1, true))
                .findFirst();
    }
}

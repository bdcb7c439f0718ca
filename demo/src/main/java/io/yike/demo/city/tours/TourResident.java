package io.yike.demo.city.tours;

import io.yike.cli.ClientCredentials;
import io.yike.contracts.order.model.OrderJson;
import io.yike.contracts.order.model.OrderPageJson;
import io.yike.demo.city.Players;
import io.yike.demo.city.StoreRequests;
import io.yike.demo.city.Town;
import io.yike.demo.city.api.ApiException;
import io.yike.demo.city.api.BrowserSession;
import io.yike.demo.city.district.Address;
import io.yike.demo.city.district.Item;
import io.yike.demo.city.district.Shop;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The resident that a visitor plays, acting with her own login. Her name and address are in the
/// visitor's language.
public final class TourResident {

    private static final List<String> BREAKFAST = List.of("Whole milk", "Fresh eggs", "White toast");
    public static final String PHONE = "+8619900600301";

    private final Town town;
    private final URI gateway;
    private final ClientCredentials login;
    private final Address home;
    private final List<Item> breakfast;
    private @Nullable BrowserSession session;

    public TourResident(Town town, URI gateway, ClientCredentials login) {
        this.town = town;
        this.gateway = gateway;
        this.login = login;
        this.home = Players.home(town.district());
        var goods = Players.shop(town.district()).stock().stream()
                .map(Shop.Stocked::item)
                .filter(item -> !item.scarce())
                .toList();
        this.breakfast = BREAKFAST.stream()
                .flatMap(name -> goods.stream()
                        .filter(item -> item.name().en().equals(name))
                        .limit(1))
                .toList();
    }

    Address home() {
        return home;
    }

    List<Item> breakfast() {
        return breakfast;
    }

    Optional<OrderJson> newestOrder() {
        return town
                .operator()
                .get("/v1/orders?limit=1&residentId=" + Players.residentId(town.district()), OrderPageJson.class)
                .get()
                .getItems()
                .stream()
                .findFirst();
    }

    /// Returns the JSON from which the resident's app fills her cart and her address.
    String cart(String language) {
        var shop = Players.shop(town.district());
        var lines = breakfast.stream()
                .flatMap(item ->
                        shop.stock().stream().filter(stocked -> stocked.item().equals(item)))
                .map(stocked -> cartLine(stocked.item(), stocked.priceFen()))
                .toList();
        var door = Map.of(
                "point",
                        Map.of(
                                "lat",
                                home.point().latitude(),
                                "lng",
                                home.point().longitude()),
                "address", home.in(language),
                "name", Players.RESIDENT.in(language),
                "phone", PHONE,
                "note", "");
        return JsonMapper.shared()
                .writeValueAsString(
                        Map.of("fulfilment", "delivery", "storeId", town.storeId(shop), "lines", lines, "door", door));
    }

    private Map<String, Object> cartLine(Item item, long priceFen) {
        return Map.of(
                "sku", item.sku(),
                "name", item.label(),
                "secondName", item.name().en() + " " + item.size(),
                "picture", item.picture(),
                "quantity", 1,
                "unitPrice", Map.of("amount", priceFen, "currency", StoreRequests.CURRENCY),
                "substitution", item.equals(breakfast.getLast()) ? "refused" : "allowed");
    }

    /// Orders breakfast, and pays with the demo's card. The last item allows no substitute, so that only a store
    /// with it can take the order.
    synchronized UUID order(String language) {
        var point = StoreRequests.point(home.point());
        var place = Map.of("lat", point.getLat(), "lng", point.getLng());
        var lines = breakfast.stream()
                .map(item -> Map.of(
                        "sku",
                        item.sku(),
                        "name",
                        item.name().zh(),
                        "quantity",
                        1,
                        "substitution",
                        item.equals(breakfast.getLast()) ? "refused" : "allowed"))
                .toList();
        var quote = post("/v1/quotes", Map.of("fulfilment", "delivery", "lines", lines, "destination", place));
        var order = post(
                "/v1/orders",
                Map.of(
                        "fulfilment", "delivery",
                        "lines", lines,
                        "quoteId", quote.path("quoteId").asString(),
                        "destination", Map.of("point", place, "address", home.in(language)),
                        "recipient", Map.of("name", Players.RESIDENT.in(language), "phone", PHONE),
                        "payment", Map.of("method", "provider", "token", "tok_ok")));
        return UUID.fromString(order.path("orderId").asString());
    }

    synchronized void cancel(UUID orderId) {
        String path = "/v1/orders/" + orderId;
        JsonNode fee = get(path + "/cancellation-terms").path("fee");
        post(path + "/cancel", Map.of("reason", "changed_mind", "feeAtMost", fee));
    }

    JsonNode get(String path) {
        return send(path, null);
    }

    public JsonNode post(String path, Object body) {
        return send(path, body);
    }

    private synchronized JsonNode send(String path, @Nullable Object body) {
        try {
            var current = session == null ? BrowserSession.openWithRetry(gateway, login) : session;
            session = current;
            return body == null ? current.get(path) : current.post(path, body);
        } catch (IOException failure) {
            // The visitor may have logged her out on all devices.
            session = null;
            throw new ApiException(String.valueOf(failure.getMessage()), failure);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new ApiException("interrupted", interrupted);
        }
    }
}

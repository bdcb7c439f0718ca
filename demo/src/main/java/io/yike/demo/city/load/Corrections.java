package io.yike.demo.city.load;

import io.yike.demo.city.Town;
import io.yike.demo.city.api.ApiClient;
import io.yike.demo.city.api.ApiException;
import io.yike.demo.city.api.ApiResult;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/// An operator and the stores correct some orders during a load run, while couriers and clerks go on working. Each
/// order gets at most one correction of each kind.
public final class Corrections implements SideLoad {
    private static final System.Logger LOG = System.getLogger(Corrections.class.getName());
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(3);
    private static final String NOTE = "Recorded by mistake";

    /// A correction that was acknowledged.
    ///
    /// @param reason `passed_on`, or the reason of its entry in the order's timeline
    public record Confirmed(UUID orderId, String reason) {}

    private final Town town;
    private final Set<Confirmed> tried = new HashSet<>();
    private final List<Confirmed> confirmed = new ArrayList<>();

    public Corrections(Town town) {
        this.town = town;
    }

    @Override
    public void repeatWhile(BooleanSupplier condition) {
        while (condition.getAsBoolean() && town.waits().wait(POLL_INTERVAL)) {
            try {
                passOn();
                undoArrivals();
                sendAgain();
                correctPayments();
            } catch (ApiException failure) {
                LOG.log(Level.DEBUG, "A correction failed", failure);
            }
        }
    }

    /// Must be called after [#repeatWhile] has returned.
    public List<Confirmed> confirmed() {
        return List.copyOf(confirmed);
    }

    @Override
    public String summary() {
        return "corrections: "
                + confirmed.stream().collect(Collectors.groupingBy(Confirmed::reason, Collectors.counting()));
    }

    private void passOn() {
        for (JsonNode order : choose("/v1/orders?state=accepted&contacts=false", 3, "passed_on")) {
            var shop = order.has("storeId")
                    ? town.shops().get(UUID.fromString(order.path("storeId").asString()))
                    : null;
            if (shop != null && shop.autoAccept()) {
                String path = "/v1/orders/" + order.path("orderId").asString() + "/pass-on";
                send(town.storeClientOf(shop), path, Map.of("reason", "store_too_busy"), order, "passed_on");
            }
        }
    }

    private void undoArrivals() {
        for (JsonNode delivery : choose("/v1/deliveries?state=at_pickup", 3, "at_pickup_undone")) {
            send(
                    town.operator(),
                    path(delivery, "/undo"),
                    Map.of(
                            "state",
                            "at_pickup",
                            "changedAt",
                            delivery.path("changedAt").asString(),
                            "note",
                            NOTE),
                    delivery,
                    "at_pickup_undone");
        }
    }

    private void sendAgain() {
        for (JsonNode delivery : choose("/v1/deliveries?state=picked_up", 8, "sent_again")) {
            town.operator().post(path(delivery, "/fail"), Map.of("reason", "vehicle_broken"), JsonNode.class);
            send(town.operator(), path(delivery, "/send-again"), Map.of(), delivery, "sent_again");
        }
    }

    private void correctPayments() {
        for (JsonNode delivery : choose("/v1/deliveries?state=delivered", 1, "payment_corrected")) {
            if (delivery.has("collected")) {
                String method = delivery.at("/collected/method").asString().equals("cash") ? "card_at_door" : "cash";
                send(
                        town.operator(),
                        path(delivery, "/correct-payment"),
                        Map.of("method", method, "note", NOTE),
                        delivery,
                        "payment_corrected");
            }
        }
    }

    /// Returns about one in so many of the newest items, unless the correction has been tried on its order.
    private List<JsonNode> choose(String list, int oneIn, String reason) {
        return town.operator()
                .get(list + "&limit=20", JsonNode.class)
                .get()
                .path("items")
                .valueStream()
                .filter(item -> Math.floorMod((orderId(item) + reason).hashCode(), oneIn) == 0)
                .filter(item -> tried.add(new Confirmed(orderId(item), reason)))
                .toList();
    }

    private void send(ApiClient client, String path, Map<String, String> body, JsonNode item, String reason) {
        if (client.post(path, body, JsonNode.class) instanceof ApiResult.Success) {
            confirmed.add(new Confirmed(orderId(item), reason));
        }
    }

    private static UUID orderId(JsonNode item) {
        return UUID.fromString(item.path("orderId").asString());
    }

    private static String path(JsonNode delivery, String rest) {
        return "/v1/deliveries/" + delivery.path("deliveryId").asString() + rest;
    }
}

package io.yike.demo.city;

import io.yike.contracts.identity.model.RoleJson;
import io.yike.contracts.store.model.DayJson;
import io.yike.contracts.store.model.HeldLicenceJson;
import io.yike.contracts.store.model.HoursJson;
import io.yike.contracts.store.model.LicenceJson;
import io.yike.contracts.store.model.OfferJson;
import io.yike.contracts.store.model.OfferLineJson;
import io.yike.contracts.store.model.OfferPageJson;
import io.yike.contracts.store.model.OfferStateJson;
import io.yike.contracts.store.model.ReachJson;
import io.yike.contracts.store.model.StoreJson;
import io.yike.contracts.store.model.StorePageJson;
import io.yike.contracts.store.model.StoreProfileJson;
import io.yike.contracts.store.model.StoreSummaryJson;
import io.yike.contracts.store.model.WeeklyOpeningJson;
import io.yike.demo.DemoCity.Dispensed;
import io.yike.demo.DemoCity.Dispensed.Outcome;
import io.yike.demo.city.api.ApiClient;
import io.yike.demo.city.api.ApiException;
import io.yike.demo.city.api.Connection;
import io.yike.demo.city.district.Address;
import io.yike.demo.city.setup.Clients;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import tools.jackson.databind.JsonNode;

/// The simulated cloud of a vending machine's maker, with one machine at the resident's building. It makes the
/// calls of `docs/integrate/machines.md`. No other store has its SKUs, so it gets none of the demo's other
/// orders.
final class VendingCloud implements Runnable {

    private static final System.Logger LOG = System.getLogger(VendingCloud.class.getName());
    private static final String NAME = "楼下自动售货机";
    private static final String CLIENT = "Vending cloud";
    private static final Duration BETWEEN_HEARTBEATS = Duration.ofMinutes(1);
    private static final Duration HEARTBEAT_LASTS = Duration.ofMinutes(3);
    private static final int HEARTBEATS_PER_REFILL = 5;
    private static final Duration RETRY = Duration.ofMillis(500);
    private static final int MOST_RETRIES = 60;
    private static final int FULL = 12;

    private record Lane(String sku, String name, String secondName, String picture, int fen) {}

    private static final List<Lane> LANES = List.of(
            new Lane("vend-11", "冰镇橙味汽水", "Chilled orange soda", "can/orange", 400),
            new Lane("vend-12", "冰镇薄荷苏打", "Chilled mint soda", "can/sky", 450),
            new Lane("vend-21", "冷萃咖啡", "Cold brew coffee", "bottle/cocoa", 900));

    private final Town town;
    private final UUID storeId;
    private final ApiClient cloud;

    private VendingCloud(Town town, UUID storeId, ApiClient cloud) {
        this.town = town;
        this.storeId = storeId;
        this.cloud = cloud;
    }

    /// Registers the machine and its client unless they exist, fills it and sends the first heartbeat.
    static VendingCloud connect(Town town, Registry registry, Connection connection) {
        var home = Players.home(town.district());
        var building = town.district().streets().homeNear(home.point());
        var near = "/v1/stores?radiusMetres=100&lat=%s&lng=%s"
                .formatted(building.point().latitude(), building.point().longitude());
        var storeId = town.operator().get(near, StorePageJson.class).get().getItems().stream()
                .filter(store -> store.getName().equals(NAME))
                .map(StoreSummaryJson::getId)
                .findFirst()
                .orElseGet(() -> register(town, building));
        Clients.load(town.operator(), registry, _ -> "vending-cloud-" + storeId)
                .ensureClient(CLIENT, null, List.of(RoleJson.STORE), List.of("store:" + storeId));
        var connected = new VendingCloud(town, storeId, new ApiClient(connection, registry.getClient(CLIENT)));
        connected.refill();
        connected.heartbeat();
        return connected;
    }

    private static UUID register(Town town, Address building) {
        var always = new HoursJson(Arrays.stream(DayJson.values())
                .map(day -> new WeeklyOpeningJson(day, "00:00", "24:00"))
                .toList());
        var profile = new StoreProfileJson(
                        NAME,
                        building.text(),
                        StoreRequests.point(building.point()),
                        StoreRequests.ZONE.getId(),
                        always,
                        new ReachJson().radiusMetres(300))
                .secondName("Lobby vending machine")
                .secondAddress(building.english())
                .licences(List.of(new HeldLicenceJson(LicenceJson.FOOD, "JY100000001")))
                .preparationSeconds(30)
                .loadCap(50)
                .unattended(true);
        return town.operator()
                .post("/v1/stores", "city-" + town.district().seed() + "-vending-machine", profile, StoreJson.class)
                .get()
                .getId();
    }

    @Override
    public void run() {
        for (int beat = 1; town.waits().wait(BETWEEN_HEARTBEATS); beat++) {
            try {
                heartbeat();
                if (beat % HEARTBEATS_PER_REFILL == 0) {
                    refill();
                }
            } catch (ApiException failure) {
                LOG.log(Level.DEBUG, "the vending machine missed a heartbeat", failure);
            }
        }
    }

    private void heartbeat() {
        var pausedAfter = town.clock().instant().plus(HEARTBEAT_LASTS).toString();
        cloud.put(
                        "/v1/stores/" + storeId + "/availability",
                        Map.of("state", "open", "pausedAfter", pausedAfter),
                        JsonNode.class)
                .get();
    }

    /// Sets the stock of every lane to full. This counts as a stock count, so it also puts a jammed lane back on
    /// sale.
    private void refill() {
        for (var lane : LANES) {
            var item = Map.of(
                    "name",
                    lane.name(),
                    "secondName",
                    lane.secondName(),
                    "category",
                    "酒水饮料",
                    "picture",
                    "goods/" + lane.picture(),
                    "price",
                    Map.of("amount", lane.fen(), "currency", StoreRequests.CURRENCY),
                    "onHand",
                    FULL);
            cloud.put("/v1/stores/" + storeId + "/items/" + lane.sku(), item, JsonNode.class)
                    .get();
        }
    }

    /// Handles a code from the keypad, and returns the text for the machine's display.
    ///
    /// @param jams whether one piece of the first line stays in the machine
    synchronized Dispensed enter(String code, boolean jams) {
        var lookup = cloud.post("/v1/pickup-code-lookups", Map.of("storeId", storeId, "code", code), JsonNode.class);
        if (lookup.refusedWith("wrong_code")) {
            return new Dispensed(Outcome.WRONG_CODE, 0, 0);
        }
        var orderId = lookup.get().path("orderId").asString();
        OfferJson offer = cloud.get("/v1/stores/" + storeId + "/offers?orderId=" + orderId, OfferPageJson.class)
                .get()
                .getItems()
                .getFirst();
        int pieces =
                offer.getLines().stream().mapToInt(OfferLineJson::getQuantity).sum();
        // An offer that is ready was dispensed before, and only its collection is missing.
        if (offer.getState() != OfferStateJson.ACCEPTED) {
            collect(orderId, code);
            return new Dispensed(Outcome.ALREADY_DISPENSED, 0, pieces);
        }
        if (jams && pieces == 1) {
            cloud.post(
                            "/v1/orders/" + orderId + "/cancel",
                            "jam-" + orderId,
                            Map.of("reason", "item_sold_out"),
                            JsonNode.class)
                    .get();
            return new Dispensed(Outcome.CANCELLED, 0, pieces);
        }
        if (jams) {
            var first = offer.getLines().getFirst();
            var fewer = Map.of("line", first.getLine(), "quantity", first.getQuantity() - 1);
            cloud.post("/v1/offers/" + offer.getId() + "/accept", Map.of("lines", List.of(fewer)), JsonNode.class)
                    .get();
        }
        cloud.post("/v1/offers/" + offer.getId() + "/ready", Map.of(), JsonNode.class)
                .get();
        collect(orderId, code);
        return new Dispensed(Outcome.DISPENSED, jams ? pieces - 1 : pieces, pieces);
    }

    /// Reports the order as collected. Retries, because order-service may not yet have consumed the event that the
    /// order is ready.
    private void collect(String orderId, String code) {
        for (int retries = 0; ; retries++) {
            var collected = cloud.post("/v1/orders/" + orderId + "/collect", Map.of("code", code), JsonNode.class);
            if (!collected.refusedWith("not_ready")
                    || retries == MOST_RETRIES
                    || !town.waits().wait(RETRY)) {
                collected.get();
                return;
            }
        }
    }
}

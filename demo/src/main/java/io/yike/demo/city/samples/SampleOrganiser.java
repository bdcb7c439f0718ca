package io.yike.demo.city.samples;

import io.yike.cli.ClientCredentials;
import io.yike.contracts.common.model.GeoPointJson;
import io.yike.contracts.common.model.TimeWindowJson;
import io.yike.contracts.order.model.BasketLineJson;
import io.yike.contracts.order.model.FulfilmentJson;
import io.yike.contracts.order.model.NewPickupPointJson;
import io.yike.contracts.order.model.NewRoundJson;
import io.yike.contracts.order.model.OrderJson;
import io.yike.contracts.order.model.OrderStateJson;
import io.yike.contracts.order.model.OrganiserInvitationJson;
import io.yike.contracts.order.model.PaymentInstructionJson;
import io.yike.contracts.order.model.PaymentMethodJson;
import io.yike.contracts.order.model.PickupPointJson;
import io.yike.contracts.order.model.PickupPointPageJson;
import io.yike.contracts.order.model.PlaceOrderRequestJson;
import io.yike.contracts.order.model.PriceJson;
import io.yike.contracts.order.model.RoundBagJson;
import io.yike.contracts.order.model.RoundJson;
import io.yike.contracts.order.model.RoundPageJson;
import io.yike.contracts.order.model.RoundSheetJson;
import io.yike.contracts.order.model.RoundStateJson;
import io.yike.demo.city.Players;
import io.yike.demo.city.StoreRequests;
import io.yike.demo.city.Town;
import io.yike.demo.city.api.ApiClient;
import io.yike.demo.city.api.BrowserSession;
import io.yike.demo.city.district.Name;
import io.yike.demo.city.district.Streets;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/// Gives the featured shop pickup points at four estates, and a group buy at each. The organiser of the nearest also
/// gets packed bags, of which she has handed over a few.
final class SampleOrganiser {

    private record Item(String sku, Name name, String size, String picture, long fen) {}

    private static final List<Item> ITEMS = List.of(
            new Item("round-eggs", new Name("农家土鸡蛋", "Farm eggs"), "30 枚", "goods/eggs/gold", 3_280),
            new Item("round-rice", new Name("当季新米", "New rice"), "5 kg", "goods/sack/gold", 3_990),
            new Item("round-greens", new Name("时令蔬菜包", "Vegetable box"), "3 kg", "goods/greens/leaf", 2_500));
    private static final Name OPEN_TITLE = new Name("周末菜篮子", "Weekend basket");
    private static final Name PACKED_TITLE = new Name("农场直送", "Fresh from the farm");
    private static final List<Name> BUYERS = List.of(
            new Name("2-301 王阿姨", "2-301 Wang"),
            new Name("2-1102 小李", "2-1102 Li"),
            new Name("3-502 张老师", "3-502 Zhang"),
            new Name("5-204 赵", "5-204 Zhao"),
            new Name("7-601 孙叔", "7-601 Sun"),
            new Name("8-103 刘姐", "8-103 Liu"),
            new Name("12-606 何", "12-606 He"),
            new Name("12-801 钱", "12-801 Qian"));
    private static final Name DIRECTIONS = new Name("3 号楼 101，门口有红色货架", "Building 3, flat 101, by the red shelves");
    private static final int POINTS = 4;
    private static final int HANDED_OVER = 3;
    private static final int STOCK = 900;
    private static final int SHARE_BASIS_POINTS = 1_000;

    /// Time enough to enter the orders of the round that is to be packed.
    private static final Duration OPEN_FOR = Duration.ofSeconds(45);

    private final Town town;
    private final URI gateway;
    private final ClientCredentials organiser;
    private final ApiClient shop;
    private final UUID storeId;
    private final List<UUID> points = new ArrayList<>();
    private @Nullable UUID roundToPack;

    SampleOrganiser(Town town, URI gateway, ClientCredentials organiser) {
        this.town = town;
        this.gateway = gateway;
        this.organiser = organiser;
        shop = town.storeClientOf(Players.shop(town.district()));
        storeId = town.storeId(Players.shop(town.district()));
    }

    /// Stocks the items, and adds the points that are missing. A visitor may have retired one.
    void addPoints() throws IOException, InterruptedException {
        for (Item item : ITEMS) {
            shop.put(
                            "/v1/stores/" + storeId + "/items/" + item.sku(),
                            Map.of(
                                    "name",
                                    item.name().zh(),
                                    "secondName",
                                    item.name().en(),
                                    "size",
                                    item.size(),
                                    "picture",
                                    item.picture(),
                                    "price",
                                    new PriceJson(item.fen(), StoreRequests.CURRENCY),
                                    "onHand",
                                    STOCK,
                                    "kept",
                                    true),
                            JsonNode.class)
                    .get();
        }
        var existing = shop.get("/v1/pickup-points?storeId=" + storeId, PickupPointPageJson.class)
                .get()
                .getItems();
        points.clear();
        for (Streets.Gate gate : town.district()
                .streets()
                .gatesNear(Players.home(town.district()).point())
                .subList(0, POINTS)) {
            var point = existing.stream()
                    .filter(each -> each.getName().equals(gate.estate().zh()) && each.getRetiredAt() == null)
                    .findFirst()
                    .orElseGet(() -> add(gate));
            if (points.isEmpty() && point.getOrganiser() == null) {
                appoint("/v1/pickup-points/" + point.getPickupPointId());
            }
            points.add(point.getPickupPointId());
        }
    }

    private PickupPointJson add(Streets.Gate gate) {
        var position = new GeoPointJson(gate.point().latitude(), gate.point().longitude());
        return shop.post(
                        "/v1/pickup-points",
                        newKey(),
                        new NewPickupPointJson(storeId, gate.estate().zh(), position)
                                .secondName(gate.estate().en())
                                .shareBasisPoints(SHARE_BASIS_POINTS),
                        PickupPointJson.class)
                .get();
    }

    private void appoint(String point) throws IOException, InterruptedException {
        var token = shop.post(point + "/invitation", Map.of(), OrganiserInvitationJson.class)
                .get()
                .getToken();
        BrowserSession.openWithRetry(gateway, organiser)
                .post(
                        point + "/acceptance",
                        Map.of(
                                "token",
                                token,
                                "name",
                                Players.ORGANISER_NAME.local(),
                                "directions",
                                DIRECTIONS.local()));
    }

    /// Opens the rounds, unless those of an earlier start are still to come.
    void openRounds() {
        var now = OffsetDateTime.ofInstant(town.clock().instant(), StoreRequests.ZONE)
                .truncatedTo(ChronoUnit.SECONDS);
        var tomorrow = now.truncatedTo(ChronoUnit.DAYS).plusDays(1);
        if (!has(points.getFirst(), RoundStateJson.GOING_AHEAD, now)) {
            roundToPack =
                    open(points.getFirst(), PACKED_TITLE, now.plus(OPEN_FOR), tomorrow.withHour(9), BUYERS.size());
        }
        for (int at = 0; at < points.size(); at++) {
            if (!has(points.get(at), RoundStateJson.OPEN, tomorrow.plusDays(1))) {
                var _ = open(
                        points.get(at),
                        OPEN_TITLE,
                        tomorrow.withHour(20),
                        tomorrow.plusDays(1).withHour(16),
                        2 + at);
            }
        }
    }

    private boolean has(UUID pointId, RoundStateJson state, OffsetDateTime from) {
        return shop
                .get("/v1/rounds?pickupPointId=" + pointId + "&from=" + from.toInstant(), RoundPageJson.class)
                .get()
                .getItems()
                .stream()
                .anyMatch(round -> round.getState() == state);
    }

    private UUID open(UUID pointId, Name title, OffsetDateTime closesAt, OffsetDateTime start, int orders) {
        var terms = new NewRoundJson(
                        storeId,
                        title.zh(),
                        ITEMS.stream().map(Item::sku).toList(),
                        closesAt,
                        new TimeWindowJson(start, start.plusHours(2)),
                        5,
                        80)
                .secondTitle(title.en())
                .pickupPointId(pointId);
        UUID roundId =
                shop.post("/v1/rounds", newKey(), terms, RoundJson.class).get().getRoundId();
        for (int buyer = 0; buyer < orders; buyer++) {
            shop.post(
                            "/v1/orders",
                            newKey(),
                            new PlaceOrderRequestJson(
                                            FulfilmentJson.PICKUP,
                                            lines(buyer),
                                            new PaymentInstructionJson(PaymentMethodJson.CASH))
                                    .roundId(roundId)
                                    .entered(true)
                                    .bagName(BUYERS.get(buyer).local()),
                            OrderJson.class)
                    .get();
        }
        return roundId;
    }

    private static List<BasketLineJson> lines(int buyer) {
        return IntStream.range(0, ITEMS.size())
                .filter(item -> (buyer + item) % 3 != 0)
                .mapToObj(item -> new BasketLineJson(ITEMS.get(item).sku(), 1 + buyer * item % 2))
                .toList();
    }

    /// Waits until the first round has gone ahead, packs it, and has the organiser hand over its first bags.
    void pack() throws IOException, InterruptedException {
        if (roundToPack == null) {
            return;
        }
        String round = "/v1/rounds/" + roundToPack;
        for (int left = 120;
                left > 0
                        && !bags(round).stream().allMatch(SampleOrganiser::isPacked)
                        && town.waits().wait(Duration.ofSeconds(1));
                left--) {
            shop.post("/v1/stores/" + storeId + "/rounds/" + roundToPack + "/ready", Map.of(), JsonNode.class);
        }
        var phone = BrowserSession.openWithRetry(gateway, organiser);
        for (RoundBagJson bag : bags(round).stream().limit(HANDED_OVER).toList()) {
            phone.post(round + "/bags/" + bag.getOrderId() + "/hand-over", Map.of());
        }
    }

    private List<RoundBagJson> bags(String round) {
        return shop.get(round + "/sheet", RoundSheetJson.class).get().getBags();
    }

    private static boolean isPacked(RoundBagJson bag) {
        return bag.getState() == OrderStateJson.READY || bag.getState() == OrderStateJson.COMPLETED;
    }

    private static String newKey() {
        return "sample-" + UUID.randomUUID();
    }
}

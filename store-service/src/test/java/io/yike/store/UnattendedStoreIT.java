package io.yike.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.ApiResponse;
import io.yike.kit.testing.EventSender;
import io.yike.kit.testing.MutableClock;
import io.yike.kit.testing.PublishedEvents;
import io.yike.kit.testing.ServiceTest;
import io.yike.kit.testing.Tokens;
import io.yike.store.indexing.StoreIndex;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import tools.jackson.databind.JsonNode;

/// Tests unattended stores, with a vending machine next door and a more distant shop that sells the same cola.
@ServiceTest
class UnattendedStoreIT {

    private static final Map<String, Object> PREPAID_PICKUP =
            Map.of("fulfilment", "pickup", "paymentMethod", "provider");

    @Autowired
    private ApiClient api;

    @Autowired
    private EventSender events;

    @Autowired
    private PublishedEvents published;

    @Autowired
    private MutableClock clock;

    @Autowired
    private StoreIndex index;

    private StoreFixtures city;
    private UUID machine;
    private UUID shop;

    @BeforeEach
    void aMachineAndAShopHaveCola() {
        city = new StoreFixtures(api, events, clock, index);
        machine = city.store("Machine", 50, profile -> {
            profile.put("unattended", true);
            profile.put("preparationSeconds", 30);
            profile.put(
                    "licences",
                    List.of("food", "alcohol", "tobacco", "medicine").stream()
                            .map(licence -> Map.of("licence", licence, "number", "L-1"))
                            .toList());
        });
        shop = city.store("Shop", 900);
        city.stock(machine, "cola", 9, 300);
        city.stock(shop, "cola", 9, 300);
        heartbeat(Duration.ofMinutes(3));
    }

    @Test
    void acceptsAPrepaidPickupAutomaticallyAndDropsTheCanThatJammed() {
        UUID orderId = orderCola(true, PREPAID_PICKUP);
        JsonNode accepted = published.await("store.offer_accepted.v1", orderId).path("data");
        String offer = "/v1/offers/" + accepted.path("offerId").asString();
        assertThat(accepted.path("storeId").asString()).isEqualTo(machine.toString());
        assertThat(accepted.path("unattended").asBoolean()).isTrue();

        ApiResponse fewer =
                city.pos(machine).post(offer + "/accept", Map.of("lines", List.of(Map.of("line", 1, "quantity", 1))));
        ApiResponse ready = city.pos(machine).post(offer + "/ready", Map.of());

        assertThat(fewer.text("/storeTotal/amount")).isEqualTo("300");
        assertThat(ready.text("/state")).isEqualTo("ready");
        assertThat(city.item(machine, "cola").has("missingSince")).isTrue();
    }

    @Test
    void sellsAtItsSpecialPrice() {
        city.pos(machine)
                .put(
                        "/v1/stores/" + machine + "/items/cola/special-price",
                        Map.of(
                                "price",
                                StoreFixtures.money(250),
                                "until",
                                clock.instant().plusSeconds(600).toString()));

        JsonNode accepted = published.await("store.offer_accepted.v1", orderCola(true, PREPAID_PICKUP));

        assertThat(accepted.at("/data/storeId").asString()).isEqualTo(machine.toString());
        assertThat(accepted.at("/data/lines/0/storeUnitPrice/amount").asInt()).isEqualTo(250);
    }

    @Test
    void neverGetsADelivery() {
        Map<String, Object> delivery = Map.of("paymentMethod", "provider");

        city.awaitOffer(orderCola(true, delivery), shop);

        assertThat(failure(orderCola(true, Map.of("paymentMethod", "provider", "onlyStoreId", machine))))
                .isEqualTo("out_of_reach");
        assertThat(city.operator().get("/v1/sellers" + here()).json().path("items"))
                .hasSize(1);
        assertThat(city.operator()
                        .get("/v1/sellers" + here() + "&fulfilment=pickup")
                        .text("/items/0/unattended"))
                .isEqualTo("true");
    }

    @Test
    void takesNoCashNoFixedLineAndNoCounterOrder() {
        city.awaitOffer(orderCola(true, Map.of("fulfilment", "pickup")), shop);
        city.awaitOffer(orderCola(false, PREPAID_PICKUP), shop);

        assertThat(failure(orderCola(true, Map.of("fulfilment", "pickup", "onlyStoreId", machine))))
                .isEqualTo("capability_missing");
        assertThat(failure(orderCola(true, Map.of("fulfilment", "pickup", "kind", "counter", "storeId", machine))))
                .isEqualTo("capability_missing");
        assertThat(city.stockOf(machine, "cola")).isEqualTo("9/0/0");
    }

    @Test
    void isQuotedOnlyToABuyerWhoPaysInAdvanceOrNamesIt() {
        assertThat(quotedStore(Map.of())).isEqualTo(shop.toString());
        assertThat(quotedStore(Map.of("prepaid", true))).isEqualTo(machine.toString());
        assertThat(quotedStore(Map.of("onlyStoreId", machine))).isEqualTo(machine.toString());
    }

    @Test
    void sellsNoTobaccoAlcoholOrMedicineWhateverItsLicences() {
        for (String licence : List.of("tobacco", "alcohol", "medicine", "food")) {
            Map<String, Object> item = new HashMap<>(StoreFixtures.item(licence, 300, 9));
            item.put("licence", licence);
            city.pos(machine).put("/v1/stores/" + machine + "/items/" + licence, item);
        }
        index.catchUp();

        for (String sku : List.of("tobacco", "alcohol", "medicine")) {
            assertThat(failure(order(List.of(city.line(1, sku, 1, true)), PREPAID_PICKUP)))
                    .isEqualTo("licence_missing");
        }
        city.awaitRouting(order(List.of(city.line(1, "food", 1, true)), PREPAID_PICKUP), "accepted");
    }

    @Test
    void isSkippedWithinThreeMinutesOfItsLastHeartbeat() {
        heartbeat(Duration.ofDays(1));

        clock.advance(Duration.ofMinutes(3));

        assertThat(availability().text("/state")).isEqualTo("paused");
        assertThat(availability().text("/openNow")).isEqualTo("false");
        city.awaitOffer(orderCola(true, PREPAID_PICKUP), shop);
        assertThat(setState(machine, Map.of("state", "open")).text("/state")).isEqualTo("paused");
        assertThat(heartbeat(Duration.ofMinutes(3)).text("/state")).isEqualTo("open");
        city.awaitRouting(orderCola(true, PREPAID_PICKUP), "accepted");
    }

    @Test
    void acceptsTheAvailabilityThatWasReadFromIt() {
        String path = "/v1/stores/" + machine + "/availability";
        heartbeat(Duration.ofMinutes(1));
        clock.advance(Duration.ofMinutes(2));
        String withoutHeartbeat = availability().body();

        assertThat(city.operator().put(path, withoutHeartbeat).body()).isEqualTo(withoutHeartbeat);
        assertThat(heartbeat(Duration.ofMinutes(3)).text("/state")).isEqualTo("open");

        String closed = availability().body().replace("\"open\"", "\"closed\"");
        assertThat(city.operator().put(path, closed).text("/state")).isEqualTo("closed");
    }

    @Test
    void holdsGoodsForAWindowBeyondItsHeartbeat() {
        Instant start = clock.instant().plus(Duration.ofHours(5));
        Map<String, Object> fields = new HashMap<>(PREPAID_PICKUP);
        fields.put("window", Map.of("start", start, "end", start.plus(Duration.ofMinutes(30))));

        JsonNode routing = city.awaitRouting(orderCola(true, fields), "scheduled");

        assertThat(routing.path("storeId").asString()).isEqualTo(machine.toString());
    }

    @Test
    void isPausedBeforeItsFirstHeartbeatAndStaysPausedByAnOperator() {
        UUID unconnected = city.store("New", 60, profile -> profile.put("unattended", true));
        setState(machine, Map.of("state", "paused"));

        assertThat(city.operator().get("/v1/stores/" + unconnected).text("/availability/state"))
                .isEqualTo("paused");
        assertThat(heartbeat(Duration.ofMinutes(3)).text("/state")).isEqualTo("paused");
        assertThat(setState(machine, Map.of("state", "open")).text("/state")).isEqualTo("open");
    }

    @Test
    void rejectsAHeartbeatOfAShopOrWithAnotherState() {
        String soon = clock.instant().plusSeconds(60).toString();

        assertThat(setState(shop, Map.of("state", "open", "pausedAfter", soon)).code())
                .isEqualTo("heartbeat_not_possible");
        assertThat(setState(machine, Map.of("state", "busy", "pausedAfter", soon))
                        .code())
                .isEqualTo("heartbeat_not_possible");
    }

    @Test
    void staysUnattendedAndIsNotListedAsAShop() {
        String path = "/v1/stores/" + machine;
        Map<String, Object> profile = city.profile("Renamed", 50);

        ApiResponse edited = city.operator().withHeader("If-Match", "\"1\"").put(path, profile);
        profile.put("unattended", false);
        ApiResponse converted = city.operator().withHeader("If-Match", "\"2\"").put(path, profile);

        assertThat(edited.text("/unattended")).isEqualTo("true");
        assertThat(edited.text("/autoAccept")).isEqualTo("true");
        assertThat(converted.status()).isEqualTo(400);
        published.await("store.listed.v1", city.store("Later", 70));
        assertThat(published.all("store.listed.v1", machine)).isEmpty();
    }

    private ApiResponse heartbeat(Duration lasts) {
        ApiResponse answer = city.pos(machine)
                .put(
                        "/v1/stores/" + machine + "/availability",
                        Map.of(
                                "state",
                                "open",
                                "pausedAfter",
                                clock.instant().plus(lasts).toString()));
        assertThat(answer.status()).as(answer.body()).isEqualTo(200);
        index.catchUp();
        return answer;
    }

    private String quotedStore(Map<String, Object> fields) {
        Map<String, Object> question = new HashMap<>(fields);
        question.put("fulfilment", "pickup");
        question.put("lines", List.of(Map.of("sku", "cola", "quantity", 2, "substitution", "allowed")));
        question.put("destination", city.point(0));
        return api.as(Tokens.service()).post("/v1/serviceability", question).text("/storeId");
    }

    private ApiResponse setState(UUID storeId, Map<String, Object> change) {
        return city.operator().put("/v1/stores/" + storeId + "/availability", change);
    }

    private ApiResponse availability() {
        return city.operator().get("/v1/stores/" + machine + "/availability");
    }

    private UUID orderCola(boolean changeable, Map<String, Object> fields) {
        return order(List.of(city.line(1, "cola", 2, changeable)), fields);
    }

    private UUID order(List<Map<String, Object>> lines, Map<String, Object> fields) {
        UUID orderId = UUID.randomUUID();
        Map<String, Object> placed = city.placed(orderId, lines);
        placed.putAll(fields);
        city.sendEvent("order.placed.v1", orderId, 1, placed);
        city.authorise(orderId, clock.instant().plus(Duration.ofMinutes(10)));
        return orderId;
    }

    private String failure(UUID orderId) {
        return published
                .await("store.routing_failed.v1", orderId)
                .at("/data/reason")
                .asString();
    }

    private String here() {
        return "?lat=%s&lng=%s"
                .formatted(city.point(0).get("lat"), city.point(0).get("lng"));
    }
}

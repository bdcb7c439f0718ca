package io.yike.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.EventSender;
import io.yike.kit.testing.MutableClock;
import io.yike.kit.testing.PublishedEvents;
import io.yike.kit.testing.ServiceTest;
import io.yike.store.indexing.StoreIndex;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import tools.jackson.databind.JsonNode;

/// The orders of a round hold their stock until it closes, and are then accepted outside the load cap.
@ServiceTest
class RoundsIT {

    private final UUID roundId = UUID.randomUUID();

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
    private UUID store;
    private Instant start;

    @BeforeEach
    void aStoreWithALoadCapOfTenHasOranges() {
        city = new StoreFixtures(api, events, clock, index);
        store = city.store("Grocer", 200, profile -> profile.put("loadCap", 10));
        city.stock(store, "oranges", 120);
        index.catchUp();
        start = clock.instant().plus(Duration.ofDays(1)).truncatedTo(ChronoUnit.SECONDS);
    }

    @Test
    void aSuspensionNeedsConsentForTheOrdersThatAreNotAcceptedYet() {
        UUID order = join(1);
        city.awaitRouting(order, "scheduled");
        String standing = "/v1/stores/" + store + "/standing";
        Map<String, String> suspension = Map.of("standing", "suspended");
        assertThat(city.operator().put(standing, suspension).code()).isEqualTo("orders_affected");

        close("going_ahead");
        city.awaitRouting(order, "accepted");

        assertThat(city.operator().put(standing, suspension).status()).isEqualTo(200);
    }

    @Test
    void acceptsAHundredOrdersAndStillTakesAnOrdinaryOne() {
        List<UUID> orders = IntStream.range(0, 100).mapToObj(_ -> join(1)).toList();
        city.awaitRouting(orders.getFirst(), "scheduled");

        // The round closes while some orders already hold their stock and others do not yet.
        close("going_ahead");

        orders.forEach(order -> city.awaitRouting(order, "accepted"));
        assertThat(city.stockOf(store, "oranges")).isEqualTo("120/100/0");
        JsonNode offer =
                city.pos(store).get("/v1/stores/" + store + "/offers").json().at("/items/0");
        assertThat(offer.path("roundId").asString()).isEqualTo(roundId.toString());
        assertThat(offer.path("automatic").asBoolean()).isTrue();
        assertThat(Instant.parse(offer.path("readyAt").asString())).isEqualTo(start);
        index.catchUp();
        UUID ordinary = city.place("oranges", 1);
        city.pos(store).post("/v1/offers/" + city.awaitOffer(ordinary, store) + "/accept");

        assertThat(markAllReady()).isEqualTo("100");
        assertThat(markAllReady()).isEqualTo("0");
        published.await("store.order_ready.v1", orders.getLast());
        assertThat(city.routing(ordinary).path("state").asString()).isEqualTo("accepted");
    }

    @Test
    void acceptsAnOrderThatArrivesAfterItsRoundWentAheadAtAPausedStore() {
        UUID held = join(1);
        city.awaitRouting(held, "scheduled");
        Map<String, Object> paused = Map.of(
                "state", "paused", "until", clock.instant().plusSeconds(3600).toString());
        assertThat(city.pos(store)
                        .put("/v1/stores/" + store + "/availability", paused)
                        .status())
                .isEqualTo(200);
        close("going_ahead");
        city.awaitRouting(held, "accepted");

        city.awaitRouting(join(2), "accepted");

        assertThat(city.stockOf(store, "oranges")).isEqualTo("120/3/0");
    }

    @Test
    void holdsLinesInFullAndReleasesThemOnceWhenTheRoundFails() {
        List<UUID> orders = List.of(join(50), join(60));
        orders.forEach(order -> city.awaitRouting(order, "scheduled"));
        index.catchUp();
        city.awaitRouting(join(11), "failed");
        assertThat(city.stockOf(store, "oranges")).isEqualTo("120/110/0");

        close("cancelled");
        city.cancel(orders.getFirst());
        city.cancel(orders.getFirst());
        city.awaitRouting(orders.getFirst(), "released");
        assertThat(city.stockOf(store, "oranges")).isEqualTo("120/60/0");
        city.cancel(orders.getLast());
        city.awaitRouting(orders.getLast(), "released");

        assertThat(city.stockOf(store, "oranges")).isEqualTo("120/0/0");
        assertThat(city.pos(store).get("/v1/stores/" + store + "/offers").json().path("items"))
                .isEmpty();
    }

    @Test
    void aPostponedRoundKeepsItsOrdersBeyondTheOldWindow() {
        UUID order = join(2);
        city.awaitRouting(order, "scheduled");
        Instant later = start.plus(Duration.ofDays(1));

        postpone(order, later, 3);
        awaitWindow(later);
        clock.advance(Duration.ofHours(27));
        close("going_ahead");
        String offer = "/v1/offers/"
                + city.awaitRouting(order, "accepted").path("offerId").asString();
        assertThat(Instant.parse(city.pos(store).get(offer).text("/readyAt"))).isEqualTo(later);

        Instant latest = later.plus(Duration.ofDays(1));
        postpone(order, latest, 5);
        awaitWindow(latest);
        assertThat(Instant.parse(city.pos(store).get(offer).text("/readyAt"))).isEqualTo(latest);
        assertThat(Instant.parse(city.pos(store).get(offer).text("/promiseAt"))).isEqualTo(latest);
    }

    private void postpone(UUID orderId, Instant to, int sequence) {
        Map<String, Object> window = Map.of("start", to, "end", to.plus(Duration.ofHours(2)));
        city.sendEvent(
                "order.postponed.v1",
                orderId,
                sequence,
                Map.of(
                        "orderId",
                        orderId,
                        "roundId",
                        roundId,
                        "storeId",
                        store,
                        "window",
                        window,
                        "at",
                        clock.instant()));
    }

    private void awaitWindow(Instant expected) {
        Awaitility.await()
                .atMost(Duration.ofSeconds(45))
                .until(() -> Instant.parse(city.pos(store)
                                .get("/v1/stores/" + store + "/coming-orders")
                                .text("/items/0/window/start"))
                        .equals(expected));
    }

    private UUID join(int pieces) {
        UUID orderId = UUID.randomUUID();
        Instant end = start.plus(Duration.ofHours(2));
        Map<String, Object> placed = city.placed(orderId, List.of(city.line(1, "oranges", pieces, true)));
        placed.putAll(Map.of("fulfilment", "pickup", "onlyStoreId", store, "roundId", roundId));
        placed.put("window", Map.of("start", start, "end", end));
        city.sendEvent("order.placed.v1", orderId, 1, placed);
        city.authorise(orderId, end);
        return orderId;
    }

    private void close(String state) {
        city.sendEvent(
                "round.closed.v1",
                roundId,
                1,
                Map.of(
                        "roundId",
                        roundId,
                        "storeId",
                        store,
                        "title",
                        "Oranges",
                        "state",
                        state,
                        "orders",
                        1,
                        "closedAt",
                        clock.instant()));
    }

    private String markAllReady() {
        return city.pos(store)
                .post("/v1/stores/" + store + "/rounds/" + roundId + "/ready")
                .text("/marked");
    }
}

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
        city = new StoreFixtures(api, events, clock);
        store = city.store("Grocer", 200, profile -> profile.put("loadCap", 10));
        city.stock(store, "oranges", 120);
        index.catchUp();
        start = clock.instant().plus(Duration.ofDays(1)).truncatedTo(ChronoUnit.SECONDS);
    }

    @Test
    void acceptsAHundredOrdersAndStillTakesAnOrdinaryOne() {
        List<UUID> orders = IntStream.range(0, 100).mapToObj(_ -> join(1)).toList();
        city.awaitRouting(orders.getFirst(), "scheduled");

        // Some orders are held by now and others are not.
        close("going_ahead");

        orders.forEach(order -> city.awaitRouting(order, "accepted"));
        assertThat(city.stockOf(store, "oranges")).isEqualTo("120/100/0");
        JsonNode offer =
                city.till(store).get("/v1/stores/" + store + "/offers").json().at("/items/0");
        assertThat(offer.path("roundId").asString()).isEqualTo(roundId.toString());
        assertThat(offer.path("automatic").asBoolean()).isTrue();
        assertThat(Instant.parse(offer.path("readyAt").asString())).isEqualTo(start);
        index.catchUp();
        UUID ordinary = city.place("oranges", 1);
        city.till(store).post("/v1/offers/" + city.awaitOffer(ordinary, store) + "/accept");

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
        assertThat(city.till(store)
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
        assertThat(city.till(store)
                        .get("/v1/stores/" + store + "/offers")
                        .json()
                        .path("items"))
                .isEmpty();
    }

    private UUID join(int pieces) {
        UUID orderId = UUID.randomUUID();
        Instant end = start.plus(Duration.ofHours(2));
        Map<String, Object> placed = city.placed(orderId, List.of(city.line(1, "oranges", pieces, true)));
        placed.putAll(Map.of("fulfilment", "pickup", "onlyStoreId", store, "roundId", roundId));
        placed.put("window", Map.of("start", start, "end", end));
        city.tell("order.placed.v1", orderId, 1, placed);
        city.authorise(orderId, end);
        return orderId;
    }

    private void close(String state) {
        city.tell(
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
        return city.till(store)
                .post("/v1/stores/" + store + "/rounds/" + roundId + "/ready")
                .text("/marked");
    }
}

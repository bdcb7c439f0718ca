package io.yike.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.ApiResponse;
import io.yike.kit.testing.EventSender;
import io.yike.kit.testing.MutableClock;
import io.yike.kit.testing.PublishedEvents;
import io.yike.kit.testing.ServiceTest;
import io.yike.store.indexing.StoreIndex;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/// Breakfast that is ordered while its store is closed.
@ServiceTest
class BreakfastAheadIT {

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

    @BeforeEach
    void createFixtures() {
        city = new StoreFixtures(api, events, clock, index);
    }

    @Test
    void findsAndSellsBunsForTheMorningWhileTheStoreIsClosed() {
        // The time window is nine hours from now, like a breakfast that is ordered the evening before.
        ZonedDateTime morning = clock.instant()
                .plus(Duration.ofHours(9))
                .atZone(ZoneId.of("Asia/Shanghai"))
                .truncatedTo(ChronoUnit.HOURS);
        String opens = morning.minusHours(1).toLocalTime().toString();
        String closes = morning.plusHours(3).getHour() == 0
                ? "24:00"
                : morning.plusHours(3).toLocalTime().toString();
        UUID bakery = city.store("Bakery", 200, profile -> {
            profile.put("hours", Map.of("weekly", StoreFixtures.everyDay(opens, closes)));
            profile.put("capabilities", List.of(Map.of("capability", "breakfast")));
            profile.put("autoAccept", true);
        });
        Map<String, Object> buns = new HashMap<>(StoreFixtures.item("bun", 250, 40));
        buns.put("capability", "breakfast");
        city.pos(bakery).put("/v1/stores/" + bakery + "/items/bun", buns);
        index.catchUp();
        Instant start = morning.toInstant();
        Instant end = start.plus(Duration.ofMinutes(30));

        assertThat(assortment("").json().path("items")).isEmpty();
        assertThat(assortment("&at=" + start.minus(Duration.ofDays(1))).json().path("items"))
                .isEmpty();
        assertThat(assortment("&at=" + start).text("/items/0/sku")).isEqualTo("bun");
        assertThat(assortment("&at=" + start.plus(Duration.ofDays(7))).status()).isEqualTo(400);

        UUID orderId = UUID.randomUUID();
        Map<String, Object> placed = city.placed(orderId, List.of(city.line(1, "bun", 2, false)));
        placed.putAll(Map.of("fulfilment", "pickup", "window", Map.of("start", start, "end", end)));
        city.sendEvent("order.placed.v1", orderId, 1, placed);
        city.authorise(orderId, end);
        city.awaitRouting(orderId, "scheduled");
        assertThat(city.stockOf(bakery, "bun")).isEqualTo("40/2/0");

        clock.advance(Duration.between(clock.instant(), start.minus(Duration.ofMinutes(5))));
        published.await("store.offer_accepted.v1", orderId);
        city.complete(orderId, bakery);
        city.awaitRouting(orderId, "completed");

        assertThat(city.stockOf(bakery, "bun")).isEqualTo("38/0/0");
    }

    private ApiResponse assortment(String query) {
        return city.operator()
                .get("/v1/assortment?fulfilment=pickup&lat=%s&lng=%s%s"
                        .formatted(city.point(0).get("lat"), city.point(0).get("lng"), query));
    }
}

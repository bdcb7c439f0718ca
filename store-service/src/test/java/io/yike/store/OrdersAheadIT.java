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
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.NullNode;

/// An order for later is kept through a rush, a pause or today's shortage, and is settled when its day is closed.
@ServiceTest
class OrdersAheadIT {

    private static final Duration SLOT = Duration.ofMinutes(30);

    @Autowired
    private ApiClient api;

    @Autowired
    private EventSender events;

    @Autowired
    private MutableClock clock;

    @Autowired
    private StoreIndex index;

    @Autowired
    private JdbcClient jdbc;

    @Autowired
    private PublishedEvents published;

    private StoreFixtures city;
    private UUID store;
    private String path;
    private Instant start;

    @BeforeEach
    void aStoreWithALoadCapOfTwo() {
        city = new StoreFixtures(api, events, clock, index);
        store = city.store("Grocer", 200, profile -> profile.put("loadCap", 2));
        path = "/v1/stores/" + store;
        city.stock(store, "oranges", 40);
        city.stock(store, "milk", 40);
        index.catchUp();
        start = clock.instant().truncatedTo(ChronoUnit.HOURS).plus(Duration.ofHours(3));
    }

    @Test
    void aFullSlotIsNotSoldButEveryOrderThatWasTakenIsOffered() {
        UUID first = hold(Map.of());
        assertThat(quote(Map.of()).path("serviceable").asBoolean()).isTrue();
        UUID second = hold(Map.of());

        assertThat(quote(Map.of()).path("reason").asString()).isEqualTo("store_busy");
        assertThat(slots()).contains(start.plus(SLOT)).doesNotContain(start);
        assertThat(quote(Map.of("onlyStoreId", store)).path("serviceable").asBoolean())
                .isTrue();

        UUID takenInARace = hold(Map.of());
        advanceTo(start.minus(Duration.ofMinutes(14)));
        List.of(first, second, takenInARace).forEach(order -> city.awaitOffer(order, store));
    }

    @Test
    void publishesWhichStoreHoldsAPickup() {
        UUID order = hold(Map.of("fulfilment", "pickup"));

        assertThat(published
                        .await("store.pickup_held.v1", order)
                        .at("/data/storeName")
                        .asString())
                .isEqualTo("Grocer");
    }

    @Test
    void listsNoSlotThatMustBePackedBeforeTheGoodsAreBack() {
        assertThat(slots("&packedFrom=" + start).getFirst()).isEqualTo(start.plus(SLOT));
    }

    @Test
    void aSlotCapacityAlsoLimitsNamedOrdersAndProgrammesButNotRounds() {
        assertThat(edit(Map.of("slotCapacity", 1))).isEqualTo(200);
        hold(Map.of("onlyStoreId", store, "roundId", UUID.randomUUID()));
        UUID order = hold(Map.of("onlyStoreId", store));

        assertThat(quote(Map.of("onlyStoreId", store)).path("reason").asString())
                .isEqualTo("store_busy");
        assertThat(quote(Map.of("onlyStoreId", store, "includeKept", true, "inProgramme", true))
                        .path("reason")
                        .asString())
                .isEqualTo("store_busy");
        assertThat(quote(Map.of("onlyStoreId", store, "includeKept", true))
                        .path("serviceable")
                        .asBoolean())
                .isTrue();

        city.cancel(order);
        city.awaitRouting(order, "released");
        assertThat(quote(Map.of()).path("serviceable").asBoolean()).isTrue();
    }

    @Test
    void aQuoteSaysHowManyOrdersItsSlotHoldsAndWhenItIsFull() {
        edit(Map.of("slotCapacity", 1));
        assertThat(quote(Map.of()).path("slotCapacity").asInt()).isEqualTo(1);

        hold(Map.of());

        assertThat(quote(Map.of()).path("slotFull").asBoolean()).isTrue();
    }

    @Test
    void aHeldOrderThatItsStoreDeclinesGoesToTheNextStore() {
        UUID order = hold(Map.of());
        UUID next = city.store("Kiosk", 400);
        city.stock(next, "oranges", 5);
        String decline = "/coming-orders/" + order + "/decline";
        Map<String, Object> reason = Map.of("reason", "store_too_busy");
        assertThat(city.pos(next).post("/v1/stores/" + next + decline, reason).status())
                .isEqualTo(404);

        assertThat(city.pos(store).post(path + decline, reason).status()).isEqualTo(204);

        Awaitility.await().until(() -> city.stockOf(next, "oranges").equals("5/2/0"));
        assertThat(city.pos(store).post(path + decline, reason).status())
                .as("a second tap")
                .isEqualTo(204);
        assertThat(city.stockOf(store, "oranges")).isEqualTo("40/0/0");
        advanceTo(start.minus(Duration.ofMinutes(10)));
        city.awaitOffer(order, next);
        assertThat(city.pos(next).post("/v1/stores/" + next + decline, reason).code())
                .isEqualTo("not_held");
    }

    @Test
    void aBusyStoreIsStillOfferedItsHeldOrder() {
        UUID order = hold(Map.of());
        setState(Map.of("state", "busy"));

        advanceTo(start.minus(Duration.ofMinutes(14)));

        city.awaitOffer(order, store);
    }

    @Test
    void aHeldOrderWaitsForAPauseWhileItsSlotCanBeMet() {
        UUID kept = hold(Map.of());
        start = start.minus(Duration.ofHours(1));
        UUID lost = hold(Map.of());
        start = start.plus(Duration.ofHours(1));
        setState(Map.of("state", "paused"));

        advanceTo(start.plus(Duration.ofMinutes(5)));
        city.awaitRouting(lost, "failed");
        assertThat(city.routing(kept).path("state").asString()).isEqualTo("scheduled");

        setState(Map.of("state", "open"));
        clock.advance(Duration.ofMinutes(1));
        Awaitility.await().atMost(Duration.ofSeconds(45)).until(() -> {
            // The order may have polled the pause just before it ended.
            clock.advance(Duration.ofSeconds(1));
            return city.routing(kept).path("state").asString().equals("offering");
        });
    }

    @Test
    void todaysShortageReducesOnlyTheShortLineWhenTheOrderIsDue() {
        UUID flexible = hold(Map.of("lines", List.of(city.line(1, "oranges", 4, true), city.line(2, "milk", 1, true))));
        UUID strict = hold(Map.of("lines", List.of(city.line(1, "oranges", 4, false))));
        UUID today = city.place(List.of(city.line(1, "oranges", 3, true)));
        city.pos(store)
                .post(
                        "/v1/offers/" + city.awaitOffer(today, store) + "/accept",
                        Map.of("lines", List.of(Map.of("line", 1, "quantity", 2))));

        assertThat(city.stockOf(store, "oranges")).isEqualTo("10/10/8");
        assertThat(coming().at("/0/lines/0/shortage").asInt()).isEqualTo(8);
        city.pos(store).post(path + "/items/oranges/adjustments", Map.of("delta", 3, "reason", "received"));
        advanceTo(start.minus(Duration.ofMinutes(14)));

        JsonNode offer = city.pos(store)
                .get("/v1/offers/" + city.awaitOffer(flexible, store))
                .json();
        assertThat(offer.path("lines")
                        .valueStream()
                        .map(line -> line.path("reserved").asInt()))
                .containsExactly(3, 1);
        assertThat(city.awaitRouting(strict, "failed").path("reason").asString())
                .isEqualTo("item_sold_out");
        assertThat(city.stockOf(store, "oranges")).isEqualTo("5/5/0");
    }

    @Test
    void aShortageDuringItsOfferAlsoReducesOnlyTheShortLine() {
        UUID order = hold(Map.of("lines", List.of(city.line(1, "oranges", 4, true), city.line(2, "milk", 1, true))));
        advanceTo(start.minus(Duration.ofMinutes(14)));
        UUID first = city.awaitOffer(order, store);

        city.pos(store)
                .post(
                        path + "/items/oranges/counts",
                        Map.of("quantity", 1, "countedAt", clock.instant().toString()));

        UUID second = Awaitility.await().until(() -> city.awaitOffer(order, store), offer -> !offer.equals(first));
        assertThat(city.pos(store)
                        .get("/v1/offers/" + second)
                        .json()
                        .path("lines")
                        .valueStream()
                        .map(line -> line.path("reserved").asInt()))
                .containsExactly(1, 1);
    }

    @Test
    void anOfferedOrderWaitsWhileItsStoreClosesBriefly() {
        UUID order = hold(Map.of());
        advanceTo(start.minus(Duration.ofMinutes(14)));
        city.awaitOffer(order, store);

        setState(Map.of("state", "closed", "until", start.toString()));
        city.awaitRouting(order, "scheduled");
        advanceTo(start.plus(Duration.ofMinutes(1)));

        city.awaitOffer(order, store);
    }

    @Test
    void closingTheDayOfARoundReportsItsAcceptedOrders(@Autowired PublishedEvents published) {
        ZoneId zone = ZoneId.of("Asia/Shanghai");
        LocalDate day = LocalDate.ofInstant(clock.instant(), zone).plusDays(3);
        start = day.atTime(15, 0).atZone(zone).toInstant();
        UUID round = UUID.randomUUID();
        UUID order = hold(Map.of("onlyStoreId", store, "roundId", round));
        city.sendEvent(
                "round.closed.v1",
                round,
                1,
                Map.of(
                        "roundId",
                        round,
                        "storeId",
                        store,
                        "title",
                        "Oranges",
                        "state",
                        "going_ahead",
                        "orders",
                        1,
                        "closedAt",
                        clock.instant()));
        city.awaitRouting(order, "accepted");

        assertThat(edit(
                        "?cancelsAtMost=1",
                        Map.of("hours", Map.of("weekly", StoreFixtures.everyDay("07:00", "12:00")))))
                .isEqualTo(200);

        assertThat(published
                        .await("store.routing_failed.v1", order)
                        .at("/data/reason")
                        .asString())
                .isEqualTo("store_closed");
    }

    @Test
    void closingADayNamesItsOrdersAndSettlesThemAtOnce() {
        UUID today = hold(Map.of());
        ZoneId zone = ZoneId.of("Asia/Shanghai");
        LocalDate day = LocalDate.ofInstant(clock.instant(), zone).plusDays(3);
        start = day.atTime(15, 0).atZone(zone).toInstant();
        UUID moved = hold(Map.of());
        UUID named = hold(Map.of("onlyStoreId", store));
        UUID other = city.store("Other", 900);
        city.stock(other, "oranges", 9);
        index.catchUp();
        Map<String, Object> hours = Map.of(
                "weekly",
                StoreFixtures.everyDay("00:00", "24:00"),
                "exceptions",
                List.of(Map.of("date", day.toString(), "openings", List.of())));

        assertThat(ids(coming())).hasSize(3).startsWith(today);
        assertThat(city.pos(store).get(path + "/coming-orders?limit=2").text("/nextCursor"))
                .isNotEmpty();
        assertThat(ids(city.pos(store)
                        .post(path + "/hours-checks", Map.of("hours", hours))
                        .json()
                        .path("items")))
                .containsExactlyInAnyOrder(moved, named);
        assertThat(edit(Map.of("hours", hours))).isEqualTo(409);
        assertThat(edit("?cancelsAtMost=1", Map.of("hours", hours))).isEqualTo(409);
        assertThat(ids(coming())).hasSize(3);
        assertThat(edit("?cancelsAtMost=2", Map.of("hours", hours))).isEqualTo(200);

        assertThat(city.awaitRouting(named, "failed").path("reason").asString()).isEqualTo("store_closed");
        Awaitility.await()
                .atMost(Duration.ofSeconds(45))
                .until(() -> city.routing(moved).path("storeId").asString("").equals(other.toString()));
        assertThat(ids(coming())).containsExactly(today);
    }

    @Test
    void aHolidayClosesTheStoresThatFollowItUntilItIsRemoved(@Autowired PublishedEvents published) {
        LocalDate day = moveToAnAfternoon();
        edit(Map.of("hours", Map.of("weekly", StoreFixtures.everyDay("00:00", "24:00"), "followsHolidays", true)));
        UUID moved = hold(Map.of());
        UUID named = hold(Map.of("onlyStoreId", store));
        Map<String, Object> weekly = Map.of("weekly", StoreFixtures.everyDay("00:00", "24:00"));
        Map<String, Object> optedOut = new HashMap<>(weekly);
        optedOut.put("followsHolidays", false);
        UUID kiosk = city.store("Kiosk", 900, profile -> profile.put("hours", optedOut));
        city.stock(kiosk, "oranges", 9);
        index.catchUp();
        UUID kept = hold(Map.of("onlyStoreId", kiosk));
        assertThat(ids(holidayOrders(day))).contains(moved, named).doesNotContain(kept);
        assertThat(city.operator()
                        .get("/v1/holiday-orders?dates=" + day)
                        .json()
                        .path("closingStores")
                        .toString())
                .contains(store.toString())
                .doesNotContain(kiosk.toString());

        setHolidays(day.toString());
        try {
            assertThat(city.awaitRouting(named, "failed").path("reason").asString())
                    .isEqualTo("store_closed");
            Awaitility.await()
                    .until(() ->
                            city.routing(moved).path("storeId").asString("").equals(kiosk.toString()));
            assertThat(api.get("/v1/sellers/" + store).text("/hours/exceptions/0/date"))
                    .isEqualTo(day.toString());
            Awaitility.await()
                    .until(() -> published.all("store.listed.v1", store).stream()
                            .anyMatch(event -> event.at("/data/specialDays/0/date")
                                    .asString("")
                                    .equals(day.toString())));
            assertThat(edit(Map.of("hours", weekly))).isEqualTo(200);
            assertThat(quote(Map.of("onlyStoreId", store)).path("reason").asString())
                    .isEqualTo("store_closed");
            UUID later = city.store("New", 300);
            assertThat(city.pos(later).get("/v1/stores/" + later).text("/hours/holidays/0"))
                    .isEqualTo(day.toString());
            assertThat(city.pos(kiosk)
                            .withHeader("If-Match", "\"1\"")
                            .put("/v1/stores/" + kiosk, city.profile("Kiosk", 900))
                            .text("/hours/followsHolidays"))
                    .as("a client that does not know the field keeps the choice")
                    .isEqualTo("false");
        } finally {
            setHolidays();
        }
        assertThat(quote(Map.of("onlyStoreId", store)).path("serviceable").asBoolean())
                .isTrue();
    }

    @Test
    void theDeliveryHoursFollowAHolidayUnlessTheyOptOut() {
        LocalDate day = moveToAnAfternoon();
        var allDay = StoreFixtures.everyDay("00:00", "24:00");
        edit(Map.of("hours", Map.of("weekly", allDay, "followsHolidays", false)));
        UUID order = hold(Map.of());
        setDeliveryHours(Map.of("hours", Map.of("weekly", allDay, "followsHolidays", true)));
        try {
            assertThat(holidayOrders(day).valueStream())
                    .filteredOn(each -> each.path("orderId").asString().equals(order.toString()))
                    .extracting(each -> each.path("storeCloses").asBoolean())
                    .containsExactly(false);
            assertThat(city.operator().get("/v1/holiday-orders?dates=" + day).text("/deliveriesStop"))
                    .isEqualTo("true");
            setHolidays(day.toString());
            assertThat(quote(Map.of()).path("serviceable").asBoolean()).isFalse();

            setDeliveryHours(Map.of("hours", Map.of("weekly", allDay, "followsHolidays", false)));
            assertThat(quote(Map.of()).path("serviceable").asBoolean()).isTrue();
        } finally {
            setDeliveryHours(Map.of("hours", NullNode.getInstance()));
            setHolidays();
        }
    }

    /// Moves the slot to 15:00 in three days, and returns that day.
    private LocalDate moveToAnAfternoon() {
        ZoneId zone = ZoneId.of("Asia/Shanghai");
        LocalDate day = LocalDate.ofInstant(clock.instant(), zone).plusDays(3);
        start = day.atTime(15, 0).atZone(zone).toInstant();
        return day;
    }

    private JsonNode holidayOrders(LocalDate day) {
        return city.operator().get("/v1/holiday-orders?dates=" + day).json().path("items");
    }

    private void setHolidays(String... dates) {
        var stored = jdbc.sql("SELECT event_sequence FROM city_holidays").query(Long.class);
        long next = stored.single() + 1;
        events.send("/city-service", "holidays.changed.v1", new UUID(0, 0), next, Map.of("dates", List.of(dates)));
        Awaitility.await().until(() -> stored.single() == next);
        index.catchUp();
    }

    private void setDeliveryHours(Map<String, Object> change) {
        String tag = city.operator().get("/v1/delivery-hours").header("ETag");
        city.operator().withHeader("If-Match", tag).put("/v1/delivery-hours", change);
        index.catchUp();
    }

    @Test
    void closingUntilAfterTheSlotEndsItsOrderOnlyWithConsent() {
        UUID order = hold(Map.of());
        var closure = Map.of(
                "state", "closed", "until", start.plus(Duration.ofDays(1)).toString());

        ApiResponse refused = city.pos(store).put(path + "/availability", closure);
        assertThat(refused.code()).isEqualTo("orders_affected");
        assertThat(refused.text("/fields/0/message")).contains("cancelsAtMost to 1");
        assertThat(city.pos(store).get(path + "/availability").text("/state")).isEqualTo("open");
        city.pos(store).put(path + "/availability?cancelsAtMost=1", closure);

        assertThat(city.awaitRouting(order, "failed").path("reason").asString()).isEqualTo("store_closed");
    }

    @Test
    void anotherTimeZoneNeedsConsentToo() {
        moveToAnAfternoon();
        var hours = Map.of("weekly", StoreFixtures.everyDay("12:00", "20:00"));
        edit(Map.of("hours", hours));
        hold(Map.of());
        Map<String, Object> moved = city.profile("Moved", 0);
        moved.putAll(Map.of("hours", hours, "timeZone", "UTC"));

        ApiResponse refused = city.operator()
                .withHeader("If-Match", city.operator().get(path).header("ETag"))
                .put(path, moved);

        assertThat(refused.code()).isEqualTo("orders_affected");
    }

    @Test
    void aShortPauseIsNeverRefused() {
        UUID order = hold(Map.of());
        advanceTo(start.minus(Duration.ofMinutes(30)));

        setState(Map.of(
                "state", "paused", "until", start.plus(Duration.ofMinutes(80)).toString()));

        assertThat(city.awaitRouting(order, "failed").path("reason").asString()).isEqualTo("store_busy");
    }

    @Test
    void aSubsidisedItemIsReplacedOnlyByAnotherOfItsProgramme() {
        city.stock(store, "apples", 5);
        UUID order = hold(Map.of(
                "lines", List.of(city.line(1, "oranges", 1, true)), "substituteSkus", List.of("oranges", "apples")));
        advanceTo(start.minus(Duration.ofMinutes(14)));
        String accept = "/v1/offers/" + city.awaitOffer(order, store) + "/accept";

        assertThat(city.pos(store).post(accept, replacedBy("milk")).code()).isEqualTo("substitute_not_sellable");
        assertThat(city.pos(store).post(accept, replacedBy("apples")).text("/acceptedLines/0/sku"))
                .isEqualTo("apples");
    }

    private static Map<String, Object> replacedBy(String sku) {
        return Map.of(
                "lines", List.of(Map.of("line", 1, "quantity", 0, "substitute", Map.of("sku", sku, "quantity", 1))));
    }

    @Test
    void aChainSeesTheOrdersThatItsNewHoursEnd() {
        LocalDate day = moveToAnAfternoon();
        UUID chainId = UUID.randomUUID();
        UUID branch = city.store("Branch", 500, profile -> profile.put("chainId", chainId));
        city.stock(branch, "oranges", 9);
        index.catchUp();
        UUID order = hold(Map.of("onlyStoreId", branch));
        String changes = "/v1/chains/" + chainId + "/hours-changes";
        List<Object> closed = List.of(Map.of("date", day.toString(), "openings", List.of()));

        JsonNode tried = city.operator()
                .post(changes, Map.of("exceptions", closed, "trial", true))
                .json();
        assertThat(city.operator().post(changes, Map.of("exceptions", closed)).text("/fields/0/message"))
                .contains("cancelsAtMost to 1");
        assertThat(city.operator()
                        .post(
                                "/v1/chains/" + chainId + "/store-imports?datum=wgs84&existing=replace",
                                "reference,name,hours\nB1,Branch,07:00-08:00\n",
                                "text/csv")
                        .body())
                .contains("orders_affected");
        city.operator().post(changes + "?cancelsAtMost=1", Map.of("exceptions", closed));

        assertThat(ids(tried.at("/stores/0/affectedOrders"))).containsExactly(order);
        assertThat(city.awaitRouting(order, "failed").path("reason").asString()).isEqualTo("store_closed");
    }

    @Test
    void refusesToCheckOverlappingHours() {
        List<Map<String, Object>> weekly = List.of(
                Map.of("day", "monday", "opens", "09:00", "closes", "12:00"),
                Map.of("day", "monday", "opens", "11:00", "closes", "14:00"));

        assertThat(city.pos(store)
                        .post(path + "/hours-checks", Map.of("hours", Map.of("weekly", weekly)))
                        .code())
                .isEqualTo("hours_overlap");
    }

    /// Places an order of two oranges for the slot at `start`, and waits until the store holds it.
    private UUID hold(Map<String, Object> fields) {
        UUID order = UUID.randomUUID();
        Map<String, Object> placed = city.placed(order, List.of(city.line(1, "oranges", 2, false)));
        placed.put("window", window());
        placed.putAll(fields);
        city.sendEvent("order.placed.v1", order, 1, placed);
        city.authorise(order, start.plus(SLOT));
        city.awaitRouting(order, "scheduled");
        return order;
    }

    private Map<String, Object> window() {
        return Map.of("start", start.toString(), "end", start.plus(SLOT).toString());
    }

    private JsonNode quote(Map<String, Object> fields) {
        Map<String, Object> question = new HashMap<>(fields);
        question.putAll(Map.of("fulfilment", "delivery", "destination", city.point(0), "window", window()));
        question.put("lines", List.of(Map.of("sku", "oranges", "quantity", 1)));
        return api.as(Tokens.service()).post("/v1/serviceability", question).json();
    }

    private List<Instant> slots() {
        return slots("");
    }

    private List<Instant> slots(String query) {
        Map<String, Object> place = city.point(0);
        return city.operator()
                .get("/v1/time-slots?lat=" + place.get("lat") + "&lng=" + place.get("lng") + query)
                .json()
                .path("slots")
                .valueStream()
                .map(slot -> Instant.parse(slot.path("start").asString()))
                .toList();
    }

    private JsonNode coming() {
        return city.pos(store).get(path + "/coming-orders").json().path("items");
    }

    private static List<UUID> ids(JsonNode orders) {
        return orders.valueStream()
                .map(order -> UUID.fromString(order.path("orderId").asString()))
                .toList();
    }

    private int edit(Map<String, Object> fields) {
        return edit("", fields);
    }

    private int edit(String query, Map<String, Object> fields) {
        Map<String, Object> profile = city.profile("Grocer", 200);
        profile.putAll(fields);
        int status = city.pos(store)
                .withHeader("If-Match", city.pos(store).get(path).header("ETag"))
                .put(path + query, profile)
                .status();
        index.catchUp();
        return status;
    }

    private void setState(Map<String, Object> change) {
        assertThat(city.pos(store).put(path + "/availability", change).status()).isEqualTo(200);
    }

    private void advanceTo(Instant instant) {
        clock.advance(Duration.between(clock.instant(), instant));
    }
}

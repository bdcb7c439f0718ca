package io.yike.order;

import static com.github.tomakehurst.wiremock.client.WireMock.get;
import static com.github.tomakehurst.wiremock.client.WireMock.okJson;
import static com.github.tomakehurst.wiremock.client.WireMock.post;
import static com.github.tomakehurst.wiremock.client.WireMock.urlPathEqualTo;
import static com.github.tomakehurst.wiremock.client.WireMock.urlPathMatching;
import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.ApiResponse;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;

/// Sets up programmes, whose office is the test's platform, at a canteen with lunch for 12.00 and rice for 30.00.
abstract class ProgrammeJourney extends RoundJourney {

    protected static final ZoneId ZONE = ZoneId.of("Asia/Shanghai");
    protected static final Map<String, Object> CASH = Map.of("method", "cash");

    private static final Map<String, Long> PRICES = Map.of("lunch", 1200L, "rice", 3000L, "tea", 650L);

    protected void theCanteenIsOpen() {
        String lines = PRICES.entrySet().stream()
                .map(price -> """
                        {"sku": "%s", "quantity": 1, "storeUnitPrice": {"amount": %d, "currency": "CNY"}}
                        """.formatted(price.getKey(), price.getValue()))
                .collect(Collectors.joining(","));
        stores.stubFor(post(urlPathEqualTo("/v1/serviceability")).willReturn(okJson("""
                {"serviceable": true, "storeId": "%s", "distanceMetres": 420, "promiseSeconds": 540,
                 "candidates": [], "lines": [%s]}
                """.formatted(STORE, lines))));
    }

    @BeforeEach
    void everyStoreExists() {
        stores.stubFor(get(urlPathMatching("/v1/stores/[^/]+")).willReturn(okJson("{\"name\": \"Corner shop\"}")));
    }

    protected Map<String, Object> terms(String period, List<Map<String, Object>> goods) {
        return Map.of(
                "name",
                "Lunch for older people",
                "platformId",
                platformId,
                "storeIds",
                List.of(STORE),
                "from",
                today().minusDays(1).toString(),
                "period",
                period,
                "goods",
                goods);
    }

    protected Map<String, Object> meals() {
        return terms("day", List.of(Map.of("sku", "lunch"), Map.of("sku", "tea")));
    }

    /// Returns a lunch at noon, whose orders close at nine.
    protected static Map<String, Object> newMeal(LocalDate day) {
        Map<String, Object> meal = new LinkedHashMap<>(Map.of(
                "storeId",
                STORE,
                "kind",
                "meal",
                "title",
                "Lunch",
                "menu",
                "Braised chicken and rice",
                "skus",
                List.of("tea", "water"),
                "fewestOrders",
                0,
                "mostOrders",
                1000));
        meal.put("closesAt", day.atTime(9, 0).atZone(ZONE).toInstant().toString());
        meal.put("window", window(day.atTime(12, 0).atZone(ZONE).toInstant(), Duration.ofHours(1)));
        return meal;
    }

    /// Returns the terms of a regular who has one tea every day.
    protected static Map<String, Object> regular(String name) {
        return Map.of(
                "name",
                name,
                "lines",
                List.of(lineOfOne("tea")),
                "weekdays",
                Stream.of(DayOfWeek.values()).map(ProgrammeJourney::weekday).toList());
    }

    protected static String weekday(DayOfWeek day) {
        return day.name().toLowerCase(Locale.ROOT);
    }

    /// Returns the path of a new standing order.
    protected String standingOrder(Map<String, Object> terms) {
        return expect(201, api.as(store).post("/v1/standing-orders", with(terms, "storeId", STORE)))
                .header("Location");
    }

    protected static Map<String, Object> door(String address, String note) {
        return Map.of(
                "point",
                Map.of("lat", 31.2304, "lng", 121.4737),
                "address",
                address,
                "phone",
                "+8613800000147",
                "note",
                note);
    }

    protected UUID programme(Map<String, Object> terms) {
        return UUID.fromString(
                expect(201, asOperator().post("/v1/programmes", terms)).text("/programmeId"));
    }

    protected static String members(UUID programmeId) {
        return "/v1/programmes/" + programmeId + "/members";
    }

    /// Makes the resident a member, and returns the card.
    protected String enrol(UUID programmeId, UUID residentId, Map<String, Object> details) {
        return expect(200, asPlatform().put(members(programmeId) + "/" + residentId, details))
                .text("/card");
    }

    protected static Map<String, Object> wang() {
        return Map.of("name", "王秀兰", "reference", "A-17", "subsidy", yuan(700));
    }

    protected static Map<String, Object> lineOfOne(String sku) {
        return Map.of("sku", sku, "quantity", 1);
    }

    /// The request for a quote at the counter.
    protected static Map<String, Object> byCard(String card, String sku) {
        return Map.of(
                "kind",
                "counter",
                "storeId",
                STORE,
                "fulfilment",
                "pickup",
                "card",
                card,
                "lines",
                List.of(lineOfOne(sku)));
    }

    /// A member's order, to be collected and paid in cash.
    protected static Map<String, Object> orderUnderProgramme(UUID programmeId, List<Map<String, Object>> lines) {
        return Map.of(
                "programmeId", programmeId,
                "onlyStoreId", STORE,
                "fulfilment", "pickup",
                "destination", Map.of("point", Map.of("lat", 31.2304, "lng", 121.4737)),
                "lines", lines,
                "payment", CASH);
    }

    /// The counter hands over one piece for cash, and the store reserves it.
    protected UUID served(String card, String sku) {
        Map<String, Object> order = with(with(byCard(card, sku), "payment", CASH), "handedOver", true);
        UUID orderId = idOf(api.as(store).post("/v1/orders", order));
        Map<String, Object> price = yuan(Objects.requireNonNull(PRICES.get(sku)));
        published.await("order.authorised.v1", orderId);
        sendStoreEvent(
                "store.counter_reserved.v1",
                orderId,
                counterReserved(
                        orderId,
                        STORE,
                        List.of(Map.of("line", 1, "sku", sku, "quantity", 1, "storeUnitPrice", price)),
                        price));
        return settled(orderId, "order.completed");
    }

    /// Places a member's order, of which the store packs these lines for 12.00.
    protected UUID packed(ApiClient member, Map<String, Object> order, List<Map<String, Object>> lines) {
        UUID orderId = idOf(member.post("/v1/orders", order));
        published.await("order.authorised.v1", orderId);
        var accepted = offerAccepted(orderId, offer(orderId, STORE, 1), lines);
        sendStoreEvent("store.offer_accepted.v1", orderId, with(accepted, "storeTotal", yuan(1200)));
        reportPacked(orderId);
        published.await("order.ready.v1", orderId);
        return orderId;
    }

    protected static UUID idOf(ApiResponse placed) {
        return UUID.fromString(expect(201, placed).text("/orderId"));
    }

    protected static ApiResponse expect(int status, ApiResponse answer) {
        assertThat(answer.status()).as(answer.body()).isEqualTo(status);
        return answer;
    }
}

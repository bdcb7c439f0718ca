package io.yike.order;

import static com.github.tomakehurst.wiremock.client.WireMock.get;
import static com.github.tomakehurst.wiremock.client.WireMock.okJson;
import static com.github.tomakehurst.wiremock.client.WireMock.put;
import static com.github.tomakehurst.wiremock.client.WireMock.putRequestedFor;
import static com.github.tomakehurst.wiremock.client.WireMock.urlEqualTo;
import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.jdbc.Row;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Rounds at a store that cannot hand them out any more.
class RoundClosuresIT extends RoundJourney {

    private static final ZoneId ZONE = ZoneId.of("Asia/Shanghai");

    private LocalDate day = LocalDate.EPOCH;
    private UUID roundId = STORE;

    @BeforeEach
    void openARoundAtNoon() {
        day = today().plusDays(2);
        roundId = openRoundOn(day);
    }

    @Test
    void cancelsTheRoundsOfASuspendedStoreWithTheirOrders() {
        UUID orderId = placeAuthorised(with(pickup(), "roundId", roundId));

        theStoreChanges("\"state\": \"closed\", \"standing\": \"suspended\"", day.plusDays(1));

        assertThat(stateOf(roundId)).isEqualTo("cancelled");
        assertThat(awaitState(orderId, "cancelled").path("fault").asString()).isEqualTo("store");
    }

    @Test
    void letsASuspendedStoreFinishARoundThatIsGoingAhead() {
        placeAuthorised(with(pickup(), "roundId", roundId));
        clock.advance(OPEN_FOR);
        published.await("round.closed.v1", roundId);

        theStoreChanges("\"state\": \"closed\", \"standing\": \"suspended\"", day.plusDays(1));

        assertThat(stateOf(roundId)).isEqualTo("going_ahead");
    }

    @Test
    void recallsNoMealThatHasLeftTheStore() {
        Instant noon = day.atTime(12, 0).atZone(ZONE).toInstant();
        UUID meal = openRound(asMealAt(noon, newRound(0, 5)));
        UUID atPoint = openRound(asMealAt(noon, with(newRoundAt(point()), "fewestOrders", 0)));
        UUID underWay = placeAuthorised(with(delivery(), "roundId", meal));
        UUID waiting = placeAuthorised(with(pickup(), "roundId", meal));
        // Moving the clock instead would end the orders at their own deadlines.
        jdbc.sql(
                        "update round set closes_at = :now::timestamptz - interval '3 hours', window_start = :now where id in (:ids)")
                .param("now", Row.utc(clock.instant()))
                .param("ids", List.of(meal, atPoint))
                .update();
        accept(underWay, offer(underWay, STORE, 1));
        published.await("order.accepted.v1", underWay);
        String stop = "/v1/delivery-stops/" + underWay;
        otherServices.stubFor(put(stop).willReturn(okJson("{\"outcome\": \"in_transit\"}")));

        theStoreChanges("\"state\": \"closed\"", day.plusDays(1));

        awaitState(waiting, "cancelled");
        Awaitility.await()
                .until(() -> !otherServices
                        .findAll(putRequestedFor(urlEqualTo(stop)))
                        .isEmpty());
        assertThat(otherServices
                        .findAll(putRequestedFor(urlEqualTo(stop)))
                        .getFirst()
                        .getBodyAsString())
                .doesNotContain("\"store\"");
        assertThat(List.of(stateOf(meal), stateOf(atPoint))).containsExactly("cancelled", "open");
        assertThat(order(underWay).path("state").asString()).isEqualTo("accepted");
    }

    @Test
    void cancelsOnlyTheRoundOnANewHoliday() {
        UUID dayAfter = openRoundOn(day.plusDays(1));

        theStoreChanges("\"state\": \"open\"", day);

        assertThat(List.of(stateOf(roundId), stateOf(dayAfter))).containsExactly("cancelled", "open");
    }

    @Test
    void keepsTheRoundOfAPausedStore() {
        theStoreChanges("\"state\": \"paused\"", day.plusDays(1));

        assertThat(stateOf(roundId)).isEqualTo("open");
    }

    @Test
    void cancelsAMealAtItsStartIfTheStoreIsStillClosedWithoutAnEnd() {
        Instant noon = day.atTime(12, 0).atZone(ZONE).toInstant();
        UUID meal = openRound(asMealAt(noon, newRound(0, 5)));
        theStoreChanges("\"state\": \"closed\"", day.plusDays(1));
        assertThat(stateOf(meal)).isEqualTo("open");

        clock.advance(Duration.between(clock.instant(), noon));

        Awaitility.await().until(() -> stateOf(meal), "cancelled"::equals);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ", \"until\": \"2099-01-01T00:00:00Z\""})
    void cancelsAMealButNoGroupBuyIfTheStoreClosesDuringIt(String until) {
        Instant noon = day.atTime(12, 0).atZone(ZONE).toInstant();
        placeAuthorised(with(pickup(), "roundId", roundId));
        UUID meal = openRound(asMealAt(noon, newRound(0, 5)));
        clock.advance(Duration.between(clock.instant(), noon.plusSeconds(300)));
        published.await("round.closed.v1", roundId);

        theStoreChanges("\"state\": \"closed\"" + until, day.plusDays(1));

        assertThat(List.of(stateOf(meal), stateOf(roundId))).containsExactly("cancelled", "going_ahead");
    }

    private static Map<String, Object> asMealAt(Instant start, Map<String, Object> round) {
        return with(with(round, "kind", "meal"), "window", window(start, Duration.ofHours(1)));
    }

    private UUID openRoundOn(LocalDate date) {
        Instant noon = date.atTime(12, 0).atZone(ZONE).toInstant();
        return openRound(with(newRound(1, 5), "window", window(noon, Duration.ofHours(1))));
    }

    /// Returns once the store's rounds have been checked.
    private void theStoreChanges(String availability, LocalDate holiday) {
        String week = Arrays.stream(DayOfWeek.values())
                .map(each -> "{\"day\": \"%s\", \"opens\": \"08:00\", \"closes\": \"24:00\"}"
                        .formatted(each.name().toLowerCase(Locale.ROOT)))
                .collect(Collectors.joining(","));
        stores.resetRequests();
        stores.stubFor(get("/v1/stores/" + STORE).willReturn(okJson("""
                {"timeZone": "%s", "availability": {%s},
                 "hours": {"weekly": [%s], "followsHolidays": true, "holidays": ["%s"]}}
                """.formatted(ZONE, availability, week, holiday))));
        sendStoreEvent(
                "store.listed.v1",
                STORE,
                Map.of(
                        "storeId",
                        STORE,
                        "name",
                        "Corner shop",
                        "address",
                        "1 Mill Road",
                        "point",
                        Map.of("lat", 31.2310, "lng", 121.4740),
                        "hours",
                        List.of(),
                        "capabilities",
                        List.of(),
                        "chain",
                        false,
                        "state",
                        "there"));
        Awaitility.await().until(() -> !stores.getAllServeEvents().isEmpty());
        Awaitility.await()
                .until(() -> jdbc.sql(
                                "select not exists (select from deadline where kind = 'round-store-changed' and due <= ?)")
                        .param(Row.utc(clock.instant()))
                        .query(Boolean.class)
                        .single());
    }

    private String stateOf(UUID id) {
        return api.anonymous().get("/v1/rounds/" + id).text("/state");
    }
}

package io.yike.order;

import static com.github.tomakehurst.wiremock.client.WireMock.aResponse;
import static com.github.tomakehurst.wiremock.client.WireMock.get;
import static com.github.tomakehurst.wiremock.client.WireMock.okJson;
import static com.github.tomakehurst.wiremock.client.WireMock.urlPathEqualTo;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import io.yike.kit.jdbc.Row;
import io.yike.kit.security.Caller;
import io.yike.kit.security.Role;
import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.ApiResponse;
import io.yike.kit.testing.Tokens;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/// The erasure and the export of a resident's data, and the audit log of recipient reads.
class ErasureIT extends Journey {

    private static final List<String> OTHERS =
            List.of("booking", "city", "dispatch", "identity", "recycling", "webhook");

    private final UUID residentId = UUID.randomUUID();
    private final Caller resident = Tokens.caller(Role.RESIDENT, "resident:" + residentId);

    @Test
    void erasesLocalDataAtOnceAndFinishesWhenAllServicesConfirm() {
        UUID orderId = ended();
        String before = storedRowsOf(orderId);
        Awaitility.await().until(() -> storedEvents(orderId).toString().contains("31.2304"));

        ApiResponse begun = erase(api.as(resident));
        JsonNode event = published.await("resident.erased.v1", begun.text("/erasureId"));

        assertThat(before).contains("Lin", "+8613800000000", "Ninghai", "31.2304");
        assertThat(begun.status()).as(begun.body()).isEqualTo(201);
        assertThat(storedRowsOf(orderId)).doesNotContain("Lin", "+8613800000000", "Ninghai", "31.2304");
        assertThat(storedEvents(orderId).toString()).contains("31.23").doesNotContain("31.2304");
        assertThat(event.at("/data/residentId").asString()).isEqualTo(residentId.toString());
        assertThat(event.toString()).doesNotContain("Lin", "Ninghai");
        JsonNode order = api.as(Tokens.operator()).get("/v1/orders/" + orderId).json();
        assertThat(order.path("state").asString()).isEqualTo("cancelled");
        assertThat(order.at("/total/amount").asLong()).isPositive();
        assertThat(order.has("recipient")).isFalse();
        assertThat(states(begun))
                .isEqualTo(Map.of(
                        "booking-service", "pending",
                        "city-service", "pending",
                        "dispatch-service", "pending",
                        "identity-service", "pending",
                        "order-service", "forgotten",
                        "recycling-service", "pending",
                        "webhook-service", "pending"));

        OTHERS.forEach(service -> confirmErasure(service, begun.text("/erasureId")));
        // A duplicate confirmation changes nothing.
        confirmErasure("dispatch", begun.text("/erasureId"));

        Awaitility.await()
                .atMost(Duration.ofSeconds(15))
                .until(() -> read(begun).text("/state").equals("done"));
        assertThat(states(read(begun)).values()).containsOnly("forgotten");
    }

    @Test
    void waitsForAnOrderAndBeginsAsSoonAsItHasEnded() {
        UUID orderId = placedByResident();

        ApiResponse waiting = erase(api.as(resident));
        ApiResponse again = erase(api.as(Tokens.operator()));

        assertThat(waiting.status()).as(waiting.body()).isEqualTo(201);
        assertThat(waiting.text("/state")).isEqualTo("waiting");
        assertThat(waiting.text("/waitsFor/0/what")).isEqualTo("order");
        assertThat(waiting.text("/waitsFor/0/id")).isEqualTo(orderId.toString());
        assertThat(again.text("/erasureId")).isEqualTo(waiting.text("/erasureId"));
        assertThat(storedRowsOf(orderId)).contains("Lin");

        cancel(orderId);

        published.await("resident.erased.v1", waiting.text("/erasureId"));
        assertThat(read(waiting).text("/state")).isEqualTo("under_way");
        assertThat(storedRowsOf(orderId)).doesNotContain("Lin", "+8613800000000", "Ninghai");
    }

    @Test
    void waitsWhileTheBagOfAnEndedOrderIsOnItsWayBack() {
        UUID orderId = ended();
        jdbc.sql("""
                        update orders
                           set delivery = jsonb_build_object('id', gen_random_uuid(), 'sequence', 1, 'phase', 'RETURNING')
                         where id = :id
                        """).param("id", orderId).update();

        assertThat(erase(api.as(resident)).text("/state")).isEqualTo("waiting");
    }

    /// The erasure waits for an open booking, and also while another service is unavailable.
    @Test
    void waitsForOpenActivitiesAndForUnavailableServices() {
        UUID bookingId = UUID.randomUUID();
        otherServices.stubFor(get(urlPathEqualTo("/v1/residents/" + residentId + "/under-way"))
                .willReturn(okJson("""
                        {"items": [{"what": "booking", "id": "%s", "until": "2026-11-25T10:00:00Z"}]}
                        """.formatted(bookingId))));
        ApiResponse waiting = erase(api.as(resident));
        assertThat(waiting.text("/waitsFor/0/service")).isEqualTo("booking-service");
        assertThat(waiting.text("/waitsFor/0/id")).isEqualTo(bookingId.toString());
        assertThat(waiting.text("/waitsFor/0/until")).startsWith("2026-11-25T10:00:00");

        otherServices.stubFor(get(urlPathEqualTo("/v1/residents/" + residentId + "/under-way"))
                .willReturn(aResponse().withStatus(503)));
        clock.advance(Duration.ofSeconds(61));
        Awaitility.await().until(() -> read(waiting).text("/waitsFor/0/what").equals("answer"));

        otherServices.stubFor(get(urlPathEqualTo("/v1/residents/" + residentId + "/under-way"))
                .willReturn(okJson("{\"items\": []}")));
        circuitBreakers.getAllCircuitBreakers().forEach(CircuitBreaker::reset);
        clock.advance(Duration.ofSeconds(61));

        published.await("resident.erased.v1", waiting.text("/erasureId"));
    }

    /// One stub answers for both booking-service and recycling-service, so each amount counts twice.
    @Test
    void previewsTheLossesAndTakesNoMoreThanWasAgreed() {
        otherServices.stubFor(get(urlPathEqualTo("/v1/residents/" + residentId + "/under-way"))
                .willReturn(okJson("""
                        {"items": [], "credit": {"amount": 120, "currency": "CNY"},
                         "upcoming": [{"bookingId": "%s", "name": "Kitchen", "start": "2026-11-25T10:00:00Z",
                           "refund": {"amount": 6500, "currency": "CNY"}, "kept": {"amount": 500, "currency": "CNY"}}]}
                        """.formatted(UUID.randomUUID()))));

        ApiResponse preview = preview();
        ApiResponse unasked = erase(api.as(resident));
        ApiResponse refused = eraseLosingAtMost(1239);
        boolean wasRecorded = preview().json().has("erasure");
        ApiResponse begun = eraseLosingAtMost(1240);

        assertThat(preview.text("/bookings/0/name")).as(preview.body()).isEqualTo("Kitchen");
        assertThat(preview.text("/losses/credit/amount")).isEqualTo("240");
        assertThat(preview.text("/losses/cancellationFees/amount")).isEqualTo("1000");
        assertThat(preview.text("/losses/total/amount")).isEqualTo("1240");
        assertThat(refused.code()).isEqualTo("terms_changed");
        assertThat(unasked.code()).isEqualTo("terms_changed");
        assertThat(unasked.text("/detail")).contains("1240");
        assertThat(wasRecorded).isFalse();
        assertThat(read(begun).json().path("losses")).isEqualTo(preview.json().path("losses"));
        assertThat(preview().text("/erasure/state")).isEqualTo("under_way");
    }

    @Test
    void waitsForCashThatAFacilityOwes() {
        otherServices.stubFor(get(urlPathEqualTo("/v1/residents/" + residentId + "/under-way"))
                .willReturn(okJson(
                        "{\"items\": [{\"what\": \"cash_refund\", \"id\": \"%s\"}]}".formatted(UUID.randomUUID()))));

        ApiResponse waiting = erase(api.as(resident));

        assertThat(waiting.text("/state")).as(waiting.body()).isEqualTo("waiting");
        assertThat(waiting.text("/waitsFor/0/what")).isEqualTo("cash_refund");
    }

    @Test
    void previewsOpenOrdersButNothingWhileAServiceIsUnavailable() {
        UUID orderId = placedByResident();
        assertThat(preview().text("/waitsFor/0/id")).isEqualTo(orderId.toString());

        otherServices.stubFor(get(urlPathEqualTo("/v1/residents/" + residentId + "/under-way"))
                .willReturn(aResponse().withStatus(503)));

        assertThat(preview().status()).isEqualTo(503);
        assertThat(eraseLosingAtMost(0).status()).isEqualTo(503);
    }

    @Test
    void auditLogsAnOperatorsExportButNotTheResidentsOwn() {
        ended();
        ApiClient operator = api.as(Tokens.operator());

        api.as(resident).get("/v1/residents/" + residentId + "/export");
        operator.get("/v1/residents/" + residentId + "/export");

        assertThat(operator.get("/v1/recipient-readings?residentId=" + residentId)
                        .json()
                        .findValuesAsString("reader"))
                .containsExactly(Tokens.operator().subject());
    }

    private ApiResponse preview() {
        return api.as(resident).get("/v1/residents/" + residentId + "/erasure-preview");
    }

    private ApiResponse eraseLosingAtMost(long amount) {
        return api.as(resident)
                .post(
                        "/v1/erasures",
                        Map.of("residentId", residentId, "lossAtMost", Map.of("amount", amount, "currency", "CNY")));
    }

    @Test
    void canBeCancelledUntilItStarts() {
        UUID orderId = placedByResident();
        ApiResponse waiting = erase(api.as(resident));
        String cancelPath = "/v1/erasures/" + waiting.text("/erasureId") + "/call-off";

        ApiResponse cancellation = api.as(resident).post(cancelPath);
        cancel(orderId);
        clock.advance(Duration.ofSeconds(61));
        ApiResponse begun = erase(api.as(resident));
        ApiResponse tooLate = api.as(resident).post("/v1/erasures/" + begun.text("/erasureId") + "/call-off");

        assertThat(cancellation.text("/state")).isEqualTo("called_off");
        assertThat(api.as(resident).post(cancelPath).text("/state")).isEqualTo("called_off");
        assertThat(published.all("resident.erased.v1", waiting.text("/erasureId")))
                .isEmpty();
        assertThat(begun.text("/erasureId")).isNotEqualTo(waiting.text("/erasureId"));
        assertThat(tooLate.status()).isEqualTo(409);
        assertThat(tooLate.code()).isEqualTo("erasure_begun");
    }

    /// The token of an erased resident can remain valid for a short time.
    @Test
    void erasesAConcurrentlyPlacedOrderWhenItEnds() {
        erase(api.as(resident));
        UUID orderId = placedByResident();

        cancel(orderId);

        Awaitility.await()
                .atMost(Duration.ofSeconds(15))
                .untilAsserted(() -> assertThat(storedRowsOf(orderId)).doesNotContain("Lin", "Ninghai"));
    }

    @Test
    void exportsAllOfAResidentsDataOrFails() {
        ended();
        String path = "/v1/residents/" + residentId + "/export";

        ApiResponse file = api.as(resident).get(path);
        otherServices.stubFor(get(urlPathEqualTo("/v1/residents/" + residentId + "/record"))
                .willReturn(aResponse().withStatus(503)));
        ApiResponse none = api.as(resident).get(path);

        assertThat(file.status()).as(file.body()).isEqualTo(200);
        assertThat(file.header("Content-Disposition")).startsWith("attachment");
        assertThat(file.text("/records/order-service/orders/0/recipientName")).isEqualTo("Lin");
        assertThat(file.json().at("/records").propertyNames())
                .contains(
                        "booking-service",
                        "city-service",
                        "dispatch-service",
                        "identity-service",
                        "recycling-service",
                        "webhook-service");
        assertThat(none.status()).isEqualTo(503);
    }

    @Test
    void erasesOncePerKeyAndAgainWithoutHarm() {
        ended();
        ApiClient once = api.as(resident).withHeader("Idempotency-Key", "erase-" + residentId);

        ApiResponse first = erase(once);
        ApiResponse repeated = erase(once);
        ApiResponse again = erase(api.as(resident));
        ApiResponse other = api.as(Tokens.operator())
                .withHeader("Idempotency-Key", "erase-another-" + residentId)
                .post("/v1/erasures", Map.of("residentId", UUID.randomUUID()));
        ApiResponse reused = api.as(Tokens.operator())
                .withHeader("Idempotency-Key", "erase-another-" + residentId)
                .post("/v1/erasures", Map.of("residentId", residentId));

        assertThat(repeated.json()).isEqualTo(first.json());
        assertThat(again.status()).isEqualTo(201);
        assertThat(again.text("/erasureId")).isNotEqualTo(first.text("/erasureId"));
        assertThat(other.status()).isEqualTo(201);
        assertThat(reused.code()).isEqualTo("idempotency_key_reused");
    }

    @Test
    void paginatesTheAuditLogOfRecipientReads() {
        UUID orderId = accepted(delivery());
        for (int i = 0; i < 3; i++) {
            api.as(Tokens.service()).get("/v1/orders/" + orderId + "/recipient");
            clock.advance(Duration.ofSeconds(1));
        }
        ApiClient operator = api.as(Tokens.operator());

        ApiResponse first = operator.get("/v1/recipient-readings?limit=2&orderId=" + orderId);
        ApiResponse second = operator.get(
                "/v1/recipient-readings?limit=2&orderId=" + orderId + "&cursor=" + first.text("/nextCursor"));

        assertThat(first.json().path("items").size()).isEqualTo(2);
        assertThat(second.json().path("items").size()).isEqualTo(1);
        assertThat(second.json().has("nextCursor")).isFalse();
        assertThat(first.text("/items/0/reader")).isEqualTo(Tokens.service().clientId());
        assertThat(first.text("/items/0/readAt")).isGreaterThan(second.text("/items/0/readAt"));
        assertThat(operator.get("/v1/recipient-readings?residentId=" + residentId)
                        .json()
                        .path("items"))
                .isEmpty();
        assertThat(operator.get("/v1/recipient-readings?cursor=x").code()).isEqualTo("invalid_cursor");
    }

    @Test
    void auditLogsAnOperatorsReadOfARecipient() {
        UUID orderId = accepted(delivery());
        ApiClient operator = api.as(Tokens.operator());
        asPlatform().get("/v1/orders/" + orderId);

        assertThat(operator.get("/v1/orders/" + orderId).text("/recipient/phone"))
                .startsWith("+86");

        ApiResponse readings = operator.get("/v1/recipient-readings?orderId=" + orderId);
        assertThat(readings.json()
                        .path("items")
                        .valueStream()
                        .map(reading -> reading.path("reader").asString()))
                .isNotEmpty()
                .containsOnly(Tokens.operator().subject());
    }

    private ApiResponse erase(ApiClient client) {
        return client.post("/v1/erasures", Map.of("residentId", residentId));
    }

    private ApiResponse read(ApiResponse begun) {
        return api.as(resident).get("/v1/erasures/" + begun.text("/erasureId"));
    }

    private static Map<String, String> states(ApiResponse erasure) {
        Map<String, String> states = new TreeMap<>();
        erasure.json()
                .path("services")
                .forEach(at -> states.put(
                        at.path("service").asString(), at.path("state").asString()));
        return states;
    }

    private void confirmErasure(String service, String erasureId) {
        sender.send(
                "/" + service + "-service",
                "resident.forgotten_by_" + service + ".v1",
                erasureId,
                1,
                Map.of("erasureId", erasureId, "forgottenAt", secondsFromNow(0)));
    }

    private List<String> storedEvents(UUID orderId) {
        return jdbc.sql("select data from outbox_published where subject = ?")
                .param(orderId.toString())
                .query(Row.to(row -> row.text("data")))
                .list();
    }

    private UUID ended() {
        UUID orderId = placedByResident();
        cancel(orderId);
        return orderId;
    }

    private UUID placedByResident() {
        ApiResponse placed = api.as(resident).post("/v1/orders", delivery());
        assertThat(placed.status()).as(placed.body()).isEqualTo(201);
        return UUID.fromString(placed.text("/orderId"));
    }

    private void cancel(UUID orderId) {
        ApiResponse cancelled =
                api.as(resident).post("/v1/orders/" + orderId + "/cancel", Map.of("reason", "changed_mind"));
        assertThat(cancelled.status()).as(cancelled.body()).isEqualTo(200);
    }

    /// Returns all rows about the order and its contacts as text.
    private String storedRowsOf(UUID orderId) {
        return String.join(
                "\n", jdbc.sql("""
                        select o::text from orders o where id = :id
                        union all select c::text from order_contact c where order_id = :id
                        union all select t::text from timeline_entry t where order_id = :id
                        union all select k::text from idempotency_key k where body like '%' || :id::text || '%'
                        """).param("id", orderId).query(String.class).list());
    }
}

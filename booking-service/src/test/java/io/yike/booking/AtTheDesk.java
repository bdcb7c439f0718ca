package io.yike.booking;

import static io.yike.booking.TestFacility.resident;
import static io.yike.booking.TestFacility.yuan;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.resilience4j.circuitbreaker.CircuitBreakerRegistry;
import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.ApiResponse;
import io.yike.kit.testing.MutableClock;
import io.yike.kit.testing.PublishedEvents;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.BeforeEach;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.JsonNode;

/// Base class for tests of what staff put right. An hour costs 10.00, the deposit is 50.00, and bookings are paid by
/// card.
abstract class AtTheDesk extends WithFakeProviders {

    static final Map<String, Object> NOTHING = Map.of();

    @Autowired
    ApiClient api;

    @Autowired
    MutableClock clock;

    @Autowired
    JdbcClient jdbc;

    @Autowired
    PublishedEvents events;

    @Autowired
    private CircuitBreakerRegistry circuitBreakers;

    final UUID ann = UUID.randomUUID();
    final UUID bob = UUID.randomUUID();
    Instant start = Instant.EPOCH;
    TestFacility facility;
    ApiClient keeper;
    ApiClient asAnn;

    @BeforeEach
    void openAFacility() {
        circuitBreakers.circuitBreaker("payment-provider").reset();
        start = clock.instant().truncatedTo(ChronoUnit.HOURS).plus(Duration.ofHours(6));
        facility = TestFacility.open(api);
        keeper = api.as(facility.keeper);
        asAnn = api.as(resident(ann));
    }

    Instant hours(double after) {
        return start.plusSeconds(Math.round(after * 3600));
    }

    void at(double after) {
        clock.advance(Duration.between(clock.instant(), hours(after)));
    }

    static Map<String, Object> profile(String kind, Map<String, Object> rules) {
        Map<String, Object> profile =
                TestFacility.priced(kind, kind, Map.of("perHour", yuan(1000), "deposit", yuan(5000)));
        rules.forEach((rule, value) -> TestFacility.setRule(profile, rule, value));
        return profile;
    }

    UUID room(Map<String, Object> rules) {
        return facility.create(profile("room", rules));
    }

    UUID drills(int units) {
        UUID drills = facility.create(profile("items", Map.of("maxMinutes", 2880, "overnight", true)));
        IntStream.range(0, units)
                .forEach(_ -> facility.unit(drills, UUID.randomUUID().toString()));
        return drills;
    }

    List<String> unitsOf(UUID resource) {
        return keeper.get("/v1/resources/" + resource)
                .json()
                .path("units")
                .valueStream()
                .map(unit -> unit.path("unitId").asString())
                .toList();
    }

    static String path(UUID id) {
        return "/v1/bookings/" + id;
    }

    UUID paid(UUID residentId, double from, double to, UUID resource) {
        return paid(residentId, from, to, resource, 1, "tok_good_");
    }

    UUID paid(UUID residentId, double from, double to, UUID resource, int quantity, String tokenPrefix) {
        Map<String, Object> request = TestFacility.booking(hours(from), hours(to));
        request.put("lines", List.of(Map.of("resourceId", resource, "quantity", quantity)));
        UUID id = UUID.fromString(
                ok(api.as(resident(residentId)).post("/v1/bookings", request)).text("/bookingId"));
        ok(api.as(resident(residentId))
                .post(
                        path(id) + "/confirm",
                        Map.of("payment", Map.of("method", "provider", "token", tokenPrefix + id))));
        await(id, "/state", "confirmed");
        return id;
    }

    /// Hands the booking out, and returns its first unit.
    String handOut(UUID id) {
        return ok(keeper.post(path(id) + "/hand-out", NOTHING)).text("/lines/0/units/0/unitId");
    }

    ApiResponse takeBack(UUID id, String... units) {
        return ok(keeper.post(
                path(id) + "/take-back",
                Map.of(
                        "units",
                        Stream.of(units)
                                .map(unit -> Map.of("unitId", unit, "condition", "good"))
                                .toList())));
    }

    ApiResponse correct(UUID id, Map<String, Object> correction) {
        return keeper.post(path(id) + "/corrections", correction);
    }

    Map<String, Object> time(double from, double to) {
        return Map.of("start", hours(from).toString(), "end", hours(to).toString());
    }

    static ApiResponse ok(ApiResponse response) {
        assertThat(response.status()).as(response.body()).isIn(200, 201);
        return response;
    }

    static void eventually(ThrowingRunnable assertion) {
        Awaitility.await()
                .atMost(Duration.ofSeconds(20))
                .pollInterval(Duration.ofMillis(30))
                .untilAsserted(assertion);
    }

    void await(UUID id, String pointer, String value) {
        eventually(() -> assertThat(keeper.get(path(id)).text(pointer)).isEqualTo(value));
    }

    /// Waits until the booking's ledger entries have these sums, such as `facility booking_fee 2000`.
    void awaitLedger(UUID id, String... sums) {
        eventually(() -> assertThat(jdbc.sql("""
                                select concat_ws(' ', split_part(party, ':', 1), code, sum(amount))
                                from ledger_entry join ledger_journal journal on journal.id = journal_id
                                where reference = :id group by party, code having sum(amount) <> 0
                                """)
                        .param("id", id.toString())
                        .query(String.class)
                        .list())
                .containsExactlyInAnyOrder(sums));
    }

    /// Waits until the facility has earned exactly this fee, paid by card.
    void awaitFee(UUID id, long fee) {
        awaitLedger(id, "facility booking_fee " + fee, "payment-provider captured -" + fee);
    }

    /// Waits for the event that notifies the resident.
    JsonNode awaitNotice(UUID id, String type, String field, String value) {
        return events.await(
                "booking." + type + ".v1",
                event -> event.path("subject").asString().equals(id.toString())
                        && event.at("/data/" + field).asString("").equals(value));
    }

    void awaitCorrection(UUID id, String kind) {
        awaitNotice(id, "corrected", "reason", kind);
    }
}

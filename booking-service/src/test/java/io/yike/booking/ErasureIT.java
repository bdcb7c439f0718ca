package io.yike.booking;

import static io.yike.booking.TestFacility.resident;
import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.jdbc.Row;
import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.ApiResponse;
import io.yike.kit.testing.EventSender;
import io.yike.kit.testing.MutableClock;
import io.yike.kit.testing.PublishedEvents;
import io.yike.kit.testing.ServiceTest;
import io.yike.kit.testing.Tokens;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Tests that no row refers to a resident after this service reports the erasure as complete.
@ServiceTest
class ErasureIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    @Autowired
    private ApiClient api;

    @Autowired
    private PublishedEvents events;

    @Autowired
    private EventSender sender;

    @Autowired
    private MutableClock clock;

    @Autowired
    private JdbcClient jdbc;

    private final UUID ann = UUID.randomUUID();

    private void erase(UUID erasureId) {
        sender.send(
                "/order-service",
                "resident.erased.v1",
                erasureId,
                1,
                Map.of(
                        "erasureId",
                        erasureId,
                        "residentId",
                        ann,
                        "erasedAt",
                        clock.instant().toString()));
    }

    private long countRowsOfResident() {
        return jdbc.sql("""
                        select (select count(*) from booking where resident_id = :id)
                            + (select count(*) from booking_series where resident_id = :id)
                            + (select count(*) from waiting where resident_id = :id)
                            + (select count(*) from member where resident_id = :id)
                            + (select count(*) from dispensing where resident_id = :id)
                        """).param("id", ann).query(Long.class).single();
    }

    @Test
    void chargesWhatItAnnouncedForAnUpcomingBookingAndWaitsUntilItsCashIsPaidBack() {
        TestFacility facility = TestFacility.open(api);
        UUID hall = facility.create(TestFacility.priced(
                "room",
                "Hall",
                Map.of(
                        "perBooking", TestFacility.yuan(2000),
                        "deposit", TestFacility.yuan(5000),
                        "refunds", List.of(Map.of("untilHoursBefore", 24, "percent", 75)))));
        Instant start = clock.instant().truncatedTo(ChronoUnit.HOURS).plus(Duration.ofDays(2));
        UUID booking = facility.bookPaidInCash(ann, start, start.plus(Duration.ofHours(1)), hall);
        UUID erasureId = UUID.randomUUID();

        ApiResponse announced = api.as(Tokens.service()).get("/v1/residents/" + ann + "/under-way");
        erase(erasureId);
        Awaitility.await().atMost(TIMEOUT).until(() -> facility.cashRefunds().size() == 2);
        ApiResponse owed = api.as(Tokens.service()).get("/v1/residents/" + ann + "/under-way");
        assertThat(owed.json().path("items")).hasSize(1);
        assertThat(owed.text("/items/0/what")).isEqualTo("cash_refund");
        assertThat(owed.text("/items/0/id")).isEqualTo(booking.toString());
        assertThat(countRowsOfResident()).isPositive();
        facility.payCashBack();
        clock.advance(Duration.ofSeconds(61));
        events.await("resident.forgotten_by_booking.v1", erasureId);

        assertThat(countRowsOfResident()).isZero();
        assertThat(announced.text("/upcoming/0/name")).as(announced.body()).isEqualTo("Hall");
        assertThat(announced.text("/upcoming/0/kept/amount")).isEqualTo("500");
        assertThat(announced.text("/upcoming/0/refund/amount")).isEqualTo("6500");
        assertThat(announced.json().path("items")).isEmpty();
        assertThat(api.as(Tokens.operator()).get("/v1/bookings/" + booking).text("/kept/amount"))
                .isEqualTo("500");
    }

    @Test
    void findsTheResidentByABookingCodeAsItIsReadOut() {
        TestFacility facility = TestFacility.open(api);
        Instant start = clock.instant().truncatedTo(ChronoUnit.HOURS).plus(Duration.ofDays(2));
        UUID booking = facility.book(ann, start, start.plus(Duration.ofHours(1)), facility.room("Kitchen"));
        ApiClient operator = api.as(Tokens.operator());
        String code = operator.get("/v1/bookings/" + booking).text("/deskCode");
        String typed = code.toLowerCase(Locale.ROOT).replace('0', 'o').replace('1', 'l');

        assertThat(operator.get("/v1/booking-lookups?code=" + typed).text("/items/0/residentId"))
                .isEqualTo(ann.toString());
        assertThat(operator.get("/v1/booking-lookups?code=UUUU").json().path("items"))
                .isEmpty();
        assertThat(operator.get("/v1/booking-lookups?code=7QK").status()).isEqualTo(400);
    }

    @Test
    void cancelsUpcomingBookingsAndErasesOnceAllItemsAreReturned() {
        TestFacility facility = TestFacility.open(api);
        UUID drills = facility.items("Drill", 1);
        UUID kitchen = facility.room("Kitchen");
        Instant soon = clock.instant().truncatedTo(ChronoUnit.HOURS).plus(Duration.ofHours(1));
        UUID upcoming = facility.book(
                ann, soon.plus(Duration.ofDays(3)), soon.plus(Duration.ofDays(3).plusHours(1)), kitchen);
        clock.advance(Duration.between(clock.instant(), soon.minusSeconds(60)));
        UUID out = facility.handOut(ann, soon, soon.plus(Duration.ofHours(2)), drills);
        api.as(facility.keeper)
                .put("/v1/facilities/" + facility.id + "/members/" + ann, Map.of("groups", List.of("elderly")));
        String medicinePath = facility.createMedicine();
        facility.addLot(medicinePath, "L-1", 300, 9);
        api.as(facility.keeper).post(medicinePath + "/dispensings", Map.of("residentId", ann, "quantity", 1));
        UUID erasureId = UUID.randomUUID();

        ApiResponse underWay = api.as(Tokens.service()).get("/v1/residents/" + ann + "/under-way");
        assertThat(underWay.text("/items/0/what")).isEqualTo("booking");
        assertThat(underWay.text("/items/0/id")).isEqualTo(out.toString());
        assertThat(underWay.json().path("items")).hasSize(1);
        String record =
                api.as(Tokens.service()).get("/v1/residents/" + ann + "/record").body();
        assertThat(record).contains("Drill", "Kitchen", "elderly", "Paracetamol");

        erase(erasureId);
        Awaitility.await().atMost(TIMEOUT).until(() -> facility.state(upcoming).equals("cancelled"));
        clock.advance(Duration.ofDays(2));
        Awaitility.await().atMost(TIMEOUT).until(() -> facility.state(out).equals("overdue"));
        assertThat(events.all("resident.forgotten_by_booking.v1", erasureId)).isEmpty();

        String unit = api.as(resident(ann)).get("/v1/bookings/" + out).text("/lines/0/units/0/unitId");
        api.as(facility.keeper)
                .post(
                        "/v1/bookings/" + out + "/take-back",
                        Map.of("units", List.of(Map.of("unitId", unit, "condition", "good", "note", "Ann was late"))));
        clock.advance(Duration.ofMinutes(1));
        events.await("resident.forgotten_by_booking.v1", erasureId);

        assertThat(facility.state(upcoming)).isEqualTo("cancelled");
        assertThat(countRowsOfResident()).isZero();
        assertThat(api.as(resident(ann)).get("/v1/bookings/" + out).status()).isEqualTo(404);
        assertThat(api.as(Tokens.operator()).get("/v1/bookings/" + out).text("/state"))
                .isEqualTo("completed");
        assertThat(jdbc.sql("select count(*) from handover where note is not null and booking_id = :id")
                        .param("id", out)
                        .query(Long.class)
                        .single())
                .isZero();

        // A second erasure request changes nothing, and is also confirmed.
        UUID again = UUID.randomUUID();
        erase(again);
        events.await("resident.forgotten_by_booking.v1", again);
    }

    @Test
    void refusesNewDataOfAnErasedResidentWithAValidToken() {
        TestFacility facility = TestFacility.open(api);
        UUID kitchen = facility.room("Kitchen");
        Instant soon = clock.instant().truncatedTo(ChronoUnit.HOURS).plus(Duration.ofHours(1));
        Instant later = soon.plus(Duration.ofHours(1));
        UUID erasureId = UUID.randomUUID();
        erase(erasureId);
        events.await("resident.forgotten_by_booking.v1", erasureId);

        assertThat(api.as(resident(ann)).post("/v1/bookings", TestFacility.booking(soon, later, kitchen)))
                .satisfies(ErasureIT::isRefused);
        assertThat(api.as(resident(ann)).post("/v1/calendars", Map.of())).satisfies(ErasureIT::isRefused);
        assertThat(api.as(facility.keeper)
                        .put("/v1/facilities/" + facility.id + "/members/" + ann, Map.of("groups", List.of("elderly"))))
                .satisfies(ErasureIT::isRefused);
        assertThat(countRowsOfResident()).isZero();
        facility.book(UUID.randomUUID(), soon, later, kitchen);
    }

    private static void isRefused(ApiResponse answer) {
        assertThat(answer.status()).as(answer.body()).isEqualTo(403);
        assertThat(answer.code()).isEqualTo("resident_forgotten");
    }

    @Test
    void deletesHandOverNotesAfterHalfAYear() {
        TestFacility facility = TestFacility.open(api);
        UUID drills = facility.items("Drill", 2);
        Instant soon = clock.instant().truncatedTo(ChronoUnit.HOURS).plus(Duration.ofHours(1));
        clock.advance(Duration.between(clock.instant(), soon.minusSeconds(60)));
        UUID old = broughtBackWorn(facility, soon, drills);
        UUID recent = broughtBackWorn(facility, soon, drills);
        jdbc.sql("update handover set at = at - interval '181 days' where booking_id = :id")
                .param("id", old)
                .update();

        Awaitility.await().atMost(TIMEOUT).untilAsserted(() -> {
            clock.advance(Duration.ofHours(1));
            assertThat(notes(old)).containsExactlyInAnyOrder("out, good, null", "back, worn, null");
        });
        assertThat(notes(recent)).contains("back, worn, It was late");
    }

    private UUID broughtBackWorn(TestFacility facility, Instant start, UUID items) {
        UUID booking = facility.handOut(UUID.randomUUID(), start, start.plus(Duration.ofHours(2)), items);
        String unit = api.as(Tokens.operator()).get("/v1/bookings/" + booking).text("/lines/0/units/0/unitId");
        ApiResponse back = api.as(facility.keeper)
                .post(
                        "/v1/bookings/" + booking + "/take-back",
                        Map.of("units", List.of(Map.of("unitId", unit, "condition", "worn", "note", "It was late"))));
        assertThat(back.status()).as(back.body()).isEqualTo(200);
        return booking;
    }

    private List<String> notes(UUID bookingId) {
        return jdbc.sql("""
                        select concat_ws(', ', what, coalesce(condition, 'null'), coalesce(note, 'null')) as noted
                        from handover where booking_id = :id
                        """)
                .param("id", bookingId)
                .query(Row.to(row -> row.text("noted")))
                .list();
    }
}

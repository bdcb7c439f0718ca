package io.yike.booking;

import static io.yike.booking.TestFacility.yuan;
import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.ApiResponse;
import io.yike.kit.testing.EventSender;
import io.yike.kit.testing.Tokens;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/// Offering, finding and booking a service at home.
class VisitBookingIT extends AtHome {

    @Autowired
    private EventSender sender;

    @Test
    void theTravelBufferBlocksTheNextHalfHour() {
        paidVisit(0, 2);

        assertThat(asAnn.post("/v1/bookings", request(2, 3)).code()).isEqualTo("taken");
        ok(asAnn.post("/v1/bookings", request(2.5, 3.5)));
    }

    @Test
    void onlyASearchForVisitsFindsItAndOnlyWithinItsOwnRadius() {
        TestFacility firm =
                TestFacility.open(api, profile -> profile.put("location", Map.of("lat", 12.0, "lng", 12.0)));
        UUID service = firm.create(TestFacility.homeService("日常保洁"));
        firm.unit(service, "1");
        String search = "/v1/resources?lng=12&lat=";

        assertThat(asAnn.get(search + "12.025&feature=visit&q=cleaning").body())
                .contains(service.toString(), "\"visitMetres\":3000");
        assertThat(asAnn.get(search + "12.025&feature=visit&q=保洁").body()).contains(service.toString());
        assertThat(asAnn.get(search + "12.03&feature=visit&withinMetres=50000").body())
                .doesNotContain(service.toString());
        assertThat(asAnn.get(search + "12&kind=items").body()).doesNotContain(service.toString());
        assertThat(asAnn.get("/v1/booking-services").text("/visits")).isEqualTo("true");
        clock.advance(Duration.ofSeconds(11));
        assertThat(events.await("facility.listed.v1", firm.id).at("/data/items").asInt(-1))
                .isZero();
    }

    @Test
    void refusesWhatAVisitCannotHave() {
        UUID room = facility.room("Kitchen");
        Map<String, Object> far = TestFacility.home(address);
        far.put("point", Map.of("lat", 31.2704, "lng", 121.4737));

        assertThat(asAnn.post("/v1/bookings", TestFacility.booking(hours(0), hours(1), cleaning))
                        .code())
                .isEqualTo("visit_required");
        assertRefused(booking("lines", List.of(Map.of("resourceId", room))), "visit");
        assertRefused(
                booking("lines", List.of(Map.of("resourceId", room), Map.of("resourceId", cleaning))), "lines[1]");
        ApiResponse outside = booking("visit", far);
        assertThat(outside.code()).isEqualTo("outside_visit_area");
        assertThat(outside.json().path("fields").findValuesAsString("message")).containsExactly("4448", "3000");
        Map<String, Object> entry = new HashMap<>(time(0, 1));
        entry.put("resourceId", cleaning);
        assertRefused(asAnn.post("/v1/waiting-list", entry), "resourceId");
        Map.of("phone", "+8610000", "address", "x".repeat(201), "note", "x".repeat(501))
                .forEach((field, value) -> {
                    Map<String, Object> home = TestFacility.home(address);
                    home.put(field, value);
                    ApiResponse refused = booking("visit", home);
                    assertThat(refused.status()).isEqualTo(400);
                    assertThat(refused.text("/fields/0/field")).isEqualTo("visit." + field);
                });
    }

    @Test
    void aServiceHasARadiusButNoDepositOrLockAndStaysAService() {
        assertRefused(service("pricing", Map.of("deposit", yuan(100))), "pricing.deposit");
        assertRefused(service("lockId", "door-" + UUID.randomUUID()), "lockId");
        assertRefused(service("kind", "room"), "kind");
        assertThat(service("features", List.of()).code()).isEqualTo("rules_invalid");

        ApiClient editor = keeper.withHeader("If-Match", "\"1\"");
        Map<String, Object> edit = cleaningService();
        edit.remove("kind");
        assertRefused(editor.put("/v1/resources/" + facility.items("Drill", 0), edit), "rules.visitMetres");
        edit.put("features", List.of());
        assertRefused(editor.put("/v1/resources/" + cleaning, edit), "features");
        edit.putAll(Map.of("features", List.of("visit"), "rules", TestFacility.rules()));
        assertThat(ok(editor.put("/v1/resources/" + cleaning, edit)).text("/rules/visitMetres"))
                .isEqualTo("3000");
    }

    /// Clients of earlier releases could use any word as a feature.
    @Test
    void theFeatureWithoutARadiusIsAnOrdinaryTag() {
        TestFacility library =
                TestFacility.open(api, profile -> profile.put("location", Map.of("lat", 13.0, "lng", 13.0)));
        Map<String, Object> tagged = TestFacility.resource("items", "Audio guide");
        tagged.put("features", List.of("visit"));
        UUID guide = library.create(tagged);
        library.unit(guide, "1");
        Map<String, Object> room = TestFacility.resource("room", "Visitors' room");
        room.put("features", List.of("visit"));
        library.create(room);

        for (String filter : List.of("kind=items", "feature=visit")) {
            assertThat(asAnn.get("/v1/resources?lng=13&lat=13&" + filter).body())
                    .contains(guide.toString())
                    .doesNotContain("visitMetres");
        }
        ApiResponse loan = ok(asAnn.post("/v1/bookings", TestFacility.booking(hours(0), hours(1), guide)));
        assertThat(loan.json().has("visit")).isFalse();

        tagged.remove("kind");
        ApiClient editor = keeper.withHeader("If-Match", "\"1\"");
        assertThat(ok(editor.put("/v1/resources/" + facility.items("Drill", 0), tagged))
                        .text("/features/0"))
                .isEqualTo("visit");
    }

    @Test
    void aSeriesCopiesTheAddressToEachDateAndCanBePaidToTheWorker() {
        ApiResponse series = ok(asAnn.post(
                "/v1/booking-series", Map.of("booking", request(0, 2), "recurrence", "FREQ=WEEKLY;COUNT=3")));
        ok(asAnn.post("/v1/booking-series/" + series.text("/seriesId") + "/confirm", Map.of("payAtCounter", true)));

        List<UUID> dates = series.json().findValuesAsString("bookingId").stream()
                .map(UUID::fromString)
                .toList();
        assertThat(dates).hasSize(3).allSatisfy(id -> {
            assertThat(addressFor(asAnn, id).text("/address")).isEqualTo(address);
            assertThat(keeper.get(path(id)).text("/dueAtCounter/amount")).isEqualTo("8000");
        });
        at(-1);
        ok(depart(keeper, dates.getFirst()));
        assertThat(addressFor(keeper, dates.get(1)).status()).isEqualTo(404);
        assertThat(tablesWith(jdbc, address)).containsExactly("visit");
    }

    @Test
    void aClosedTimeOrARetiredFacilityCancelsForFreeAndHidesTheAddress() {
        UUID blocked = paidVisit(0, 2);
        UUID later = paidVisit(24, 26);
        at(-1);
        ok(depart(keeper, blocked));
        Map<String, Object> edit = cleaningService();
        edit.remove("kind");
        edit.put("blackouts", List.of(time(1, 3)));

        facility.edit("/v1/resources/" + cleaning, 1, edit);
        awaitNothingPaid(blocked);
        assertThat(addressFor(keeper, blocked).status()).isEqualTo(404);
        assertThat(facility.state(later)).isEqualTo("confirmed");

        Map<String, Object> retired = TestFacility.profile();
        retired.putAll(Map.of("retired", true, "cancelsAtMost", 1));
        ok(api.as(Tokens.operator()).withHeader("If-Match", "\"1\"").put("/v1/facilities/" + facility.id, retired));
        awaitNothingPaid(later);
        awaitNotice(later, "cancelled", "reason", "closed");
    }

    @Test
    void aHolidayCancelsAVisitInsteadOfPostponingItLikeALoan() {
        LocalDate day = LocalDate.ofInstant(start, ZoneId.of(TestFacility.ZONE)).plusDays(9);
        start = day.atTime(10, 0).atZone(ZoneId.of(TestFacility.ZONE)).toInstant();
        UUID id = paidVisit(0, 2);

        try {
            setHolidays(List.of(day.toString()));
            awaitNotice(id, "cancelled", "reason", "closed");
        } finally {
            setHolidays(List.of());
        }

        awaitNothingPaid(id);
    }

    private void setHolidays(List<String> dates) {
        var sequence = jdbc.sql("select event_sequence from city_holidays").query(Long.class);
        var behind = jdbc.sql("select count(*) from facility, city_holidays where holidays <> dates")
                .query(Long.class);
        long next = sequence.single() + 1;
        sender.send("/city-service", "holidays.changed.v1", new UUID(0, 0), next, Map.of("dates", dates));
        eventually(() -> assertThat(List.of(sequence.single(), behind.single())).containsExactly(next, 0L));
    }

    private ApiResponse booking(String field, Object value) {
        Map<String, Object> request = request(0, 1);
        request.put(field, value);
        return asAnn.post("/v1/bookings", request);
    }

    private ApiResponse service(String field, Object value) {
        Map<String, Object> service = cleaningService();
        service.put(field, value);
        return keeper.post("/v1/facilities/" + facility.id + "/resources", service);
    }

    private static void assertRefused(ApiResponse response, String field) {
        assertThat(response.code()).as(response.body()).isEqualTo("visit_not_possible");
        assertThat(response.text("/fields/0/field")).isEqualTo(field);
    }
}

package io.yike.booking;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.ApiResponse;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/// Tests walk-in loans, and loans that are recorded after they began.
class DeskLoansIT extends AtTheToolShed {

    @Test
    @Tag("short")
    void lendsEachToolInItsOwnBookingToANewBorrower() {
        UUID wrench = shed.unit();
        UUID ladder = shed.unit();
        Map<String, Object> request = Map.of(
                "units",
                List.of(Map.of("unitId", wrench), Map.of("unitId", ladder)),
                "borrower",
                Map.of("name", " Lin "));
        ApiClient once = keeper.withHeader("Idempotency-Key", UUID.randomUUID().toString());

        ApiResponse lent = ok(once.post(shed.path + "/loans", request));

        assertThat(lent.text("/borrower/name")).isEqualTo("Lin");
        assertThat(lent.text("/borrower/loans")).isEqualTo("2");
        assertThat(lent.json().path("bookings")).hasSize(2).allSatisfy(booking -> {
            assertThat(booking.path("state").asString()).isEqualTo("in_use");
            assertThat(booking.path("end").asString()).isEqualTo(closing(7));
            assertThat(booking.at("/consent/by").asString()).isEqualTo("in_person");
            assertThat(booking.at("/lines/0/units/0/out").asBoolean()).isTrue();
        });
        assertThat(once.post(shed.path + "/loans", request).text("/bookings/0/bookingId"))
                .isEqualTo(lent.text("/bookings/0/bookingId"));
        UUID first = UUID.fromString(lent.text("/bookings/0/bookingId"));
        events.await("booking.started.v1", first);
        assertThat(takeBack(first, wrench.toString()).text("/state")).isEqualTo("completed");
    }

    @Test
    void lendsAllUnitsOrNone() {
        UUID out = shed.unit();
        UUID onShelf = shed.unit();
        shed.lend(out, NOTHING);

        ApiResponse refused =
                shed.tryToLend(out, Map.of("units", List.of(Map.of("unitId", onShelf), Map.of("unitId", out))));

        assertThat(refused.code()).isEqualTo("unit_is_out");
        assertThat(keeper.get(shed.path + "/borrowers").json().path("items")).hasSize(1);
        shed.lend(onShelf, NOTHING);
    }

    @Test
    void lendsAUnitOnceWhenKeepersScanItTogether() {
        UUID unit = shed.unit();

        List<CompletableFuture<Integer>> tries = IntStream.range(0, 6)
                .mapToObj(_ -> CompletableFuture.supplyAsync(
                        () -> shed.tryToLend(unit, NOTHING).status(), Thread::startVirtualThread))
                .toList();

        assertThat(tries.stream().map(CompletableFuture::join)).containsExactlyInAnyOrder(201, 409, 409, 409, 409, 409);
    }

    @Test
    void refusesWhatCannotBeLent() {
        UUID unit = shed.unit();
        UUID damaged = shed.unit();
        ok(keeper.put("/v1/units/" + damaged, Map.of("condition", "damaged", "retired", false)));

        assertThat(shed.tryToLend(damaged, NOTHING).code()).isEqualTo("unit_out_of_service");
        assertThat(shed.tryToLend(ToolShed.open(api, TestFacility.alwaysOpen()).unit(), NOTHING)
                        .code())
                .isEqualTo("unit_unknown");
        assertThat(shed.tryToLend(facility.room("Hall"), NOTHING).code()).isEqualTo("unit_unknown");
        assertThat(shed.tryToLend(unit, Map.of("dueOn", day(-1))).code()).isEqualTo("loan_dates_invalid");
        assertThat(shed.tryToLend(unit, Map.of("dueOn", day(400))).code()).isEqualTo("loan_dates_invalid");
        assertThat(shed.tryToLend(unit, Map.of("startedOn", day(1))).code()).isEqualTo("loan_dates_invalid");
        assertThat(shed.preview(unit, Map.of("startedOn", "0001-01-01")).code()).isEqualTo("loan_dates_invalid");
        assertThat(keeper.post(shed.path + "/loans", Map.of("units", List.of(Map.of("unitId", unit))))
                        .code())
                .isEqualTo("borrower_required");
    }

    @Test
    void neverLendsToAnAccountThatHasNotLinkedARecord() {
        ok(keeper.put(shed.path + "/members/" + ann, Map.of("groups", List.of("members"))));

        assertThat(shed.tryToLend(shed.unit(), Map.of("residentId", ann, "startedOn", day(-30)))
                        .code())
                .isEqualTo("borrower_unknown");
    }

    @Test
    void onlyWarnsOfLimitsGroupsAndHours() {
        Map<String, Object> saw = TestFacility.resource("items", "Saw");
        TestFacility.setRule(saw, "groups", List.of("trained"));
        UUID unit = facility.unit(facility.create(saw), "S1");
        UUID lin = shed.borrower(Map.of("name", "Lin"));
        shed.lend(shed.unit(), Map.of("residentId", lin, "startedOn", day(-30)));
        goTo(0, 20);
        Map<String, Object> longLoan = Map.of("residentId", lin, "dueOn", day(20));

        assertThat(shed.preview(unit, longLoan)
                        .json()
                        .at("/units/0/warnings")
                        .valueStream()
                        .map(JsonNode::asString))
                .containsExactly("closed", "too_long", "group_required", "loan_overdue");
        assertThat(keeper.get(path(shed.lend(unit, longLoan))).text("/end")).isEqualTo(closing(20));
    }

    @Test
    void previewsWithoutATrace() {
        UUID unit = shed.unit();

        assertThat(shed.preview(unit, NOTHING).text("/units/0/end")).isEqualTo(closing(7));

        assertThat(keeper.get(shed.path + "/borrowers").json().path("items")).isEmpty();
        assertThat(keeper.get("/v1/bookings").json().path("items")).isEmpty();
    }

    @Test
    void givesAnotherBookingAnotherUnitOrOffersAnEarlierDueDay() {
        UUID drills = facility.items("Drill", 2);
        UUID reserved = reserve(ann, drills, 3);
        UUID planned = UUID.fromString(keeper.get(path(reserved)).text("/lines/0/units/0/unitId"));

        shed.lend(planned, NOTHING);

        UUID other = UUID.fromString(keeper.get(path(reserved)).text("/lines/0/units/0/unitId"));
        assertThat(other).isNotEqualTo(planned);
        assertThat(shed.tryToLend(other, NOTHING).code()).isEqualTo("unit_needed");
        assertThat(shed.preview(other, NOTHING).text("/units/0/latestEnd")).isEqualTo(closing(2));
        shed.lend(other, Map.of("units", List.of(Map.of("unitId", other, "end", closing(2)))));
    }

    @Test
    void takesTheAgreedCashOrWaivesIt() {
        UUID tool = facility.create(TestFacility.priced(
                "items", "Mower", Map.of("perBooking", TestFacility.yuan(500), "deposit", TestFacility.yuan(5000))));
        UUID unit = facility.unit(tool, "M1");
        assertThat(shed.preview(unit, NOTHING).text("/fee/amount")).isEqualTo("500");
        assertThat(shed.tryToLend(unit, Map.of("costsAtMost", TestFacility.yuan(500)))
                        .code())
                .isEqualTo("price_differs");

        UUID paid = shed.lend(unit, Map.of("costsAtMost", TestFacility.yuan(5500)));
        takeBack(paid, unit.toString());

        await(paid, "/payments/0/state", "captured");
        assertThat(keeper.get(path(paid)).text("/payments/0/method")).isEqualTo("cash");
        assertThat(keeper.get(path(shed.lend(unit, Map.of("free", true)))).text("/charges/fee/amount"))
                .isEmpty();
        assertThat(keeper.get(path(shed.lend(facility.unit(tool, "M2"), Map.of("startedOn", day(-2)))))
                        .text("/charges/fee/amount"))
                .isEmpty();
    }

    @Test
    void lendsAToolWithoutLoanDaysWithinItsLongestTime() {
        Map<String, Object> hourly = TestFacility.resource("items", "Trolley");
        TestFacility.setRule(hourly, "loanDays", 0);
        UUID unit = facility.unit(facility.create(hourly), "T1");
        TestFacility.setRule(hourly, "overnight", true);
        TestFacility.setRule(hourly, "maxMinutes", 2880);

        assertThat(Instant.parse(shed.preview(unit, NOTHING).text("/units/0/end")))
                .isBetween(hour(0, 14), hour(0, 15));
        assertThat(shed.preview(facility.unit(facility.create(hourly), "T2"), NOTHING)
                        .text("/units/0/end"))
                .isEqualTo(closing(1));
    }

    @Test
    void recordsAnOverdueLoanWithoutANoShowOrOldReminders() {
        UUID unit = shed.unit();

        UUID id = shed.lend(unit, Map.of("startedOn", day(-20), "dueOn", day(-10)));
        goTo(1, 10);

        assertThat(keeper.get(path(id)).text("/start")).isEqualTo(hour(-20, 9).toString());
        assertThat(facility.state(id)).isEqualTo("overdue");
        takeBack(id, unit.toString());
        events.await("booking.completed.v1", id);
        assertThat(events.all().stream()
                        .filter(event -> event.path("subject").asString("").equals(id.toString()))
                        .map(event -> event.path("type").asString()))
                .containsExactlyInAnyOrder(
                        "booking.held.v1",
                        "booking.confirmed.v1",
                        "booking.started.v1",
                        "booking.overdue.v1",
                        "booking.completed.v1");
    }

    @Test
    void recordsAnEarlierLoanThatDelaysABooking() {
        UUID drills = facility.items("Drill", 1);
        UUID unit = UUID.fromString(unitsOf(drills).getFirst());
        UUID delayed = facility.book(ann, hour(1, 10), hour(1, 12), drills);
        Map<String, Object> earlier = Map.of("startedOn", day(-2), "dueOn", day(5));
        assertThat(shed.preview(unit, earlier).text("/units/0/warnings/0")).isEqualTo("delays_booking");

        UUID loan = shed.lend(unit, earlier);

        events.await("booking.delayed.v1", delayed);
        assertThat(keeper.get(path(loan)).text("/end")).isEqualTo(closing(5));
        assertThat(api.as(TestFacility.resident(bob))
                        .post("/v1/bookings", TestFacility.booking(hour(3, 10), hour(3, 12), drills))
                        .code())
                .isEqualTo("taken");
        assertThat(keeper.get("/v1/resources/" + drills + "/availability?from=" + hour(2, 0) + "&until=" + hour(5, 0))
                        .json()
                        .path("free"))
                .isEmpty();
        ok(keeper.put(path(loan) + "/time", Map.of("start", hour(-2, 9).toString(), "end", closing(4))));
        goTo(1, 11);
        await(delayed, "/state", "cancelled");
        assertThat(takeBack(loan, unit.toString()).text("/state")).isEqualTo("completed");
    }

    @Test
    void addsASimilarRecordOnlyOnPurpose() {
        UUID joao = shed.borrower(Map.of("name", "João Pereira", "phone", "138 0000 0102", "number", "102"));
        UUID unit = shed.unit();

        assertThat(List.of(
                        Map.of("name", "102"),
                        Map.of("name", "13800000102"),
                        Map.of("name", "joao pereira"),
                        Map.of("name", "J. Pereira", "phone", "+8613800000102")))
                .allSatisfy(typed -> {
                    ApiResponse refused = shed.tryToLend(unit, Map.of("borrower", typed, "newBorrower", false));
                    assertThat(refused.code()).isEqualTo("borrower_exists");
                    assertThat(refused.text("/fields/0/message")).isEqualTo(joao.toString());
                });
        shed.lend(
                unit, Map.of("borrower", Map.of("name", "João Pereira", "phone", "13800000999"), "newBorrower", false));
        shed.lend(shed.unit(), Map.of("borrower", Map.of("name", "Rita", "phone", "13800000102"), "newBorrower", true));
    }

    @Test
    void namesTheBorrowersOwnReservationInsteadOfChargingAgain() {
        String phone = ToolShed.newPhone();
        reachable(ann, phone);
        shed.borrower(Map.of("name", "Ann", "phone", phone));
        link(ann, "accept", "Ann");
        UUID drills = facility.items("Drill", 2);
        UUID unit = UUID.fromString(unitsOf(drills).getFirst());
        UUID reserved = reserve(ann, drills, 1);

        assertThat(shed.preview(unit, Map.of("residentId", ann)).text("/units/0/reservation/bookingId"))
                .isEqualTo(reserved.toString());
        assertThat(shed.tryToLend(unit, Map.of("residentId", ann)).code()).isEqualTo("reserved_already");
        assertThat(shed.preview(unit, Map.of("residentId", ann, "dueOn", day(0)))
                        .text("/units/0/refusal"))
                .isEmpty();
        shed.lend(unit, Map.of("residentId", ann, "besidesReservation", true));
    }

    @Test
    void findsTheReservationOfAnAccountWithoutARecordByItsName() {
        UUID drills = facility.items("Drill", 3);
        UUID unit = UUID.fromString(unitsOf(drills).getFirst());
        ApiClient resident = api.as(TestFacility.resident(ann));
        String reserved = ok(resident.post(
                        "/v1/resources/" + drills + "/loans", Map.of("day", day(1), "residentName", "Lin Xia")))
                .text("/bookingId");
        ok(resident.post("/v1/bookings/" + reserved + "/confirm", Map.of()));
        Map<String, Object> typed = Map.of("borrower", Map.of("name", "lin xia"));

        assertThat(shed.preview(unit, typed).text("/units/0/reservation/bookingId"))
                .isEqualTo(reserved);
        assertThat(shed.tryToLend(unit, typed).code()).isEqualTo("reserved_already");
        shed.lend(unit, Map.of("borrower", Map.of("name", "Lin Wei")));
    }

    @Test
    void countsTheUnitsOfOneLoanAgainstTheLimit() {
        Map<String, Object> saw = TestFacility.resource("items", "Saw");
        TestFacility.setRule(saw, "perResident", 1);
        UUID saws = facility.create(saw);
        UUID first = facility.unit(saws, "S1");

        ApiResponse preview = shed.preview(
                first, Map.of("units", List.of(Map.of("unitId", first), Map.of("unitId", facility.unit(saws, "S2")))));

        assertThat(preview.json().at("/units/0/warnings")).isEmpty();
        assertThat(preview.text("/units/1/warnings/0")).isEqualTo("unit_limit_reached");
    }
}

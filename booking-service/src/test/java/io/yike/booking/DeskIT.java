package io.yike.booking;

import static io.yike.booking.TestFacility.resident;
import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.ApiResponse;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Tests what a keeper does when a loan departs from its plan.
class DeskIT extends AtTheDesk {

    private void mark(String unit, String condition) {
        ok(keeper.put("/v1/units/" + unit, Map.of("condition", condition, "retired", false)));
    }

    private void setFairUse(Map<String, Object> fairUse) {
        Map<String, Object> profile = TestFacility.profile();
        profile.put("fairUse", fairUse);
        facility.edit("/v1/facilities/" + facility.id, 1, profile);
    }

    @Test
    void revivesANoShowAndChargesItsFeeOnce() {
        UUID drills = drills(1);
        UUID id = paid(ann, 0, 48, drills);
        at(1);
        await(id, "/payments/1/state", "released");

        ApiResponse out = ok(keeper.post(path(id) + "/hand-out", Map.of("cashReceived", true)));
        ok(keeper.post(path(id) + "/hand-out", Map.of("cashReceived", true)));

        assertThat(out.text("/state")).isEqualTo("in_use");
        assertThat(keeper.get(path(id)).json().path("payments")).hasSize(3);
        assertThat(out.text("/payments/2/purpose")).isEqualTo("deposit");
        assertThat(asAnn.get(path(id) + "/access-code").status()).isEqualTo(200);
        assertThat(api.as(resident(bob))
                        .post("/v1/bookings", TestFacility.booking(hours(2), hours(3), drills))
                        .code())
                .isEqualTo("taken");
        awaitCorrection(id, "revived");
        takeBack(id, out.text("/lines/0/units/0/unitId"));
        awaitFee(id, 48000);
    }

    @Test
    void revivesNoRoomThatAnotherResidentHasOrWhoseTimeIsOver() {
        UUID room = room(NOTHING);
        UUID id = paid(ann, 0, 3, room);
        at(0.9);
        await(id, "/state", "no_show");
        paid(bob, 1, 2, room);

        assertThat(keeper.post(path(id) + "/hand-out", NOTHING).code()).isEqualTo("unit_needed");
        at(3);
        assertThat(keeper.post(path(id) + "/hand-out", NOTHING).code()).isEqualTo("booking_ended");
    }

    @Test
    void lendsEarlyAtNoChargeIfTheUnitIsFreeAndCanUndoIt() {
        UUID drills = drills(1);
        UUID id = paid(ann, 0, 2, drills);
        UUID before = paid(bob, -3, -2, drills);
        ApiResponse refused = keeper.post(path(id) + "/hand-out", NOTHING);
        assertThat(refused.code()).isEqualTo("too_early");
        assertThat(refused.text("/fields/0/message")).isEqualTo(hours(-2).toString());
        ok(keeper.post(path(before) + "/cancel"));

        handOut(id);
        assertThat(Instant.parse(keeper.get(path(id)).text("/start"))).isBeforeOrEqualTo(clock.instant());
        awaitCorrection(id, "lent_early");
        ApiResponse undone = ok(correct(id, Map.of("action", "undo_hand_out")));

        assertThat(List.of(undone.text("/state"), undone.text("/start"), undone.text("/lines/0/units/0/out")))
                .containsExactly("confirmed", start.toString(), "false");
        assertThat(correct(id, Map.of("action", "undo_hand_out")).code()).isEqualTo("nothing_to_correct");
        ok(keeper.post(path(paid(bob, -3, -2, drills)) + "/cancel"));
        takeBack(id, handOut(id));
        awaitFee(id, 2000);
    }

    @Test
    void letsNobodyIntoARoomEarlyWhileItIsInUse() {
        UUID room = room(NOTHING);
        UUID first = paid(bob, 0, 1, room);
        UUID next = paid(ann, 1, 2, room);
        at(0.2);
        handOut(first);

        assertThat(keeper.post(path(next) + "/hand-out", NOTHING).code()).isEqualTo("unit_needed");
    }

    @Test
    void extendsAndBooksPastTheLimitsButNotOverAnotherBooking() {
        UUID drills = drills(1);
        UUID id = paid(ann, 0, 48, drills);
        paid(bob, 100, 101, drills);
        at(0);
        String unit = handOut(id);

        assertThat(asAnn.put(path(id) + "/time", time(0, 72)).code()).isEqualTo("too_long");
        assertThat(keeper.put(path(id) + "/time", time(0, 101)).code()).isEqualTo("taken");
        ok(keeper.put(path(id) + "/time", time(0, 96)));
        ok(keeper.put(path(id) + "/time", time(0, 72)));
        takeBack(id, unit);
        awaitFee(id, 48000);

        Map<String, Object> wedding = TestFacility.booking(hours(10), hours(20), room(NOTHING));
        wedding.put("overrideLimits", true);
        assertThat(asAnn.post("/v1/bookings", wedding).code()).isEqualTo("too_long");
        wedding.putAll(Map.of(
                "residentId",
                ann,
                "consent",
                Map.of("by", "phone", "at", clock.instant().toString())));
        ok(keeper.post("/v1/bookings", wedding));
    }

    @Test
    void handsOutFewerAndChargesOnlyForThose() {
        UUID tables = drills(3);
        List<String> units = unitsOf(tables);
        UUID id = paid(ann, 0, 2, tables, 3, "tok_good_");
        mark(units.get(2), "damaged");
        at(0);

        Map<String, Object> two = Map.of("units", units.subList(0, 2));
        ok(keeper.post(path(id) + "/hand-out", two));
        assertThat(ok(keeper.post(path(id) + "/hand-out", two)).text("/lines/0/quantity"))
                .isEqualTo("2");

        awaitCorrection(id, "fewer_units");
        takeBack(id, units.get(0), units.get(1));
        awaitFee(id, 4000);
    }

    @Test
    void warnsOfDamageOnTheShelfAndAgainWhenItIsRepaired() {
        UUID drills = drills(2);
        List<String> units = unitsOf(drills);
        UUID today = paid(bob, 0, 1, drills);
        UUID id = paid(ann, 24, 26, drills, 2, "tok_good_");

        mark(units.getFirst(), "damaged");

        events.await("booking.delayed.v1", id);
        at(0);
        assertThat(handOut(today)).as("a delayed booking blocks no other").isEqualTo(units.getLast());
        mark(units.getLast(), "damaged");
        ok(keeper.put(path(today) + "/time", time(0, 2)));
        takeBack(today, units.getLast());
        facility.unit(drills, "New");
        awaitCorrection(id, "available_again");
        assertThat(asAnn.get(path(id)).body()).doesNotContain(units.getFirst());
        assertThat(asAnn.post(path(id) + "/cancel").text("/kept/amount")).isEqualTo("0");
    }

    @Test
    void recordsALossOnLoanAndOnTheShelf() {
        UUID drills = drills(2);
        UUID id = paid(ann, 0, 2, drills);
        UUID next = paid(bob, 5, 6, drills);
        at(0);
        String unit = handOut(id);

        ok(keeper.post(
                path(id) + "/take-back",
                Map.of("units", List.of(Map.of("unitId", unit, "condition", "good", "lost", true)))));
        awaitCorrection(id, "unit_lost");
        String other = keeper.get(path(next)).text("/lines/0/units/0/unitId");
        assertThat(other).isNotEqualTo(unit);
        ok(keeper.put("/v1/units/" + other, Map.of("condition", "good", "retired", true, "lost", true)));

        events.await("booking.delayed.v1", next);
        assertThat(keeper.get("/v1/resources/" + drills).json().path("units").findValuesAsString("retired"))
                .containsOnly("true");
        at(6);
        awaitNotice(next, "cancelled", "reason", "unavailable");
        awaitLedger(next);
    }

    @Test
    void swapsAUnitButNotForOneThatAnotherBorrowerHas() {
        UUID drills = drills(3);
        UUID id = paid(ann, 0, 2, drills);
        UUID other = paid(bob, 0, 2, drills);
        at(0);
        String first = handOut(id);
        String taken = handOut(other);
        String spare = unitsOf(drills).stream()
                .filter(unit -> !List.of(first, taken).contains(unit))
                .findFirst()
                .orElseThrow();
        BiFunction<String, String, ApiResponse> swap = (from, to) -> correct(
                id,
                Map.of(
                        "action",
                        "swap_unit",
                        "unitId",
                        from,
                        "newUnitId",
                        to,
                        "damaged",
                        true,
                        "note",
                        "Flat battery"));

        assertThat(swap.apply(first, taken).code()).isEqualTo("unit_is_out");
        assertThat(swap.apply(taken, spare).code()).isEqualTo("unit_unknown");
        assertThat(swap.apply(first, unitsOf(drills(1)).getFirst()).code()).isEqualTo("unit_unknown");
        assertThat(ok(swap.apply(first, spare)).json().at("/lines/0/units").findValuesAsString("unitId"))
                .containsExactly(spare);

        awaitCorrection(id, "unit_swapped");
        assertThat(keeper.get("/v1/resources/" + drills).json().path("units").findValuesAsString("condition"))
                .containsOnlyOnce("damaged");
        assertThat(asAnn.get(path(id) + "/corrections").text("/items/0/note")).isEqualTo("Flat battery");
        ok(keeper.post(path(id) + "/damages", Map.of("unitId", first, "description", "Dropped")));
    }

    @Test
    void undoesAReturnAndContinuesACompletedLoanForFree() {
        UUID drills = drills(2);
        List<String> units = unitsOf(drills);
        UUID id = paid(ann, 0, 4, drills, 2, "tok_good_");
        at(0);
        handOut(id);
        Map<String, Object> undo = Map.of("action", "undo_return");
        takeBack(id, units.getFirst());
        assertThat(ok(correct(id, undo)).json().at("/lines/0/units").findValuesAsString("out"))
                .containsExactly("true", "true");
        takeBack(id, units.getFirst(), units.getLast());

        ApiResponse next = ok(correct(id, undo));

        UUID nextId = UUID.fromString(next.text("/bookingId"));
        assertThat(List.of(facility.state(id), facility.state(nextId), next.text("/end")))
                .containsExactly("completed", "in_use", hours(4).toString());
        assertThat(keeper.get(path(nextId) + "/corrections").text("/items/0/otherBookingId"))
                .isEqualTo(id.toString());
        assertThat(correct(id, undo).code()).isEqualTo("nothing_to_correct");
        awaitCorrection(id, "return_undone");
        takeBack(nextId, units.getFirst(), units.getLast());
        awaitFee(id, 8000);
        awaitLedger(nextId);
    }

    @Test
    void undoesCashThatWasNotReceivedAndTakesItAfterANoShow() {
        UUID id = facility.bookPaidInCash(ann, hours(0), hours(2), drills(1));

        assertThat(ok(correct(id, Map.of("action", "undo_cash"))).text("/dueAtCounter/amount"))
                .isEqualTo("7000");

        awaitCorrection(id, "cash_undone");
        assertThat(asAnn.get(path(id) + "/access-code").code()).isEqualTo("no_access_code");
        at(1);
        await(id, "/state", "no_show");
        awaitLedger(id);
        assertThat(keeper.post(path(id) + "/hand-out", NOTHING).code()).isEqualTo("payment_required");
        takeBack(
                id,
                ok(keeper.post(path(id) + "/hand-out", Map.of("cashReceived", true)))
                        .text("/lines/0/units/0/unitId"));
        awaitLedger(id, "facility booking_fee 2000", "facility collected_cash -2000");
    }

    @Test
    void excusesANoShowAndLiftsTheSuspension() {
        setFairUse(Map.of("coolDown", Map.of("noShows", 1, "withinDays", 30, "days", 7)));
        UUID room = facility.room("Hall");
        UUID id = facility.book(ann, hours(0), hours(1), room);
        at(1);
        await(id, "/state", "no_show");
        Map<String, Object> again = TestFacility.booking(hours(5), hours(6), room);
        assertThat(asAnn.post("/v1/bookings", again).code()).isEqualTo("cooling_down");

        ok(correct(id, Map.of("action", "excuse_no_show")));

        ok(asAnn.post("/v1/bookings", again));
        awaitCorrection(id, "no_show_excused");
    }

    @Test
    void startsASelfServiceRoomWithoutStaff() {
        UUID room = room(Map.of("selfService", true));
        UUID id = paid(ann, 0, 2, room);
        Map<String, Object> olderClientsEdit = profile("room", NOTHING);
        olderClientsEdit.remove("kind");
        facility.edit("/v1/resources/" + room, 1, olderClientsEdit);

        at(0);
        await(id, "/state", "in_use");
        at(2);

        await(id, "/state", "completed");
        awaitFee(id, 2000);
    }

    @Test
    void remindsBeforeAndAfterTheDueTimeAndBlocksNewLoans() {
        setFairUse(Map.of("overdueBlocks", true));
        UUID drills = drills(2);
        UUID id = paid(ann, 0, 48, drills);
        at(0);
        String unit = handOut(id);

        at(24);
        events.await("booking.due_soon.v1", id);
        at(48);
        await(id, "/state", "overdue");
        at(72);
        eventually(() -> assertThat(events.all("booking.overdue.v1", id)).hasSize(2));

        Map<String, Object> another = TestFacility.booking(hours(80), hours(81), drills);
        assertThat(asAnn.post("/v1/bookings", another).code()).isEqualTo("loan_overdue");
        takeBack(id, unit);
        ok(asAnn.post("/v1/bookings", another));
    }

    private Map<String, Object> byPhone(UUID room) {
        Map<String, Object> request = TestFacility.booking(hours(0), hours(1), room);
        request.putAll(Map.of(
                "residentId",
                ann,
                "consent",
                Map.of("by", "phone", "at", clock.instant().toString())));
        return request;
    }

    @Test
    void letsTheResidentPayOnArrivalIfTheKeeperBooks() {
        ApiResponse held = ok(keeper.post("/v1/bookings", byPhone(room(NOTHING))));
        String confirm = "/v1/bookings/" + held.text("/bookingId") + "/confirm";

        assertThat(held.text("/canPayAtCounter")).isEqualTo("true");
        assertThat(asAnn.post(confirm, Map.of("payAtCounter", true)).code()).isEqualTo("payment_method_not_offered");
        assertThat(keeper.post(confirm, Map.of("payAtCounter", true)).text("/dueAtCounter/amount"))
                .isEqualTo("6000");
    }

    @Test
    void takesTheCashForAllUnpaidDatesOfASeries() {
        String series = "/v1/booking-series/"
                + ok(keeper.post(
                                "/v1/booking-series",
                                Map.of("booking", byPhone(room(NOTHING)), "recurrence", "FREQ=WEEKLY;COUNT=2")))
                        .text("/seriesId");
        Map<String, Object> cash = Map.of("payment", Map.of("method", "cash"));

        assertThat(keeper.post(series + "/confirm", Map.of("payAtCounter", true))
                        .text("/due/amount"))
                .isEqualTo("12000");
        ok(keeper.post(series + "/confirm", cash));
        ApiResponse repeated = ok(keeper.post(series + "/confirm", cash));

        assertThat(repeated.text("/due/amount")).isEmpty();
        assertThat(keeper.get("/v1/bookings/" + repeated.text("/occurrences/1/bookingId"))
                        .json()
                        .path("payments"))
                .hasSize(2);
    }

    private ApiClient waitAsBob(UUID room) {
        ApiClient asBob = api.as(TestFacility.resident(bob));
        Map<String, Object> wish = new HashMap<>(time(0, 1));
        wish.putAll(Map.of("resourceId", room, "residentName", "Bob", "people", 9));
        assertThat(asBob.post("/v1/waiting-list", wish).code()).isEqualTo("too_many_people");
        wish.put("people", 8);
        ok(asBob.post("/v1/waiting-list", wish));
        return asBob;
    }

    @Test
    void offersAFreedRoomWithTheNameAndThePeopleOfTheEntry() {
        UUID room = room(Map.of("capacity", 8));
        UUID booked = paid(ann, 0, 1, room);
        ApiClient asBob = waitAsBob(room);

        ok(keeper.post(path(booked) + "/cancel", Map.of("reason", "resident_asked")));

        ApiResponse offered =
                keeper.get("/v1/bookings/" + asBob.get("/v1/waiting-list").text("/items/0/bookingId"));
        assertThat(offered.text("/residentName")).isEqualTo("Bob");
        assertThat(offered.text("/people")).isEqualTo("8");
    }

    @Test
    void blocksARoomThatIsCancelledAsNotUsable() {
        UUID room = room(Map.of("capacity", 8));
        UUID booked = paid(ann, 0, 1, room);
        ApiClient asBob = waitAsBob(room);

        ok(keeper.post(path(booked) + "/cancel", Map.of("reason", "not_usable")));

        assertThat(asBob.get("/v1/waiting-list").text("/items/0/state")).isEqualTo("waiting");
        assertThat(asBob.post("/v1/bookings", TestFacility.booking(hours(0), hours(1), room))
                        .code())
                .isEqualTo("blacked_out");
    }

    @Test
    void offersAToolThatWasCancelledAsNotUsableOnlyOnceItsUnitIsSavedAsUsable() {
        UUID drills = drills(1);
        UUID booked = paid(ann, 0, 1, drills);
        ApiClient asBob = api.as(resident(bob));
        Map<String, Object> wish = new HashMap<>(time(0, 1));
        wish.put("resourceId", drills);
        ok(asBob.post("/v1/waiting-list", wish));
        String unit = "/v1/units/" + unitsOf(drills).getFirst();

        ok(keeper.post(path(booked) + "/cancel", Map.of("reason", "not_usable")));
        assertThat(asBob.get("/v1/waiting-list").text("/items/0/state")).isEqualTo("waiting");

        ok(keeper.put(unit, Map.of("condition", "damaged", "retired", false)));
        ok(keeper.put(unit, Map.of("condition", "good", "retired", false)));
        assertThat(asBob.get("/v1/waiting-list").text("/items/0/state")).isEqualTo("offered");
    }

    /// Cancels a booking of a room that has 100 blackouts, one a day from that hour on, and returns their starts.
    private List<Instant> blackoutsAfterBlockingAFullRoom(int firstHour) {
        Map<String, Object> profile = profile("room", NOTHING);
        profile.put(
                "blackouts",
                IntStream.range(0, 100)
                        .mapToObj(day -> time(firstHour + 24 * day, firstHour + 24 * day + 1))
                        .toList());
        UUID room = facility.create(profile);
        ok(keeper.post(path(paid(ann, 0, 1, room)) + "/cancel", Map.of("reason", "not_usable")));
        return keeper.get("/v1/resources/" + room)
                .json()
                .path("blackouts")
                .valueStream()
                .map(blackout -> Instant.parse(blackout.path("start").asString()))
                .toList();
    }

    @Test
    void dropsTheOldestPastBlackoutOfAFullRoom() {
        assertThat(blackoutsAfterBlockingAFullRoom(-2400))
                .hasSize(100)
                .startsWith(hours(-2376))
                .endsWith(hours(0));
    }

    @Test
    void keepsTheFutureBlackoutsOfAFullRoom() {
        assertThat(blackoutsAfterBlockingAFullRoom(24)).hasSize(100).startsWith(hours(24));
    }
}

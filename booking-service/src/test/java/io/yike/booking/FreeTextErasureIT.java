package io.yike.booking;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.booking.erasure.TypedTexts;
import io.yike.kit.security.Caller;
import io.yike.kit.security.Role;
import io.yike.kit.testing.ApiResponse;
import io.yike.kit.testing.ErasureMarkers;
import io.yike.kit.testing.EventSender;
import io.yike.kit.testing.Tokens;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/// Tests that no text or photo about a resident outlasts the erasure.
class FreeTextErasureIT extends AtHome {

    @Autowired
    private EventSender sender;

    @Autowired
    private TypedTexts typedTexts;

    @Test
    void erasesEveryFreeText() {
        var markers = new ErasureMarkers("booking-service", jdbc);
        String facilityPath = "/v1/facilities/" + facility.id;
        assertThat(asAnn.post(
                                facilityPath + "/membership-requests",
                                Map.of("name", markers.text("requestFacilityMembership.name")))
                        .status())
                .isLessThan(300);
        markers.noteStored();
        ok(keeper.put(facilityPath + "/members/" + ann, Map.of("groups", List.of(markers.text("setMember.groups")))));
        linkRecords(markers);
        askForStalls(markers);
        visit(markers);
        UUID loan = borrow(markers);
        markers.assertAllStored();

        eraseAnn();

        markers.assertAllErased();

        String late = markers.text("adjustBooking.reason");
        adjust(loan, late);
        jdbc.sql("update booking_correction set note = :note where booking_id = :id")
                .param("note", late)
                .param("id", loan)
                .update();
        typedTexts.eraseLeftovers();
        assertThat(tablesWith(jdbc, late)).doesNotContain("ledger_adjustment", "booking_correction");
    }

    @Test
    void countsAnotherFacilitysKeeperAsAResidentWhenItReleasesTheirPhotos() {
        UUID loan = paid(ann, 1, 3, drills(2));
        UUID photoId = UUID.randomUUID();
        var parties = Tokens.caller(Role.RESIDENT, "resident:" + ann, "facility:" + UUID.randomUUID())
                .parties();
        ok(api.as(new Caller("ann", "pages", Set.of(Role.RESIDENT, Role.KEEPER), parties))
                .post(path(loan) + "/damages", Map.of("description", "Bent", "photoIds", List.of(photoId))));

        eraseAnn();

        assertThat(events.await("photo.released_by_booking.v1", photoId).at("/data/attachedByStaff"))
                .hasToString("false");
    }

    private void eraseAnn() {
        UUID erasureId = UUID.randomUUID();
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
        events.await("resident.forgotten_by_booking.v1", erasureId);
    }

    private void linkRecords(ErasureMarkers markers) {
        ToolShed shed = ToolShed.open(api, TestFacility.alwaysOpen());
        String phone = ToolShed.newPhone();
        reachable(ann, phone);
        Function<String, Map<String, Object>> details = field -> Map.of(
                "name", markers.text(field + ".name"), "number", markers.text(field + ".number"), "phone", phone);
        UUID edited = shed.borrower(details.apply("createBorrower"));
        markers.noteStored();
        ApiResponse saved = ok(shed.keeper.put(shed.path + "/borrowers/" + edited, details.apply("editBorrower")));
        UUID unit = shed.unit();
        ApiResponse lent = ok(shed.tryToLend(unit, Map.of("borrower", details.apply("lendAtDesk.borrower"))));
        ok(shed.keeper.post(
                "/v1/bookings/" + lent.text("/bookings/0/bookingId") + "/take-back",
                Map.of("units", List.of(Map.of("unitId", unit, "condition", "good")))));
        String day = LocalDate.ofInstant(hours(72), ZoneOffset.UTC).toString();
        ok(asAnn.post(
                "/v1/resources/" + shed.facility.items("Drill", 1) + "/loans",
                Map.of("day", day, "residentName", markers.text("bookLoan.residentName"))));
        markers.noteStored();
        for (String name : List.of(saved.text("/name"), lent.text("/borrower/name"))) {
            assertThat(asAnn.post("/v1/borrower-links/" + shed.facility.id + "/accept", Map.of("name", name))
                            .status())
                    .isEqualTo(204);
        }
    }

    private void askForStalls(ErasureMarkers markers) {
        Map<String, Object> profile = TestFacility.resource("items", "Stall");
        profile.put("features", List.of("stall"));
        TestFacility.setRule(profile, "approvalHours", 24);
        UUID stalls = facility.create(profile);
        facility.unit(stalls, "S1");
        Map<String, Object> request = TestFacility.booking(hours(6), hours(7), stalls);
        request.putAll(Map.of(
                "residentName",
                markers.text("createBooking.residentName"),
                "sign",
                markers.text("createBooking.sign")));
        String single =
                "/v1/bookings/" + ok(asAnn.post("/v1/bookings", request)).text("/bookingId");
        ok(asAnn.post(single + "/confirm", NOTHING));
        ok(keeper.post(single + "/refuse", Map.of("reason", "other", "note", markers.text("refuseBooking.note"))));

        request.putAll(Map.of(
                "residentName",
                markers.text("createSeries.booking.residentName"),
                "sign",
                markers.text("createSeries.booking.sign")));
        String series = "/v1/booking-series/" + series(request).text("/seriesId");
        ok(asAnn.post(series + "/confirm", NOTHING));
        ok(keeper.post(series + "/refuse", Map.of("reason", "other", "note", markers.text("refuseSeries.note"))));

        request.putAll(Map.of("residentName", "Bob", "sign", "Kites"));
        ok(api.as(TestFacility.resident(bob)).post("/v1/bookings", request));
        Map<String, Object> waiting = new HashMap<>(time(6, 7));
        waiting.putAll(Map.of("resourceId", stalls, "sign", markers.text("joinWaitingList.sign")));
        waiting.put("residentName", markers.text("joinWaitingList.residentName"));
        ok(asAnn.post("/v1/waiting-list", waiting));
    }

    private ApiResponse series(Map<String, Object> first) {
        return ok(asAnn.post("/v1/booking-series", Map.of("booking", first, "recurrence", "FREQ=WEEKLY;COUNT=2")));
    }

    private void visit(ErasureMarkers markers) {
        series(visitRequest(8, markers, "createSeries.booking"));
        UUID id = UUID.fromString(ok(asAnn.post("/v1/bookings", visitRequest(2, markers, "createBooking")))
                .text("/bookingId"));
        ok(asAnn.post(path(id) + "/confirm", Map.of("payAtCounter", true)));
        markers.noteStored();
        at(0);
        ok(keeper.post(path(id) + "/visit/departure", Map.of("workerName", markers.text("departForVisit.workerName"))));
    }

    private Map<String, Object> visitRequest(double from, ErasureMarkers markers, String field) {
        Map<String, Object> home = TestFacility.home(markers.text(field + ".visit.address"));
        home.putAll(Map.of("phone", PHONE, "note", markers.text(field + ".visit.note")));
        Map<String, Object> request = TestFacility.booking(hours(from), hours(from + 2), cleaning);
        request.put("visit", home);
        return request;
    }

    private UUID borrow(ErasureMarkers markers) {
        UUID id = paid(ann, 1, 3, drills(2));
        at(1);
        handOut(id);
        ok(correct(id, Map.of("action", "undo_hand_out", "note", markers.text("correctBooking.note"))));
        Map<String, Object> returned = Map.of(
                "unitId", handOut(id),
                "condition", "worn",
                "missingParts", List.of(markers.text("takeBack.units.missingParts")),
                "note", markers.text("takeBack.units.note"));
        ok(keeper.post(path(id) + "/take-back", Map.of("units", List.of(returned))));
        ok(keeper.post(
                path(id) + "/damages",
                Map.of(
                        "description", markers.text("reportDamage.description"),
                        "photoIds", markers.photos("reportDamage.photoIds"))));
        adjust(id, markers.text("adjustBooking.reason"));
        return id;
    }

    private void adjust(UUID id, String reason) {
        ok(api.as(Tokens.operator())
                .post(
                        path(id) + "/adjustments",
                        Map.of(
                                "from",
                                "city",
                                "to",
                                "facility:" + facility.id,
                                "amount",
                                TestFacility.yuan(400),
                                "reason",
                                reason)));
    }
}

package io.yike.booking;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.security.Caller;
import io.yike.kit.security.Role;
import io.yike.kit.testing.EventSender;
import io.yike.kit.testing.Tokens;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import tools.jackson.databind.JsonNode;

/// Who reads a visit's address, where it is stored, and when it is deleted.
class VisitPrivacyIT extends AtHome {

    @Autowired
    private EventSender sender;

    @Test
    void showsNoContactDetailsThroughABookingThatAKeeperMade() {
        reachable(ann, PHONE);
        paidVisit(4, 6);
        UUID room = facility.room("Hall");
        Map<String, Object> request = TestFacility.booking(hours(0), hours(2), room);
        request.put("residentId", ann);
        request.put("consent", Map.of("by", "phone", "at", clock.instant().toString()));
        UUID id = UUID.fromString(ok(keeper.post("/v1/bookings", request)).text("/bookingId"));
        ok(keeper.post(path(id) + "/confirm", NOTHING));

        assertThat(ok(keeper.get(path(id) + "/contact")).body()).doesNotContain(PHONE);
        assertThat(api.as(Tokens.operator()).get(path(id) + "/contact").text("/phone"))
                .isEqualTo(PHONE);

        at(0);
        handOut(id);
        ok(keeper.post(path(id) + "/cancel"));
        UUID continued = UUID.fromString(ok(correct(id, Map.of("action", "undo_return", "end", hours(2).toString())))
                .text("/bookingId"));
        assertThat(ok(keeper.get(path(continued) + "/contact")).body()).doesNotContain(PHONE);

        facility.book(ann, hours(8), hours(9), room);
        assertThat(keeper.get(path(continued) + "/contact").text("/phone")).isEqualTo(PHONE);
    }

    @Test
    void onlyTheCurrentWorkerReadsTheAddressAndEachReadIsInTheExport() {
        reachable(ann, PHONE);
        UUID id = paidVisit(0, 2);
        at(-2);
        assertThat(addressFor(keeper, id).status()).isEqualTo(404);
        assertThat(keeper.get(path(id) + "/contact").status()).isEqualTo(404);
        assertThat(addressFor(api.as(Tokens.operator()), id).status()).isEqualTo(403);

        ok(depart(keeper, id));
        assertThat(addressFor(keeper, id).text("/phone")).isEqualTo(PHONE);
        ok(keeper.get(path(id) + "/contact"));
        assertThat(addressFor(colleague, id).status()).isEqualTo(404);

        ok(depart(colleague, id));
        assertThat(addressFor(keeper, id).status()).as("replaced").isEqualTo(404);
        assertThat(addressFor(colleague, id).text("/address")).isEqualTo(address);
        Caller removed =
                new Caller(facility.colleague.subject(), facility.colleague.clientId(), Set.of(Role.KEEPER), Set.of());
        assertThat(addressFor(api.as(removed), id).status())
                .as("no longer a keeper here")
                .isEqualTo(404);

        assertThat(ok(keeper.put(path(id) + "/time", time(0.5, 2.5)))
                        .json()
                        .path("visit")
                        .has("departedAt"))
                .isFalse();
        assertThat(addressFor(colleague, id).status()).as("moved").isEqualTo(404);

        JsonNode export =
                api.as(Tokens.service()).get("/v1/residents/" + ann + "/record").json();
        assertThat(export.toString()).contains(address, PHONE, note);
        assertThat(export.findPath("askedByAgents")
                        .valueStream()
                        .filter(read -> read.path("request").asString().endsWith("/visit/address")))
                .extracting(read -> read.path("agent").asString())
                .containsExactlyInAnyOrder(facility.keeper.subject(), facility.colleague.subject());
    }

    @Test
    void theAddressIsInOneTableAndInNoEventCalendarOrKeepersExport() {
        UUID id = paidVisit(0, 2);
        at(0);
        ok(depart(keeper, id));
        ok(addressFor(keeper, id));
        ok(arrive(keeper, id));
        String feed =
                ok(keeper.post("/v1/calendars", Map.of("resourceId", cleaning))).text("/path");
        String ownFeed = ok(asAnn.post("/v1/calendars", NOTHING)).text("/path");
        events.await("booking.started.v1", id);

        assertThat(List.of(
                        ok(keeper.get(feed)).body(),
                        ok(asAnn.get(ownFeed)).body(),
                        ok(keeper.get("/v1/facilities/" + facility.id + "/bookings-export?from=" + hours(-1) + "&until="
                                        + hours(3)))
                                .body(),
                        events.all().toString()))
                .allSatisfy(text ->
                        assertThat(text).contains(id.toString()).doesNotContain(address, PHONE, note, "31.2404"));
        assertThat(keeper.get("/v1/bookings?facilityId=" + facility.id).body())
                .contains(note)
                .doesNotContain(address, PHONE, "31.2404");
        assertThat(List.of(address, PHONE, note))
                .allSatisfy(text -> assertThat(tablesWith(jdbc, text)).containsExactly("visit"));
    }

    @Test
    void anErasureCancelsFutureVisitsWaitsForARunningOneAndDeletesTheAddresses() {
        UUID running = paidVisit(0, 2);
        UUID future = paidVisit(48, 50);
        at(0);
        ok(depart(keeper, running));
        ok(arrive(keeper, running));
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
        awaitNothingPaid(future);
        ok(addressFor(keeper, running));
        finish(running);
        at(0.1);
        events.await("resident.forgotten_by_booking.v1", erasureId);

        assertThat(tablesWith(jdbc, address)).isEmpty();
        assertThat(tablesWith(jdbc, note)).isEmpty();
        assertThat(keeper.get(path(running)).json().path("visit").toString()).isEqualTo("{}");
    }

    @Test
    void anAddressIsDeletedThirtyDaysAfterItsBookingHasEnded() {
        UUID cancelled = paidVisit(24 * 50, 24 * 50 + 2);
        UUID upcoming = paidVisit(24 * 51, 24 * 51 + 2);
        ok(asAnn.post(path(cancelled) + "/cancel"));
        awaitNothingPaid(cancelled);

        at(24 * 30);

        eventually(() -> assertThat(addressFor(asAnn, cancelled).status()).isEqualTo(404));
        ok(addressFor(asAnn, upcoming));
    }
}

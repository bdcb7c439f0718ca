package io.yike.booking;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.ApiResponse;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/// Tests what the service says of a unit, and what can be booked while one is overdue.
class UnitStatusIT extends AtTheToolShed {

    private JsonNode firstUnit(ApiClient reader, UUID tool) {
        return ok(reader.get("/v1/resources/" + tool)).json().at("/units/0");
    }

    private UUID lendLate(String unit) {
        return shed.lend(UUID.fromString(unit), Map.of("startedOn", day(-45), "dueOn", day(-38)));
    }

    private ApiResponse tryToReserve(UUID tool, int days) {
        return asResident(bob).post("/v1/resources/" + tool + "/loans", Map.of("day", day(days)));
    }

    private ApiClient asResident(UUID id) {
        return api.as(TestFacility.resident(id));
    }

    @Test
    @Tag("short")
    void namesTheHolderOnlyToStaff() {
        UUID drills = facility.items("Drill", 1);
        UUID loan = shed.lend(UUID.fromString(unitsOf(drills).getFirst()), NOTHING);

        JsonNode holder = firstUnit(keeper, drills).path("holder");

        assertThat(holder.path("bookingId").asString()).isEqualTo(loan.toString());
        assertThat(holder.path("residentName").asString()).isEqualTo("Lin");
        assertThat(holder.path("due").asString()).isEqualTo(closing(7));
        assertThat(List.of(asResident(ann), api, ToolShed.open(api, TestFacility.alwaysOpen()).keeper))
                .allSatisfy(reader -> {
                    assertThat(firstUnit(reader, drills).path("status").asString())
                            .isEqualTo("out");
                    assertThat(firstUnit(reader, drills).has("holder")).isFalse();
                });
    }

    @Test
    void tellsALostUnitFromARetiredOne() {
        UUID unit = shed.unit();
        String path = "/v1/units/" + unit;

        assertThat(keeper.put(path, Map.of("condition", "good", "retired", true, "lost", true))
                        .text("/status"))
                .isEqualTo("lost");
        assertThat(keeper.put(path, Map.of("condition", "worn", "retired", true))
                        .text("/status"))
                .isEqualTo("lost");
        assertThat(keeper.put(path, Map.of("condition", "worn", "retired", false))
                        .text("/status"))
                .isEqualTo("on_shelf");
        assertThat(keeper.put(path, Map.of("condition", "worn", "retired", true))
                        .text("/status"))
                .isEqualTo("retired");
    }

    @Test
    void keepsAnOverdueToolFromNewBookingsForThreeDays() {
        UUID drills = facility.items("Drill", 1);
        lendLate(unitsOf(drills).getFirst());

        assertThat(firstUnit(asResident(bob), drills).path("bookableFrom").asString())
                .startsWith(day(3));
        assertThat(keeper.get("/v1/resources/" + drills + "/availability?from=" + hour(0, 0) + "&until=" + hour(3, 10))
                        .json()
                        .path("free"))
                .isEmpty();
        assertThat(tryToReserve(drills, 1).code()).isEqualTo("taken");
        assertThat(tryToReserve(drills, 4).status()).isEqualTo(201);
    }

    @Test
    void theSearchOffersAnOverdueToolFromTheFirstDayThatCanBeBooked() {
        String name = "tool" + UUID.randomUUID().toString().replace("-", "");
        UUID drills = facility.items(name, 1);
        lendLate(unitsOf(drills).getFirst());

        ApiResponse found =
                asResident(bob).get("/v1/resources?q=" + name + "&from=" + hour(0, 0) + "&until=" + hour(7, 0));

        assertThat(found.text("/items/0/free/start"))
                .as(found.body())
                .isEqualTo(hour(4, 9).toString());
        assertThat(tryToReserve(drills, 3).code()).isEqualTo("taken");
    }

    @Test
    void warnsADayAheadOnlyThoseWhoGetNoUnit() {
        UUID drills = facility.items("Drill", 2);
        String late = unitsOf(drills).getFirst();
        UUID loan = lendLate(late);
        UUID alone = facility.book(ann, hour(4, 9), hour(4, 10), drills);
        UUID first = facility.book(ann, hour(4, 11), hour(4, 14), drills);
        UUID second = facility.book(bob, hour(4, 12), hour(4, 14), drills);

        goTo(3, 13);
        events.await("booking.delayed.v1", second);

        assertThat(List.of(alone, first, second))
                .map(id -> keeper.get(path(id)).text("/delayed"))
                .containsExactly("", "", "true");
        takeBack(loan, late);
        await(second, "/delayed", "");
    }

    @Test
    void offersTheOtherUnitsWhileABookingWaitsForAnOverdueOne() {
        UUID drills = facility.items("Drill", 2);
        reserve(ann, drills, 1);
        facility.book(bob, hour(2, 10), hour(2, 12), drills);

        lendLate(unitsOf(drills).getFirst());

        assertThat(tryToReserve(drills, 4).status()).isEqualTo(201);
    }

    @Test
    void renewsWhileAnEarlierBookingWaitsForAnOverdueUnit() {
        UUID drills = facility.items("Drill", 2);
        UUID loan = shed.lend(UUID.fromString(unitsOf(drills).getFirst()), NOTHING);
        facility.book(bob, hour(2, 10), hour(2, 12), drills);

        lendLate(unitsOf(drills).getLast());

        ok(keeper.post(path(loan) + "/renew", Map.of("end", closing(14))));
    }

    @Test
    void offersAReturnedUnitToThoseWhoWaitedBecauseItWasOverdue() {
        UUID drills = facility.items("Drill", 1);
        String unit = unitsOf(drills).getFirst();
        UUID loan = lendLate(unit);
        ok(asAnn.post(
                "/v1/waiting-list",
                Map.of(
                        "resourceId",
                        drills,
                        "start",
                        hour(2, 14).toString(),
                        "end",
                        hour(2, 16).toString())));
        assertThat(asAnn.get("/v1/waiting-list").text("/items/0/state")).isEqualTo("waiting");

        takeBack(loan, unit);

        assertThat(asAnn.get("/v1/waiting-list").text("/items/0/state")).isEqualTo("offered");
    }
}

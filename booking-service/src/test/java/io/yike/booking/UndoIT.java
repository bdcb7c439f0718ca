package io.yike.booking;

import static io.yike.booking.TestFacility.resident;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// A step and its undo leave a booking and its units as they were, with every option of the step.
class UndoIT extends AtTheDesk {

    private static final Map<String, Object> UNDO_HAND_OUT = Map.of("action", "undo_hand_out");

    /// What a resident has been promised, and owes. Units are interchangeable, so their ids are left out.
    static JsonNode agreement(JsonNode booking) {
        ObjectNode kept =
                ((ObjectNode) booking.deepCopy()).retain("state", "start", "end", "lines", "charges", "dueAtCounter");
        kept.findParents("unitId").forEach(unit -> ((ObjectNode) unit).retain("out"));
        return kept;
    }

    private JsonNode agreement(UUID id) {
        return agreement(keeper.get(path(id)).json());
    }

    @ParameterizedTest
    @ValueSource(ints = {-4, 0})
    void restoresTheTimeUnitsAndFeeOfAHandOut(int hour) {
        UUID tables = drills(3);
        UUID id = paid(ann, 0, 2, tables, 3, "tok_good_");
        at(hour);
        JsonNode before = agreement(id);

        for (int named = 0; named <= 3; named++) {
            for (boolean onlyNamed : List.of(false, true)) {
                Map<String, Object> options =
                        Map.of("units", unitsOf(tables).subList(0, named), "onlyNamed", onlyNamed);
                ok(keeper.post(path(id) + "/hand-out", options));
                ok(correct(id, UNDO_HAND_OUT));

                assertThat(agreement(id)).as("%s", options).isEqualTo(before);
                assertThat(api.as(resident(bob))
                                .post("/v1/bookings", TestFacility.booking(hours(1), hours(2), tables))
                                .code())
                        .isEqualTo("taken");
            }
        }
        assertThat(asAnn.get(path(id) + "/corrections").json().path("refunds")).isEmpty();
        handOut(id);
        takeBack(id, unitsOf(tables).toArray(String[]::new));
        awaitFee(id, 6000);
    }

    @Test
    void refusesWhileAnotherBookingHasADroppedUnitAndKeepsOtherWaivers() {
        UUID tables = drills(3);
        UUID id = paid(ann, 0, 2, tables, 3, "tok_good_");
        ok(keeper.post(path(id) + "/hand-out", Map.of("units", unitsOf(tables).subList(0, 1), "onlyNamed", true)));
        ok(keeper.post(
                path(id) + "/refunds",
                Map.of("reason", "goodwill", "amount", Map.of("amount", 500, "currency", "CNY"))));
        UUID other = paid(bob, 0, 2, tables);
        JsonNode inUse = agreement(id);

        assertThat(correct(id, UNDO_HAND_OUT).code()).isEqualTo("unit_needed");
        assertThat(agreement(id)).isEqualTo(inUse);

        ok(keeper.post(path(other) + "/cancel"));
        assertThat(ok(correct(id, UNDO_HAND_OUT)).text("/charges/fee/amount")).isEqualTo("5500");
    }

    @Test
    void keepsTheLowerQuantityIfADroppedUnitIsDamaged() {
        UUID tables = drills(2);
        UUID id = paid(ann, 0, 2, tables, 2, "tok_good_");
        List<String> units = unitsOf(tables);
        ok(keeper.put("/v1/units/" + units.getLast(), Map.of("condition", "damaged", "retired", false)));
        ok(keeper.post(path(id) + "/hand-out", Map.of("units", units.subList(0, 1))));

        assertThat(ok(correct(id, UNDO_HAND_OUT)).text("/charges/fee/amount")).isEqualTo("2000");
    }

    @Test
    void restoresAnUnpaidNoShowThatWasRevivedWithCash() {
        UUID id = facility.bookPaidInCash(ann, hours(0), hours(2), drills(1));
        ok(correct(id, Map.of("action", "undo_cash")));
        at(1);
        await(id, "/state", "no_show");
        JsonNode before = agreement(id);

        ok(keeper.post(path(id) + "/hand-out", Map.of("cashReceived", true)));
        ok(correct(id, UNDO_HAND_OUT));

        assertThat(agreement(id)).isEqualTo(before);
        assertThat(keeper.post(path(id) + "/hand-out", NOTHING).code()).isEqualTo("payment_required");
        awaitLedger(id);
    }

    @ParameterizedTest
    @CsvSource({"good, false", "worn, false", "damaged, false", "good, true"})
    void restoresTheConditionOfAReturnedUnit(String condition, boolean isGone) {
        UUID drills = drills(2);
        UUID id = paid(ann, 0, 2, drills, 2, "tok_good_");
        at(0);
        handOut(id);
        JsonNode before = keeper.get("/v1/resources/" + drills).json().path("units");

        // Returning both completes the booking, and another continues it.
        for (int count = 1; count <= 2; count++) {
            var returned = unitsOf(drills).stream()
                    .limit(count)
                    .map(unit -> Map.of("unitId", unit, "condition", condition, "lost", isGone))
                    .toList();
            ok(keeper.post(path(id) + "/take-back", Map.of("units", returned)));

            assertThat(ok(correct(id, Map.of("action", "undo_return"))).json().findValuesAsString("out"))
                    .containsExactly("true", "true");
            JsonNode after = keeper.get("/v1/resources/" + drills).json().path("units");
            assertThat(after.findValues("condition")).isEqualTo(before.findValues("condition"));
            assertThat(after.findValues("retired")).isEqualTo(before.findValues("retired"));
        }
    }
}

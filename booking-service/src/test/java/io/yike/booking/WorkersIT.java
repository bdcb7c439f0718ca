package io.yike.booking;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.security.Caller;
import io.yike.kit.security.Role;
import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.ApiResponse;
import io.yike.kit.testing.Tokens;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.NullNode;

/// A worker's own login and hours. [BookingAccessIT] tries her role on every operation.
class WorkersIT extends AtHome {

    private static final Map<String, Object> CASH = Map.of("payment", Map.of("method", "cash"));

    @Test
    void makesAVisitForCashAndOnlyAfterLeavingForIt() {
        UUID id = visitOf(cleaning, 0, 2);
        ApiClient worker = workerOf(cleaning);
        at(-0.5);
        assertThat(Stream.of(worker.post(path(id) + "/confirm", CASH), worker.post(path(id) + "/hand-out", NOTHING))
                        .map(ApiResponse::code))
                .containsOnly("not_the_worker");

        ok(depart(worker, id));
        assertThat(addressFor(worker, id).text("/address")).isEqualTo(address);
        assertThat(worker.post(path(id) + "/confirm", Map.of("payment", card(id)))
                        .code())
                .isEqualTo("payment_method_not_offered");
        ok(worker.post(path(id) + "/confirm", CASH));
        String unitId = ok(worker.post(path(id) + "/hand-out", NOTHING)).text("/lines/0/units/0/unitId");
        ok(worker.post(
                path(id) + "/take-back",
                Map.of("units", List.of(Map.of("unitId", unitId, "condition", "damaged", "lost", true)))));

        assertThat(facility.state(id)).isEqualTo("completed");
        assertThat(keeper.get("/v1/resources/" + cleaning).text("/units/0/status"))
                .isEqualTo("on_shelf");
    }

    @Test
    void seesOnlyTheVisitsOfHerServiceAndNoneOnceItIsRetired() {
        UUID zhou = namedWorker("Zhou", _ -> {});
        UUID hall = facility.room("Hall");
        UUID hers = visitOf(cleaning, 0, 2);
        UUID colleagues = visitOf(zhou, 0, 2);
        UUID room = facility.book(ann, hours(0), hours(1), hall);

        assertThat(listed(workerOf(cleaning), "?facilityId=" + facility.id)).containsExactly(hers.toString());
        assertThat(listed(workerOf(cleaning), "?residentId=" + ann)).containsExactly(hers.toString());
        assertThat(listed(workerOf(hall), "")).isEmpty();
        assertThat(Stream.of(
                                workerOf(cleaning).get(path(colleagues)),
                                depart(workerOf(cleaning), colleagues),
                                workerOf(hall).get(path(room)))
                        .map(ApiResponse::status))
                .containsOnly(404);

        ok(edit(cleaning, Map.of("retired", true, "cancelsAtMost", 1)));

        assertThat(listed(workerOf(cleaning), "")).isEmpty();
        assertThat(workerOf(cleaning).get(path(hers)).status()).isEqualTo(404);
    }

    @Test
    void sharesAPooledServiceButNotTheAddressOrTheFinish() {
        facility.unit(cleaning, "2");
        UUID id = paidVisit(0, 2);
        Caller role = Tokens.caller(Role.WORKER, "resource:" + cleaning);
        ApiClient other = api.as(new Caller("other", "other", role.roles(), role.parties()));
        at(0);
        ok(depart(workerOf(cleaning), id));
        String unitId = ok(arrive(workerOf(cleaning), id)).text("/lines/0/units/0/unitId");

        assertThat(listed(other, "")).containsExactly(id.toString());
        assertThat(addressFor(other, id).status()).isEqualTo(404);
        assertThat(other.post(
                                path(id) + "/take-back",
                                Map.of("units", List.of(Map.of("unitId", unitId, "condition", "good"))))
                        .code())
                .isEqualTo("not_the_worker");
    }

    @Test
    void isBookedOnlyInHerHoursWhichAnEditKeepsOrNarrowsAsAgreed() {
        start = start.atZone(ZoneId.of(TestFacility.ZONE))
                .plusDays(1)
                .withHour(9)
                .toInstant();
        UUID late = visitOf(cleaning, 9, 10);
        Map<String, Object> hours = Map.of(
                "weekly", Objects.requireNonNull(TestFacility.nineToFive().get("weekly")));

        assertThat(edit(cleaning, Map.of("hours", hours)).code()).isEqualTo("bookings_affected");
        ok(edit(cleaning, Map.of("hours", hours, "cancelsAtMost", 1)));
        ok(edit(cleaning, Map.of("name", "Li")));

        assertThat(facility.state(late)).isEqualTo("cancelled");
        assertThat(asAnn.post("/v1/bookings", request(7, 9)).code()).isEqualTo("closed");
        JsonNode free = asAnn.get(
                        "/v1/resources/" + cleaning + "/availability?from=" + hours(-9) + "&until=" + hours(15))
                .json()
                .path("free");
        assertThat(free.valueStream()
                        .flatMap(span -> Stream.of("start", "end")
                                .map(end -> Instant.parse(span.path(end).asString()))))
                .containsExactly(hours(0), hours(8));
        assertThat(edit(facility.room("Hall"), Map.of("hours", hours)).code()).isEqualTo("hours_invalid");

        ok(edit(cleaning, Map.of("hours", NullNode.getInstance())));
        held(7, 9);
    }

    private static List<String> listed(ApiClient reader, String query) {
        return ok(reader.get("/v1/bookings" + query)).json().path("items").findValuesAsString("bookingId");
    }
}

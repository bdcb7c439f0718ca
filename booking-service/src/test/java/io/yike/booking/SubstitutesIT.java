package io.yike.booking;

import static io.yike.booking.TestFacility.setRule;
import static io.yike.booking.TestFacility.yuan;
import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.testing.ApiResponse;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/// The office sends Zhou instead of the cleaner. Zhou costs 90.00 an hour, and refunds nothing.
class SubstitutesIT extends AtHome {

    private static final int WEEK = 168;

    private UUID zhou;

    @BeforeEach
    void hireZhou() {
        zhou = namedWorker(
                "Zhou", service -> service.put("pricing", Map.of("perHour", yuan(9000), "refunds", List.of())));
    }

    @Test
    void keepsThePriceAndNotifiesOnceHoweverOftenItIsSent() {
        UUID id = paidVisit(0, 2);

        ok(substitute(id, zhou));
        ok(substitute(id, zhou));

        ApiResponse booking = asAnn.get(path(id));
        assertThat(List.of(
                        booking.text("/lines/0/resourceId"),
                        booking.text("/visit/bookedResourceId"),
                        booking.text("/charges/fee/amount")))
                .containsExactly(zhou.toString(), cleaning.toString(), "8000");
        assertThat(awaitNotice(id, "changed", "reason", "worker_changed")
                        .at("/data/workerName")
                        .asString())
                .isEqualTo("Zhou");
        at(-1);
        ok(depart(workerOf(zhou), id));
        at(0);
        ok(arrive(workerOf(zhou), id));
        finish(id);
        awaitFee(id, 8000);
        events.await("booking.completed.v1", id);
        assertThat(events.all("booking.changed.v1", id)).hasSize(1);
    }

    @Test
    void letsTheResidentRefuseTheSubstituteForFreeAtTheLastMinute() {
        UUID id = paidVisit(0, 2);
        ok(substitute(id, zhou));
        at(-0.5);

        ok(asAnn.post(path(id) + "/cancel"));

        awaitNothingPaid(id);
    }

    @Test
    void missingASubstituteIsFreeButLettingHerInAfterAllIsPaidOnce() {
        UUID id = paidVisit(0, 2);
        ok(substitute(id, zhou));
        at(0);
        ok(depart(keeper, id));
        at(0.25);
        ok(keeper.post(path(id) + "/visit/absence"));
        awaitNothingPaid(id);

        assertThat(keeper.get(path(id)).text("/visit/unpaidNoShow")).isEqualTo("true");
        assertThat(keeper.post(path(id) + "/hand-out", Map.of()).code()).isEqualTo("payment_required");
        ok(keeper.post(path(id) + "/hand-out", Map.of("cashReceived", true)));
        finish(id);

        await(id, "/payments/1/state", "captured");
        assertThat(asAnn.get(path(id)).text("/charges/fee/amount")).isEqualTo("8000");
    }

    @Test
    void endsTheSubstitutionWhenTheBookedWorkerReturns() {
        UUID id = paidVisit(0, 2);
        ok(substitute(id, zhou));

        ok(substitute(id, cleaning));

        assertThat(asAnn.get(path(id)).text("/visit/bookedResourceId")).isEmpty();
    }

    @Test
    void pricesAMoveAndAnExtensionAsTheResidentBookedThem() {
        UUID id = paidVisit(0, 2);
        ok(substitute(id, zhou));

        assertThat(Stream.of(2, 3, 1)
                        .map(end -> asAnn.get(path(id) + "/move-terms?start=" + hours(24) + "&end=" + hours(24 + end))
                                .text("/fee/amount")))
                .containsExactly("8000", "12000", "4000");
        at(0);
        ok(depart(keeper, id));
        ok(arrive(keeper, id));
        assertThat(asAnn.put(path(id) + "/time", time(0, 3)).body()).contains("costs_now", "\"4000\"");
    }

    @Test
    void freesTheFormerWorkerAndTakesTheAddressAndTheCalendarEntryFromHer() {
        UUID id = paidVisit(0, 2);
        String calendar =
                keeper.post("/v1/calendars", Map.of("resourceId", cleaning)).text("/path");
        at(-2);
        ok(depart(workerOf(cleaning), id));
        ok(addressFor(workerOf(cleaning), id));
        assertThat(api.anonymous().get(calendar).body()).contains(id.toString());

        assertThat(ok(substitute(id, zhou)).body()).doesNotContain(address);

        assertThat(Stream.of(workerOf(cleaning), workerOf(zhou), keeper)
                        .map(reader -> addressFor(reader, id).status()))
                .containsOnly(404);
        assertThat(workerOf(cleaning).get(path(id)).status()).isEqualTo(404);
        assertThat(api.anonymous().get(calendar).body()).doesNotContain(id.toString());
        held(0, 2);
    }

    @Test
    void offersAndAcceptsOnlyAColleagueWhoCanCome() {
        UUID id = paidVisit(0, 2);
        UUID near = namedWorker("Near", service -> setRule(service, "visitMetres", 1150));
        UUID forSeniors = namedWorker("Seniors", service -> setRule(service, "groups", List.of("seniors")));
        UUID away = namedWorker("Away", service -> service.put("blackouts", List.of(time(1, 9))));
        UUID offDuty = namedWorker("Off", service -> service.put("hours", Map.of("weekly", List.of())));
        UUID slow = namedWorker("Slow", service -> setRule(service, "bufferAfterMinutes", 90));
        visitOf(slow, 3, 4);
        UUID gone = namedWorker("Gone", _ -> {});
        ok(edit(gone, Map.of("retired", true)));

        assertThat(Stream.of(near, forSeniors, away, offDuty, slow, gone, facility.room("Hall"))
                        .map(service -> substitute(id, service).code()))
                .containsExactly(
                        "outside_visit_area",
                        "group_required",
                        "blacked_out",
                        "closed",
                        "taken",
                        "resource_retired",
                        "resource_unknown");
        assertThat(substitute(id, near).body()).doesNotContain("1112", "distance");
        assertThat(keeper.get(path(id) + "/visit/substitute")
                        .json()
                        .path("resourceIds")
                        .valueStream()
                        .map(JsonNode::asString))
                .containsExactly(zhou.toString());
        assertThat(substitute(held(24, 25), zhou).code()).isEqualTo("booking_not_confirmed");
    }

    @Test
    void booksNoWorkerTwiceWhenSeveralKeepersChooseHer() throws InterruptedException {
        List<UUID> visits = Stream.of("A", "B", "C", "D")
                .map(name -> visitOf(namedWorker(name, _ -> {}), 0, 2))
                .toList();

        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            assertThat(threads.invokeAll(visits.stream()
                            .<Callable<Integer>>map(
                                    id -> () -> substitute(id, zhou).status())
                            .toList()))
                    .extracting(Future::resultNow)
                    .containsExactlyInAnyOrder(200, 409, 409, 409);
        }
    }

    @Test
    void triesEachLaterDateOfASeriesAndAnnouncesThemOnce() {
        ApiResponse series = ok(asAnn.post(
                "/v1/booking-series", Map.of("booking", request(0, 2), "recurrence", "FREQ=WEEKLY;COUNT=5")));
        ok(asAnn.post("/v1/booking-series/" + series.text("/seriesId") + "/confirm", Map.of("payAtCounter", true)));
        List<UUID> dates = series.json().findValuesAsString("bookingId").stream()
                .map(UUID::fromString)
                .toList();
        visitOf(zhou, 2 * WEEK, 2 * WEEK + 1);
        ok(asAnn.post(path(dates.get(4)) + "/cancel"));

        ApiResponse sent = ok(keeper.post(
                path(dates.get(1)) + "/visit/substitute", Map.of("resourceId", zhou, "restOfSeries", true)));

        assertThat(sent.json()
                        .path("dates")
                        .valueStream()
                        .map(date -> date.path("refused").asString("sent")))
                .containsExactly("sent", "taken", "sent");
        assertThat(dates.stream().map(id -> UUID.fromString(keeper.get(path(id)).text("/lines/0/resourceId"))))
                .containsExactly(cleaning, zhou, cleaning, zhou, cleaning);
        awaitNotice(dates.get(1), "changed", "laterDates", "1");
        awaitNotice(dates.get(3), "changed", "followsInSeries", "true");
        assertThat(Instant.parse(keeper.get(path(dates.getFirst())).text("/visit/lastDateAt")))
                .isEqualTo(hours(3 * WEEK));

        UUID sun = namedWorker("Sun", _ -> {});
        ok(keeper.post(path(dates.get(2)) + "/visit/substitute", Map.of("resourceId", sun, "restOfSeries", true)));
        assertThat(asAnn.get("/v1/booking-series/"
                                + keeper.get(path(dates.getFirst())).text("/seriesId"))
                        .json()
                        .findValuesAsString("serviceId"))
                .as("a colleague keeps her dates")
                .map(UUID::fromString)
                .containsExactly(cleaning, zhou, sun, zhou, cleaning);
    }

    @Test
    void freesNoWeeklyLimit() {
        UUID bath = namedWorker("Bath", service -> setRule(service, "perWeek", 1));
        UUID id = visitOf(bath, 0, 0.5);
        UUID next = visitOf(bath, WEEK, WEEK + 0.5);
        Stream.of(id, next).forEach(each -> ok(substitute(each, zhou)));

        assertThat(asAnn.post("/v1/bookings", requestFor(bath, 0, 0.5)).code()).isEqualTo("weekly_limit_reached");
        assertThat(asAnn.put(path(next) + "/time", TestFacility.atAnyPrice(time(0, 0.5)))
                        .code())
                .isEqualTo("weekly_limit_reached");
    }

    @Test
    void givesASubstituteForALateWorkerTimeToCome() {
        UUID id = paidVisit(0, 3);
        at(0.75);

        ok(substitute(id, zhou));
        ok(depart(workerOf(zhou), id));
        at(1.5);

        assertThat(ok(arrive(workerOf(zhou), id)).text("/state")).isEqualTo("in_use");
        assertThat(substitute(id, cleaning).code()).isEqualTo("booking_begun");
    }
}

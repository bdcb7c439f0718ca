package io.yike.recycling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.yike.kit.jdbc.Row;
import io.yike.kit.security.Role;
import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.ApiResponse;
import io.yike.kit.testing.Tokens;
import io.yike.recycling.pickups.EraseOldAddresses;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.dao.DataAccessException;
import org.springframework.transaction.support.TransactionTemplate;

/// Follows pickups from the quote to the collection, including changes and cancellations.
@Tag("short")
class PickupsIT extends RecyclingTestBase {

    @Autowired
    private TransactionTemplate transactions;

    @BeforeEach
    void setUp() {
        city.catalogue();
    }

    @Test
    void quotesHoldsBooksAndCollectsAPickupAndCreditsTheTradeIn() {
        UUID resident = UUID.randomUUID();
        UUID slot = city.slot(Duration.ofDays(3), 2);
        ApiResponse quote = city.resident(resident)
                .post(
                        "/v1/pickup-quotes",
                        Map.of(
                                "items",
                                List.of(RecyclingFixture.item("fridge", "working", 1)),
                                "standing",
                                RecyclingFixture.itemLocation(0, true)));
        ApiResponse held = city.request(resident, slot, RecyclingFixture.item("fridge", "working", 1));
        UUID pickup = RecyclingFixture.id(held, "/pickupId");

        assertThat(quote.text("/credit/amount")).isEqualTo("5000");
        assertThat(quote.text("/price/amount")).isEqualTo("0");
        assertThat(held.text("/state")).isEqualTo("held");
        ApiResponse booked = city.confirm(resident, pickup, "credit");
        assertThat(booked.text("/state")).isEqualTo("booked");
        assertThat(booked.text("/payment")).isEqualTo("nothing");
        assertThat(city.confirm(resident, pickup, "credit").body()).isEqualTo(booked.body());
        assertThat(events.await("recycling.pickup_booked.v1", pickup)
                        .at("/data/credit/amount")
                        .asLong())
                .isEqualTo(5000);
        ApiResponse collected = outcome(pickup, Map.of("outcome", "collected"));
        assertThat(collected.text("/state")).isEqualTo("collected");
        assertThat(collected.text("/lines/0/state")).isEqualTo("collected");
        assertThat(outcome(pickup, Map.of("outcome", "collected")).status()).isEqualTo(200);
        assertThat(city.credit(resident).text("/balance/amount")).isEqualTo("5000");
        assertThat(events.await("recycling.pickup_collected.v1", pickup)
                        .at("/data/outcome")
                        .asString())
                .isEqualTo("collected");
        assertThat(outcome(pickup, Map.of("outcome", "refused", "reason", "too dirty"))
                        .code())
                .isEqualTo("pickup_not_booked");
        assertThat(missed(resident, pickup).code()).isEqualTo("crew_was_there");
        assertThat(city.confirm(resident, pickup, "credit").code()).isEqualTo("pickup_ended");
    }

    private ApiResponse outcome(UUID pickup, Map<String, Object> report) {
        return city.operator().post("/v1/pickups/" + city.advanceToSlot(pickup) + "/outcome", report);
    }

    private ApiResponse missed(UUID resident, UUID pickup) {
        return city.resident(resident).post("/v1/pickups/" + pickup + "/report-missed");
    }

    /// Creates a resident with the trade-in credit for this number of fridges.
    private UUID residentWithCredit(int fridges) {
        UUID resident = UUID.randomUUID();
        UUID pickup = city.booked(
                resident,
                city.slot(Duration.ofDays(3), 1),
                "credit",
                RecyclingFixture.item("fridge", "working", fridges));
        assertThat(outcome(pickup, Map.of("outcome", "collected")).status()).isEqualTo(200);
        return resident;
    }

    private String balance(UUID resident) {
        return city.credit(resident).text("/balance/amount");
    }

    @Test
    void paysFromCreditAndRefundsByTheShownTerms() {
        UUID resident = residentWithCredit(1);
        UUID pickup = city.booked(
                resident, city.slot(Duration.ofDays(3), 1), "credit", RecyclingFixture.item("sofa", "broken", 1));
        String path = "/v1/pickups/" + pickup;

        assertThat(balance(resident)).isEqualTo("2000");
        ApiResponse terms = city.resident(resident).get(path + "/cancel-terms");
        assertThat(terms.text("/refund/amount")).isEqualTo("3000");
        assertThat(terms.text("/freeUntil")).isNotEmpty();
        assertThat(terms.text("/lateFee/amount")).isEqualTo("1500");
        assertThat(city.resident(resident).get("/v1/pickup-slots").text("/items/0/lateFeePercent"))
                .isEqualTo("50");
        clock.advance(Duration.ofHours(49));
        assertThat(city.resident(resident)
                        .post(path + "/cancel", RecyclingFixture.refund(3000))
                        .code())
                .isEqualTo("terms_changed");
        assertThat(balance(resident)).isEqualTo("2000");
        assertThat(city.resident(resident).get(path + "/cancel-terms").text("/fee/amount"))
                .isEqualTo("1500");
        ApiResponse cancelled = city.resident(resident).post(path + "/cancel", RecyclingFixture.refund(1500));
        assertThat(cancelled.text("/state")).isEqualTo("cancelled");
        assertThat(city.resident(resident)
                        .post(path + "/cancel", RecyclingFixture.refund(1500))
                        .status())
                .isEqualTo(200);
        assertThat(balance(resident)).isEqualTo("3500");
        assertThat(events.await("recycling.pickup_cancelled.v1", pickup)
                        .at("/data/fee/amount")
                        .asLong())
                .isEqualTo(1500);
        assertThat(missed(resident, pickup).code()).isEqualTo("pickup_not_booked");
    }

    @Test
    void booksInOneRequestOnlyOnTheAgreedTerms() {
        UUID resident = residentWithCredit(1);
        UUID other = UUID.randomUUID();
        UUID slot = city.slot(Duration.ofDays(3), 9);

        assertThat(requestAtOnce(other, slot, "at_door", 2999, 0))
                .as("a higher price")
                .isEqualTo("held");
        assertThat(requestAtOnce(other, slot, "at_door", 3000, 1))
                .as("less credit")
                .isEqualTo("held");
        assertThat(requestAtOnce(other, slot, "at_door", 3000, 0)).isEqualTo("booked");
        assertThat(requestAtOnce(resident, slot, "credit", 3000, 0)).isEqualTo("booked");
        assertThat(requestAtOnce(resident, slot, "credit", 3000, 0))
                .as("too little credit left")
                .isEqualTo("held");
        assertThat(balance(resident)).isEqualTo("2000");
    }

    private String requestAtOnce(UUID resident, UUID slot, String payment, int maxPrice, int minCredit) {
        var request = new HashMap<>(RecyclingFixture.newPickup(slot, RecyclingFixture.item("sofa", "broken", 1)));
        request.put(
                "confirm",
                Map.of(
                        "payment",
                        payment,
                        "maxPrice",
                        Map.of("amount", maxPrice, "currency", "CNY"),
                        "minCredit",
                        Map.of("amount", minCredit, "currency", "CNY")));
        return city.resident(resident).post("/v1/pickups", request).text("/state");
    }

    @Test
    void spendsCreditOnceUnderConcurrentConfirmations() {
        UUID resident = residentWithCredit(1);
        UUID slot = city.slot(Duration.ofDays(3), 5);
        List<UUID> pickups = Stream.of(1, 2, 3)
                .map(_ -> RecyclingFixture.id(
                        city.request(resident, slot, RecyclingFixture.item("sofa", "broken", 1)), "/pickupId"))
                .toList();

        List<CompletableFuture<ApiResponse>> all = pickups.stream()
                .map(pickup -> CompletableFuture.supplyAsync(() -> city.confirm(resident, pickup, "credit")))
                .toList();

        Awaitility.await().until(() -> all.stream().allMatch(CompletableFuture::isDone));
        assertThat(all.stream().map(answer -> answer.join().status())).containsExactlyInAnyOrder(200, 409, 409);
        assertThat(all.stream().map(answer -> answer.join().code()).filter(code -> !code.isEmpty()))
                .containsOnly("credit_insufficient");
        assertThat(balance(resident)).isEqualTo("2000");
    }

    @Test
    void neverOverbooksASlotUnderConcurrentRequests() {
        UUID slot = city.slot(Duration.ofDays(3), 2);

        List<CompletableFuture<ApiResponse>> all = Stream.generate(UUID::randomUUID)
                .limit(6)
                .map(resident -> CompletableFuture.supplyAsync(
                        () -> city.request(resident, slot, RecyclingFixture.item("sofa", "broken", 1))))
                .toList();

        Awaitility.await().until(() -> all.stream().allMatch(CompletableFuture::isDone));
        assertThat(all.stream().map(answer -> answer.join().status()).filter(status -> status == 201))
                .hasSize(2);
        assertThat(all.stream().map(answer -> answer.join().code()).filter(code -> !code.isEmpty()))
                .hasSize(4)
                .containsOnly("slot_full");
        for (String statement : List.of(
                "UPDATE pickup_slot SET taken = 0 WHERE slot_id = '" + slot + "'",
                "UPDATE pickup_slot SET capacity = 1 WHERE slot_id = '" + slot + "'",
                "UPDATE pickup SET held_until = NULL WHERE slot_id = '" + slot + "'",
                "DELETE FROM pickup WHERE slot_id = '" + slot + "'")) {
            assertThatThrownBy(() -> jdbc.sql(statement).update())
                    .as(statement)
                    .isInstanceOf(DataAccessException.class);
        }
    }

    @Test
    void anExpiredHoldFreesItsPlaceInTheSlot() {
        UUID resident = UUID.randomUUID();
        UUID slot = city.slot(Duration.ofDays(3), 1);
        UUID pickup = RecyclingFixture.id(
                city.request(resident, slot, RecyclingFixture.item("sofa", "broken", 1)), "/pickupId");

        assertThat(missed(resident, pickup).code()).isEqualTo("pickup_not_booked");
        assertThat(city.confirm(resident, pickup, "provider").code()).isEqualTo("payment_method_not_offered");
        clock.advance(Duration.ofMinutes(11));
        assertThat(city.confirm(resident, pickup, "at_door").code()).isEqualTo("hold_expired");
        events.await("recycling.pickup_expired.v1", pickup);

        assertThat(city.resident(resident).get("/v1/pickups/" + pickup).text("/state"))
                .isEqualTo("expired");
        assertThat(city.request(UUID.randomUUID(), slot, RecyclingFixture.item("sofa", "broken", 1))
                        .status())
                .isEqualTo(201);
        assertThat(jdbc.sql("SELECT count(*) FROM pickup WHERE state = 'held' AND held_until < :now")
                        .param("now", Row.utc(city.now().minusSeconds(60)))
                        .query(Long.class)
                        .single())
                .isZero();
    }

    @Test
    void aSlotThatIsClosedMeanwhileIsNotConfirmed() {
        UUID resident = UUID.randomUUID();
        UUID slot = city.slot(Duration.ofDays(3), 1);
        UUID pickup = RecyclingFixture.id(
                city.request(resident, slot, RecyclingFixture.item("sofa", "broken", 1)), "/pickupId");

        assertThat(city.operator().post("/v1/pickup-slots/" + slot + "/close").text("/closed"))
                .isEqualTo("true");
        assertThat(city.operator()
                        .post("/v1/pickup-slots/" + UUID.randomUUID() + "/close")
                        .status())
                .isEqualTo(404);

        assertThat(city.confirm(resident, pickup, "at_door").code()).isEqualTo("slot_closed");
        assertThat(city.request(UUID.randomUUID(), slot, RecyclingFixture.item("sofa", "broken", 1))
                        .code())
                .isEqualTo("slot_closed");
    }

    @Test
    void acceptsChangesUntilTheDayBeforeAndRefundsAReduction() {
        UUID resident = residentWithCredit(1);
        UUID first = city.slot(Duration.ofDays(3), 1);
        UUID second = city.slot(Duration.ofDays(4), 1);
        UUID pickup = city.booked(resident, first, "credit", RecyclingFixture.item("sofa", "broken", 1));

        ApiResponse moved = amend(resident, pickup, Map.of("slotId", second));
        ApiResponse cheaper =
                amend(resident, pickup, Map.of("items", List.of(RecyclingFixture.item("chair", "broken", 1))));
        ApiResponse higher = amend(resident, pickup, Map.of("standing", RecyclingFixture.itemLocation(30, false)));

        assertThat(moved.text("/slotId")).isEqualTo(second.toString());
        assertThat(city.request(UUID.randomUUID(), first, RecyclingFixture.item("sofa", "broken", 1))
                        .status())
                .isEqualTo(201);
        assertThat(cheaper.text("/price/amount")).isEqualTo("500");
        assertThat(balance(resident)).isEqualTo("4500");
        assertThat(higher.code()).isEqualTo("price_rises");
        assertThat(events.await("recycling.pickup_changed.v1", pickup)
                        .at("/data/window/start")
                        .asString())
                .isNotEmpty();
        assertThat(amend(resident, pickup, Map.of()).code()).isEqualTo("nothing_to_change");
        assertThat(amend(resident, pickup, Map.of("slotId", first)).code()).isEqualTo("slot_full");
        assertThat(amend(resident, pickup, Map.of("items", List.of(RecyclingFixture.item("piano", "broken", 1))))
                        .code())
                .isEqualTo("item_unknown");
        clock.advance(Duration.ofHours(73));
        assertThat(amend(resident, pickup, Map.of("standing", RecyclingFixture.itemLocation(0, true)))
                        .code())
                .isEqualTo("amend_too_late");
    }

    @Test
    void acceptsAMultilineAddressChangeUntilTheCrewsVisit() {
        UUID resident = UUID.randomUUID();
        UUID pickup = city.booked(
                resident, city.slot(Duration.ofHours(3), 1), "at_door", RecyclingFixture.item("sofa", "broken", 1));
        String address = "Lane 88, house 5\nroom 302, not 301";

        assertThat(amend(resident, pickup, Map.of("address", address)).text("/address"))
                .isEqualTo(address);
        assertThat(amend(resident, pickup, Map.of("address", " \n ")).status()).isEqualTo(400);
        assertThat(amend(
                                resident,
                                pickup,
                                Map.of("address", address, "standing", RecyclingFixture.itemLocation(0, true)))
                        .code())
                .isEqualTo("amend_too_late");
        assertThat(outcome(pickup, Map.of("outcome", "refused", "reason", "full of bugs,\nall of it"))
                        .status())
                .isEqualTo(200);
        assertThat(amend(resident, pickup, Map.of("address", "Lane 89")).code()).isEqualTo("pickup_not_booked");
    }

    private ApiResponse amend(UUID resident, UUID pickup, Map<String, Object> amendment) {
        return city.resident(resident).post("/v1/pickups/" + pickup + "/amend", amendment);
    }

    @Test
    void aResidentIsRemindedADayBeforeAndCanReportAMissedPickup() {
        UUID resident = residentWithCredit(1);
        UUID pickup = city.booked(
                resident, city.slot(Duration.ofDays(3), 1), "credit", RecyclingFixture.item("sofa", "broken", 1));
        assertThat(missed(resident, pickup).code()).isEqualTo("slot_not_over");
        clock.advance(Duration.ofHours(49));
        events.await("recycling.pickup_reminded.v1", pickup);
        clock.advance(Duration.ofHours(29));

        assertThat(city.resident(resident)
                        .post("/v1/pickups/" + pickup + "/cancel", RecyclingFixture.refund(0))
                        .code())
                .isEqualTo("pickup_not_cancellable");
        ApiResponse reported = missed(resident, pickup);

        assertThat(reported.text("/state")).isEqualTo("missed");
        assertThat(missed(resident, pickup).body()).isEqualTo(reported.body());
        assertThat(events.await("recycling.pickup_not_collected.v1", pickup)
                        .at("/data/reason")
                        .asString())
                .isEqualTo("missed");
        clock.advance(Duration.ofHours(73));
        RecyclingFixture.eventually(
                () -> assertThat(city.operator().get("/v1/pickups/" + pickup).text("/reason"))
                        .isEqualTo("lapsed"));
        assertThat(balance(resident)).isEqualTo("5000");
        assertThat(missed(resident, pickup).code()).isEqualTo("report_too_late");
    }

    @Test
    void refusedLinesAreNeitherChargedNorCredited() {
        UUID resident = residentWithCredit(1);
        UUID pickup = city.booked(
                resident,
                city.slot(Duration.ofDays(3), 1),
                "credit",
                RecyclingFixture.item("sofa", "broken", 1),
                RecyclingFixture.item("fridge", "working", 1));

        assertThat(outcome(pickup, Map.of("outcome", "partly", "refusedLines", List.of(1)))
                        .code())
                .isEqualTo("reason_required");
        assertThat(outcome(pickup, Map.of("outcome", "partly", "reason", "mouldy"))
                        .code())
                .isEqualTo("lines_required");
        assertThat(refuseLines(pickup, 7).code()).isEqualTo("line_unknown");
        assertThat(refuseLines(UUID.randomUUID(), 1).status()).isEqualTo(404);
        assertThat(refuseLines(pickup, 1, 2).code()).isEqualTo("lines_all_refused");
        ApiResponse partly = refuseLines(pickup, 1);

        assertThat(partly.text("/state")).isEqualTo("collected");
        assertThat(partly.text("/lines/0/state")).isEqualTo("refused");
        assertThat(partly.text("/lines/0/reason")).isEqualTo("mouldy");
        assertThat(balance(resident)).isEqualTo("10000");
        assertThat(events.await("recycling.pickup_collected.v1", pickup)
                        .at("/data/outcome")
                        .asString())
                .isEqualTo("partly");
    }

    private ApiResponse refuseLines(UUID pickup, Integer... lines) {
        return outcome(pickup, Map.of("outcome", "partly", "refusedLines", List.of(lines), "reason", "mouldy"));
    }

    @Test
    void chargesAnAbsentResidentButRefundsARefusedPickup() {
        UUID resident = residentWithCredit(2);
        UUID slot = city.slot(Duration.ofDays(3), 2);
        UUID alone = city.booked(resident, slot, "credit", RecyclingFixture.item("sofa", "broken", 1));
        UUID refused = city.booked(resident, slot, "credit", RecyclingFixture.item("sofa", "broken", 1));

        assertThat(outcome(alone, Map.of("outcome", "no_access", "reason", "nobody opened"))
                        .text("/reason"))
                .isEqualTo("no_access");
        assertThat(outcome(refused, Map.of("outcome", "refused", "reason", "full of bugs"))
                        .text("/reason"))
                .isEqualTo("refused");

        assertThat(balance(resident)).isEqualTo("7000");
        assertThat(missed(resident, alone).code()).isEqualTo("crew_was_there");
    }

    /// If an absence outside the slot were charged, a crew could report it a day early and the resident would lose
    /// the price.
    @Test
    void doesNotChargeForAnAbsenceOutsideTheSlot() {
        UUID resident = residentWithCredit(2);
        UUID slot = city.slot(Duration.ofDays(1), 2);
        UUID early = city.booked(resident, slot, "credit", RecyclingFixture.item("sofa", "broken", 1));
        UUID late = city.booked(resident, slot, "credit", RecyclingFixture.item("sofa", "broken", 1));
        Map<String, Object> noAccess = Map.of("outcome", "no_access", "reason", "nobody opened");

        ApiResponse dayBefore = city.operator().post("/v1/pickups/" + early + "/outcome", noAccess);
        ApiResponse taken = city.operator().post("/v1/pickups/" + early + "/outcome", Map.of("outcome", "collected"));
        clock.advance(Duration.ofHours(28).plusMinutes(1));

        assertThat(dayBefore.code()).isEqualTo("too_early");
        assertThat(taken.code()).isEqualTo("too_early");
        assertThat(missed(resident, early).text("/state")).isEqualTo("missed");
        assertThat(outcome(late, noAccess).text("/state")).isEqualTo("not_collected");
        assertThat(balance(resident)).as("refunded because the crew came late").isEqualTo("7000");
        assertThat(outcome(early, noAccess).text("/state")).isEqualTo("not_collected");
        assertThat(balance(resident))
                .as("refunded because the pickup was missed")
                .isEqualTo("10000");
    }

    @Test
    void anotherFloorKeepsTheNoteForTheCrew() {
        UUID resident = UUID.randomUUID();
        var request = RecyclingFixture.newPickup(
                city.slot(Duration.ofDays(3), 1), RecyclingFixture.item("sofa", "broken", 1));
        UUID pickup = RecyclingFixture.id(city.resident(resident).post("/v1/pickups", request), "/pickupId");
        city.confirm(resident, pickup, "at_door");
        amend(resident, pickup, Map.of("note", "Gate code 4711"));

        ApiResponse moved = amend(resident, pickup, Map.of("standing", RecyclingFixture.itemLocation(0, true)));

        assertThat(moved.text("/standing/note")).as(moved.body()).isEqualTo("Gate code 4711");
    }

    @Test
    void keepsTheContactAndPhotosUntilTheRetentionPeriodEnds(@Autowired EraseOldAddresses eraseOldAddresses) {
        UUID resident = UUID.randomUUID();
        UUID photo = UUID.randomUUID();
        Map<String, Object> request = new HashMap<>(RecyclingFixture.newPickup(
                city.slot(Duration.ofHours(3), 1), RecyclingFixture.item("sofa", "broken", 1)));
        request.put("contact", "Lin");
        request.put("photoIds", List.of(photo));
        UUID pickup = RecyclingFixture.id(city.resident(resident).post("/v1/pickups", request), "/pickupId");
        assertThat(city.confirm(resident, pickup, "at_door").status()).isEqualTo(200);

        ApiResponse amended =
                amend(resident, pickup, Map.of("note", "The bell is broken,\nknock", "contact", "Grandma Lin"));

        assertThat(amended.text("/standing/note")).isEqualTo("The bell is broken,\nknock");
        assertThat(amended.text("/contact")).isEqualTo("Grandma Lin");
        assertThat(amended.text("/address")).contains("Lane 88");
        assertThat(amended.text("/photoIds/0")).isEqualTo(photo.toString());
        assertThat(outcome(pickup, Map.of("outcome", "collected")).status()).isEqualTo(200);
        clock.advance(Duration.ofDays(31));
        eraseOldAddresses.erase();
        assertThat(city.resident(resident).get("/v1/pickups/" + pickup).body())
                .doesNotContain("Grandma Lin", photo.toString(), "knock");
    }

    @Test
    void aRetiredItemCannotBeBookedButIsStillCollected() {
        UUID resident = UUID.randomUUID();
        UUID slot = city.slot(Duration.ofDays(3), 5);
        UUID pickup = city.booked(resident, slot, "at_door", RecyclingFixture.item("chair", "broken", 1));

        ApiResponse retired = city.operator().post("/v1/pickup-items/chair/retire");

        assertThat(retired.text("/retiredAt")).isNotEmpty();
        assertThat(city.operator().post("/v1/pickup-items/chair/retire").body()).isEqualTo(retired.body());
        assertThat(city.operator().post("/v1/pickup-items/no-such-thing/retire").status())
                .isEqualTo(404);
        assertThat(city.operator().get("/v1/pickup-items").body()).doesNotContain("chair");
        assertThat(city.request(resident, slot, RecyclingFixture.item("chair", "broken", 1))
                        .code())
                .isEqualTo("item_unknown");
        assertThat(outcome(pickup, Map.of("outcome", "collected")).status()).isEqualTo(200);
        city.catalogue();
        assertThat(city.operator().get("/v1/pickup-items").body()).contains("chair");
    }

    @Test
    void aLateReportCountsFromTheTimeOfTheVisit() {
        UUID resident = residentWithCredit(1);
        UUID pickup = city.booked(
                resident, city.slot(Duration.ofDays(1), 1), "credit", RecyclingFixture.item("sofa", "broken", 1));
        Instant there = city.now().plus(Duration.ofHours(25));
        clock.advance(Duration.ofHours(30));
        Map<String, Object> noAccess = new HashMap<>(Map.of("outcome", "no_access", "reason", "nobody opened"));

        noAccess.put("happenedAt", city.now().plusSeconds(180).toString());
        assertThat(outcome(pickup, noAccess).code()).isEqualTo("happened_at_invalid");
        noAccess.put("happenedAt", there.minus(Duration.ofHours(2)).toString());
        assertThat(outcome(pickup, noAccess).code()).isEqualTo("too_early");
        noAccess.put("happenedAt", there.toString());
        assertThat(outcome(pickup, noAccess).text("/reason")).isEqualTo("no_access");

        assertThat(balance(resident)).isEqualTo("2000");
    }

    @Test
    void refusesInvalidPickupsSlotsAndItems() {
        UUID slot = city.slot(Duration.ofDays(3), 10);
        UUID resident = UUID.randomUUID();
        UUID soon = city.slot(Duration.ofMinutes(90), 1);

        assertThat(fields(city.request(resident, slot, RecyclingFixture.item("sofa", "broken", 500))))
                .isEqualTo("too_many_items items[0].quantity");
        assertThat(fields(city.request(resident, slot, RecyclingFixture.item("sofa", "working", 1))))
                .isEqualTo("item_unknown items[0].code");
        assertThat(fields(city.request(resident, soon, RecyclingFixture.item("sofa", "broken", 1))))
                .isEqualTo("slot_too_soon slotId");
        assertThat(fields(city.request(resident, UUID.randomUUID(), RecyclingFixture.item("sofa", "broken", 1))))
                .isEqualTo("slot_unknown slotId");
        assertThat(fields(city.resident(resident)
                        .post(
                                "/v1/pickup-quotes",
                                Map.of(
                                        "items",
                                        List.of(RecyclingFixture.item("sofa", "broken", 21)),
                                        "standing",
                                        RecyclingFixture.itemLocation(0, true)))))
                .isEqualTo("too_many_items items[0].quantity");
        Map<String, Object> bad =
                new HashMap<>(RecyclingFixture.newPickup(slot, RecyclingFixture.item("sofa", "broken", 1)));
        bad.put("standing", Map.of("floor", 4000, "lift", true, "where", "inside", "assisted", false));
        assertThat(fields(city.resident(resident).post("/v1/pickups", bad)))
                .isEqualTo("validation_failed standing.floor");
        assertThat(api.as(Tokens.caller(Role.RESIDENT, "resident:" + UUID.randomUUID(), "resident:" + resident))
                        .post(
                                "/v1/pickups",
                                RecyclingFixture.newPickup(slot, RecyclingFixture.item("sofa", "broken", 1)))
                        .code())
                .isEqualTo("resident_required");
        for (int one = 0; one < 3; one++) {
            assertThat(city.request(resident, slot, RecyclingFixture.item("sofa", "broken", 1))
                            .status())
                    .isEqualTo(201);
        }
        assertThat(city.request(resident, slot, RecyclingFixture.item("sofa", "broken", 1))
                        .code())
                .isEqualTo("too_many_pickups");
        assertThat(fields(slot(Duration.ofDays(-1), Duration.ofHours(4)))).isEqualTo("slot_in_past window.start");
        assertThat(fields(slot(Duration.ofDays(1), Duration.ofHours(-4)))).isEqualTo("slot_too_short window.end");
        assertThat(fields(slot(Duration.ofDays(400), Duration.ofHours(4)))).isEqualTo("slot_too_far window.start");
        assertThat(fields(priced("working", 100, 100))).isEqualTo("price_and_credit terms[0].credit");
        assertThat(fields(priced("working", -1, 0))).isEqualTo("amount_negative terms[0].price.amount");
        assertThat(fields(city.putItem(
                        "lamp",
                        RecyclingFixture.newItem(
                                "Lamp",
                                "bulky",
                                RecyclingFixture.terms("broken", 1, 0),
                                RecyclingFixture.terms("broken", 2, 0)))))
                .isEqualTo("terms_twice terms[1].condition");
        assertThat(city.resident(resident).get("/v1/pickup-items").body()).contains("Refrigerator");
        assertThat(city.resident(resident).get("/v1/pickup-slots").body()).contains(slot.toString());
        assertThat(city.resident(resident).get("/v1/pickups?state=held&limit=2").text("/nextCursor"))
                .isNotEmpty();
    }

    private ApiResponse slot(Duration in, Duration length) {
        return city.operator()
                .post("/v1/pickup-slots", RecyclingFixture.newSlot(city.now().plus(in), length, 1));
    }

    private ApiResponse priced(String condition, long price, long credit) {
        return city.putItem(
                "lamp", RecyclingFixture.newItem("Lamp", "bulky", RecyclingFixture.terms(condition, price, credit)));
    }

    private static String fields(ApiResponse refusal) {
        return refusal.code() + " " + refusal.text("/fields/0/field");
    }

    @Test
    void refusesAnIdempotencyKeyThatIsInProgress() {
        String key = UUID.randomUUID().toString();
        UUID slot = city.slot(Duration.ofDays(3), 1);
        ApiClient operator = city.operator().withHeader("Idempotency-Key", key);
        ApiClient resident = city.resident(UUID.randomUUID()).withHeader("Idempotency-Key", key);
        Map<String, Object> another =
                RecyclingFixture.newSlot(city.now().plus(Duration.ofDays(3)), Duration.ofHours(4), 1);
        Map<String, Object> request = RecyclingFixture.newPickup(slot, RecyclingFixture.item("sofa", "broken", 1));

        List<CompletableFuture<ApiResponse>> first = Objects.requireNonNull(transactions.execute(_ -> {
            jdbc.sql("LOCK TABLE pickup_slot IN ACCESS EXCLUSIVE MODE").update();
            var running = List.of(
                    CompletableFuture.supplyAsync(() -> operator.post("/v1/pickup-slots", another)),
                    CompletableFuture.supplyAsync(() -> resident.post("/v1/pickups", request)));
            // Wait, so that the first request has locked its idempotency key before the repeat is sent.
            Awaitility.await().pollDelay(Duration.ofSeconds(1)).untilAsserted(() -> {
                assertThat(operator.post("/v1/pickup-slots", another).code()).isEqualTo("idempotency_key_in_progress");
                assertThat(resident.post("/v1/pickups", request).code()).isEqualTo("idempotency_key_in_progress");
            });
            return running;
        }));

        Awaitility.await().until(() -> first.stream().allMatch(CompletableFuture::isDone));
        assertThat(first.stream().map(answer -> answer.join().status())).containsExactly(201, 201);
        assertThat(resident.post("/v1/pickups", request).body())
                .isEqualTo(first.get(1).join().body());
    }

    @Test
    void erasesTheAddressAMonthAfterThePickupEnds(@Autowired EraseOldAddresses eraseOldAddresses) {
        UUID resident = UUID.randomUUID();
        UUID pickup = city.booked(
                resident, city.slot(Duration.ofDays(3), 1), "at_door", RecyclingFixture.item("sofa", "broken", 1));
        outcome(pickup, Map.of("outcome", "collected"));
        Instant ended =
                Instant.parse(city.operator().get("/v1/pickups/" + pickup).text("/endedAt"));
        eraseOldAddresses.erase();
        assertThat(city.operator().get("/v1/pickups/" + pickup).text("/address"))
                .isNotEmpty();

        clock.advance(Duration.between(city.now(), ended.plus(Duration.ofDays(31))));
        eraseOldAddresses.erase();

        ApiResponse erased = city.operator().get("/v1/pickups/" + pickup);
        assertThat(erased.text("/address")).isEmpty();
        assertThat(erased.json().at("/place/lat").asDouble()).isEqualTo(31.23);
        assertThat(erased.json().at("/place/lng").asDouble()).isEqualTo(121.47);
        assertThat(jdbc.sql("SELECT sum(amount) FROM ledger_entry WHERE party = 'yike' AND code = 'cash'")
                        .query(Long.class)
                        .single())
                .isNegative();
    }
}

package io.yike.booking;

import static io.yike.booking.TestFacility.yuan;
import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.ApiResponse;
import io.yike.kit.testing.Tokens;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/// Tests refunds, waivers and adjustments, in the ledger, at the provider and in the events that notify the resident.
class RefundsIT extends AtTheDesk {

    private static final Map<String, Object> ALL = Map.of("reason", "faulty");

    private static Map<String, Object> amount(long amount) {
        return Map.of("reason", "goodwill", "amount", yuan(amount));
    }

    private UUID used(String tokenPrefix) {
        UUID id = paid(ann, 0, 2, drills(1), 1, tokenPrefix);
        at(0);
        takeBack(id, handOut(id));
        return id;
    }

    @Test
    void refundsAChargedFeeInPartsAndOncePerRequest() {
        UUID id = used("tok_good_");
        ApiClient once = keeper.withHeader("Idempotency-Key", "refund-" + id);

        ApiResponse first = ok(once.post(path(id) + "/refunds", amount(500)));
        assertThat(once.post(path(id) + "/refunds", amount(500)).text("/refundId"))
                .isEqualTo(first.text("/refundId"));
        for (String step : List.of("/refund-previews", "/refunds")) {
            assertThat(keeper.post(path(id) + step, amount(1501)).code()).isEqualTo("refund_too_large");
        }
        assertThat(ok(keeper.post(path(id) + "/refund-previews", ALL)).text("/amount/amount"))
                .isEqualTo("1500");
        ok(keeper.post(path(id) + "/refunds", ALL));

        awaitLedger(id, "facility booking_fee 2000", "facility refund -2000");
        assertThat(PROVIDER.effects("tok_good_" + id))
                .containsSubsequence("captures 2000", "refunds 500", "refunds 1500");
        JsonNode event = awaitNotice(id, "refunded", "refunded/amount", "500");
        assertThat(event.path("actor").asString()).isEqualTo("keeper");
        assertThat(event.at("/data/refundId").asString()).isEqualTo(first.text("/refundId"));
        awaitNotice(id, "refunded", "refunded/amount", "1500");
        assertThat(asAnn.get(path(id)).text("/payments/0/taken/amount")).isEqualTo("2000");
        assertThat(asAnn.get(path(id)).text("/payments/0/refunded/amount")).isEqualTo("2000");
        assertThat(asAnn.get(path(id) + "/corrections").json().at("/refunds/0").has("by"))
                .isFalse();
        for (String step : List.of("/refund-previews", "/refunds")) {
            assertThat(keeper.post(path(id) + step, ALL).code()).isEqualTo("nothing_to_refund");
        }
    }

    @Test
    void aCancellationHasTheKeepersReasonAndNamesWhoActed() {
        UUID byKeeper = paid(ann, 0, 2, drills(1));
        UUID byResident = paid(ann, 3, 5, drills(1));
        UUID byDeadline = paid(bob, 0, 2, drills(1));
        Map<String, String> reason = Map.of("reason", "not_usable");

        ok(keeper.post(path(byKeeper) + "/cancel", reason));
        ok(asAnn.post(path(byResident) + "/cancel", reason));
        at(2);

        assertThat(asAnn.get(path(byKeeper)).text("/cancellationReason")).isEqualTo("not_usable");
        assertThat(asAnn.get(path(byResident)).json().has("cancellationReason")).isFalse();
        assertThat(List.of(
                        events.await("booking.cancelled.v1", byKeeper),
                        events.await("booking.cancelled.v1", byResident),
                        events.await("booking.no_show.v1", byDeadline)))
                .extracting(event -> event.path("actor").asString())
                .containsExactly("keeper", "resident", "system");
    }

    @Test
    void promisesNoRefundForAHoldThatIsNotPaid() {
        String held = ok(asAnn.post("/v1/bookings", TestFacility.booking(hours(0), hours(2), drills(1))))
                .text("/bookingId");

        ApiResponse terms = asAnn.get("/v1/bookings/" + held + "/cancellation-terms");

        assertThat(List.of(terms.text("/refund/amount"), terms.text("/deposit/amount")))
                .containsOnly("0");
    }

    @Test
    void waivesAFeeThatIsNotChargedYet() {
        UUID id = paid(ann, 0, 2, drills(1));
        assertThat(ok(keeper.post(path(id) + "/refunds", amount(500))).text("/to"))
                .isEqualTo("waived");
        at(0);
        String unit = handOut(id);
        ok(keeper.post(path(id) + "/refunds", amount(700)));
        takeBack(id, unit);

        awaitFee(id, 800);
        assertThat(awaitNotice(id, "refunded", "refunded/amount", "700")
                        .at("/data/to")
                        .asString())
                .isEqualTo("waived");
    }

    @Test
    void refundsADepositThatWasKeptWrongly() {
        UUID id = used("tok_good_");
        String damage = keeper.post(path(id) + "/damages", Map.of("description", "Scratched"))
                .text("/damageId");
        ok(keeper.post(path(id) + "/deposit", Map.of("keep", yuan(3000), "damageId", damage)));

        ok(keeper.post(
                path(id) + "/refunds",
                Map.of("reason", "charged_by_mistake", "items", List.of(Map.of("itemId", "deposit")))));

        awaitNotice(id, "refunded", "refunded/amount", "3000");
        awaitFee(id, 2000);
    }

    @Test
    void owesCashUntilTheKeeperPaysItAndLetsAnOperatorChargeTheCity() {
        UUID id = facility.bookPaidInCash(ann, hours(0), hours(2), drills(1));
        at(0);
        takeBack(id, handOut(id));
        Map<String, Object> byCity = Map.of("reason", "goodwill", "amount", yuan(300), "bearer", "city");
        assertThat(keeper.post(path(id) + "/refunds", byCity).code()).isEqualTo("bearer_not_possible");

        ok(keeper.post(path(id) + "/refunds", amount(500)));
        ok(api.as(Tokens.operator()).post(path(id) + "/refunds", byCity));

        awaitLedger(
                id,
                "facility booking_fee 2000",
                "facility collected_cash -2000",
                "facility refund -500",
                "yike refund -300",
                "facility refund_due 800");
        awaitNotice(id, "refunded", "to", "cash");
        String account = "/v1/facility-accounts/facility:" + facility.id;
        keeper.get(account + "/cash-refunds")
                .json()
                .path("items")
                .forEach(due -> ok(keeper.post(
                        account + "/cash-refunds/" + due.path("refundId").asString() + "/payment")));
        awaitLedger(
                id,
                "facility booking_fee 2000",
                "facility collected_cash -1200",
                "facility refund -500",
                "yike refund -300");
        assertThat(keeper.get(account).text("/payable/amount")).isEqualTo("300");
    }

    @Test
    void postsNothingForARefundThatTheProviderRefuses() {
        UUID id = used("tok_unrefunded_");

        ok(keeper.post(path(id) + "/refunds", ALL));

        eventually(() -> assertThat(keeper.get(path(id) + "/corrections").text("/refunds/0/status"))
                .isEqualTo("failed"));
        awaitFee(id, 2000);
        assertThat(keeper.post(path(id) + "/refund-previews", ALL).text("/refundable/amount"))
                .isEqualTo("2000");
    }

    @Test
    void leavesOldBookingsToOperators() {
        UUID id = used("tok_good_");
        reachable(ann, "+8613800000001");
        assertThat(keeper.get(path(id) + "/contact").text("/phone")).isEqualTo("+8613800000001");
        assertThat(api.as(Tokens.service())
                        .get("/v1/residents/" + ann + "/record")
                        .body())
                .contains(path(id) + "/contact");
        at(31 * 24);

        assertThat(keeper.get(path(id) + "/contact").code()).isEqualTo("booking_ended");
        assertThat(keeper.post(path(id) + "/refunds", ALL).code()).isEqualTo("refund_too_late");
        ok(api.as(Tokens.operator()).post(path(id) + "/refunds", ALL));
    }

    @Test
    void chargesNothingForTimeThatStaffCutOff() {
        UUID id = paid(ann, 0, 4, room(NOTHING));
        at(0);
        handOut(id);

        assertThat(ok(keeper.put(path(id) + "/time", time(0, 3))).text("/charges/fee/amount"))
                .isEqualTo("3000");
        assertThat(asAnn.put(path(id) + "/time", time(0, 4)).code()).isEqualTo("price_differs");
        at(1);
        assertThat(keeper.get(path(id) + "/cancellation-terms").text("/kept/amount"))
                .isEqualTo("1000");
        ok(keeper.post(path(id) + "/cancel"));

        awaitFee(id, 1000);
        awaitNotice(id, "changed", "reason", "changed_by_keeper");
        awaitCorrection(id, "cut_short");
    }

    @Test
    void refundsNoTimeTwiceWhenARevivedBookingIsShortenedAgain() {
        UUID id = paid(ann, 0, 4, room(NOTHING));
        at(1);
        awaitFee(id, 4000);
        handOut(id);

        ok(keeper.put(path(id) + "/time", time(0, 3)));
        ok(keeper.put(path(id) + "/time", time(0, 2)));
        assertThat(keeper.get(path(id) + "/cancellation-terms").text("/kept/amount"))
                .isEqualTo("1000");
        ok(keeper.post(path(id) + "/cancel"));

        awaitLedger(id, "facility booking_fee 4000", "facility refund -3000", "payment-provider captured -1000");
    }

    @Test
    void refundsMissingUnitsOfARevivedBookingAtWhatIsLeftOfTheirPrice() {
        UUID tables = drills(2);
        UUID id = paid(ann, 0, 2, tables, 2, "tok_good_");
        at(1);
        awaitFee(id, 4000);
        ok(keeper.post(path(id) + "/refunds", amount(2000)));

        ok(keeper.post(path(id) + "/hand-out", Map.of("units", unitsOf(tables).subList(0, 1), "onlyNamed", true)));

        awaitLedger(id, "facility booking_fee 4000", "facility refund -3000", "payment-provider captured -1000");
    }

    @Test
    void postsAnOperatorsAdjustment() {
        UUID id = used("tok_good_");
        ApiClient operator = api.as(Tokens.operator());
        Function<String, Map<String, Object>> to =
                party -> Map.of("from", "city", "to", party, "amount", yuan(400), "reason", "Cleaning");

        assertThat(operator.post(path(id) + "/adjustments", to.apply("facility:" + bob))
                        .code())
                .isEqualTo("party_not_involved");
        String unknown = path(UUID.randomUUID()) + "/adjustments";
        assertThat(operator.get(unknown).status()).isEqualTo(404);
        assertThat(operator.post(unknown, to.apply("facility:" + facility.id)).status())
                .isEqualTo(404);
        ApiResponse posted = ok(operator.post(path(id) + "/adjustments", to.apply("facility:" + facility.id)));

        JsonNode event = events.await("account.booking_adjusted.v1", posted.text("/adjustmentId"));
        assertThat(event.at("/data/party").asString()).isEqualTo("facility:" + facility.id);
        assertThat(event.at("/data/amount").asLong()).isEqualTo(400);

        awaitLedger(
                id,
                "facility booking_fee 2000",
                "payment-provider captured -2000",
                "facility adjustment 400",
                "yike adjustment -400");
    }
}

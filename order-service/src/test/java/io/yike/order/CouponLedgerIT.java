package io.yike.order;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.security.Caller;
import io.yike.kit.testing.Tokens;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/// Who pays for an order with a coupon, at a commission of 5 %. The lines of rice and milk cost 33.34 and 16.66.
class CouponLedgerIT extends CouponJourney {

    private static final Map<String, Object> DAMAGED = Map.of("reason", "item_damaged");

    /// The outcome of an order, after refunds.
    ///
    /// @param sponsor what the voucher's payer pays
    private record Outcome(long buyerPays, long goods, long commission, long sponsor, String coupon) {}

    private String campaign = "";
    private String couponId = "";
    private UUID offerId = UUID.randomUUID();

    @BeforeEach
    void openTheGrocer() {
        theGrocerIsOpen();
    }

    @Test
    @Tag("short")
    void paysTheStoreItsFullPriceForAVoucher() {
        UUID orderId = delivered(placed(vouchers()), RICE, MILKS);

        assertThat(outcome(orderId)).isEqualTo(new Outcome(5400, 6000, 300, 1000, "used"));
        assertThat(shares(orderId))
                .isEqualTo(Map.of(
                        "provider", -5400L, SHOP, 5700L, "city", 300L, platformParty, -1000L, courierParty, 400L));
        JsonNode asStore = api.as(store).get("/v1/orders/" + orderId).json();
        assertThat(fen(asStore, "discount")).isEqualTo(1000);
        assertThat(asStore.at("/coupon/voucher").asBoolean()).isTrue();
        assertThat(asPlatform()
                        .get("/v1/accounts/" + platformParty + "/statement" + thisWeek())
                        .body())
                .contains("\"coupon\":-1000");
    }

    @Test
    void namesAVoucherAndItsCostAfterRefundsInTheStoresStatementAndTheJournal() {
        UUID orderId = delivered(placed(vouchers()), RICE, MILKS);
        String statement = "/v1/accounts/" + SHOP + "/statement" + thisWeek() + "&orderId=" + orderId;

        assertThat(api.as(store).get(statement).text("/lines/0/voucherAmount/amount"))
                .isEqualTo("1000");
        refundedAsPreviewed(api.as(store), orderId, ticking("1", 1));

        JsonNode line = api.as(store).get(statement).json().at("/lines/0");
        assertThat(line.path("voucherTitle").asString()).isEqualTo("Spring Festival");
        assertThat(fen(line, "voucherAmount")).isEqualTo(334).isEqualTo(fen(report(campaign), "paid"));
        String day = line.path("day").asString();
        assertThat(api.as(Tokens.operator())
                        .get("/v1/services/order-service/journal?limit=2000&from=" + day + "&to=" + day)
                        .json()
                        .findValuesAsString("voucherTitle"))
                .contains("Spring Festival");
    }

    @Test
    void letsAStoreBearItsOwnCoupon() {
        UUID orderId = delivered(placed(storesCoupons()), RICE, MILKS);

        assertThat(outcome(orderId)).isEqualTo(new Outcome(5400, 5000, 250, 0, "used"));
        assertThat(fen(report(campaign), "paid")).isEqualTo(1000);

        refundedAsPreviewed(api.as(store), orderId, ticking("1", 1));

        assertThat(outcome(orderId)).isEqualTo(new Outcome(2066, 1666, 83, 0, "used"));
        assertThat(fen(report(campaign), "paid")).isEqualTo(333);
    }

    @Test
    void dropsTheShareOfAMissingMilk() {
        UUID orderId = delivered(placed(vouchers()), RICE, line(2, "milk", 1, "reduced", 1000));

        assertThat(outcome(orderId)).isEqualTo(new Outcome(4567, 5000, 250, 833, "used"));
    }

    @Test
    void keepsTheShareOfTheMilkIfTheRiceIsMissing() {
        UUID orderId = delivered(placed(vouchers()), line(1, "rice", 0, "dropped", 4000), MILKS);

        assertThat(outcome(orderId)).isEqualTo(new Outcome(2066, 2000, 100, 334, "used"));
    }

    @Test
    void appliesEachLinesRateToALowerPriceAndToASubstitute() {
        UUID orderId = delivered(
                placed(vouchers()),
                line(1, "rice", 1, "as_ordered", 3000),
                line(2, "milk", 1, "reduced", 1200),
                line(2, "soya", 1, "substituted", 500));

        assertThat(outcome(orderId)).isEqualTo(new Outcome(2500 + 1249 + 400, 4500, 225, 751, "used"));
    }

    @Test
    void chargesAWeighedLineForItsWeight() {
        Map<String, Object> pork = with(lineOfOne("pork"), "weightGrams", 1000);
        theGrocerQuotes(Map.of(), Map.of("lines", List.of(with(pork, "storeUnitPrice", yuan(5000)))));
        campaign = campaign(vouchers());
        UUID orderId = idOf(api.as(lin).post("/v1/orders", orderWith(lin, couponOf(lin, campaign), List.of(pork))));

        delivered(orderId, with(line(1, "pork", 1, "as_ordered", 4500), "weightGrams", 900));

        assertThat(outcome(orderId)).isEqualTo(new Outcome(4000, 4500, 0, 900, "used"));
    }

    @Test
    void reversesTheVoucherInProportionToARefundedAmount() {
        UUID orderId = delivered(placed(vouchers()), RICE, MILKS);

        refundedAsPreviewed(api.as(store), orderId, with(DAMAGED, "amount", yuan(2500)));

        assertThat(outcome(orderId)).isEqualTo(new Outcome(2900, 3000, 150, 500, "used"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void reversesTheVoucherOfRefundedItemsAndReturnsItWithTheLast(boolean isPaidByCity) {
        UUID orderId = delivered(placed(with(vouchers(), "payer", isPaidByCity ? "city" : platformParty)), RICE, MILKS);

        refundedAsPreviewed(api.as(store), orderId, ticking("2", 1));
        assertThat(outcome(orderId)).isEqualTo(new Outcome(4567, 5000, 250, 833, "used"));

        refundedAsPreviewed(asOperator(), orderId, with(ticking("1", 1), "bearer", "carrier"));
        assertThat(outcome(orderId)).isEqualTo(new Outcome(1233, 1000, 50, 167, "used"));
        assertThat(shares(orderId)).containsEntry(courierParty, 400L - 3800);

        refundedAsPreviewed(api.as(store), orderId, ticking("2", 1));
        assertThat(outcome(orderId)).isEqualTo(new Outcome(400, 0, 0, 0, "available"));
    }

    @Test
    void sharesAShortageThatIsReportedAfterTheHandOver() {
        UUID orderId = delivered(placed(vouchers()), RICE, MILKS);

        sendStoreEvent(
                "store.offer_accepted.v1",
                orderId,
                with(
                        offerAccepted(orderId, offerId, List.of(RICE, line(2, "milk", 1, "reduced", 1000))),
                        "changedAt",
                        secondsFromNow(1)));
        settled(orderId, "payment.refunded");

        assertThat(outcome(orderId)).isEqualTo(new Outcome(4567, 5000, 250, 833, "used"));
    }

    @Test
    void returnsTheCouponOfADeclinedOrUnpaidOrder() {
        UUID declined = placed(vouchers());
        published.await("order.authorised.v1", declined);
        sendStoreEvent(
                "store.routing_failed.v1",
                declined,
                Map.of("orderId", declined, "reason", "stores_declined", "candidates", List.of()));
        assertThat(outcome(settled(declined, "order.unfulfilled"))).isEqualTo(new Outcome(0, 0, 0, 0, "available"));

        Map<String, Object> refusedCard = Map.of("method", "provider", "token", "tok_refused");
        UUID unpaid = idOf(api.as(lin).post("/v1/orders", with(orderWith(lin, couponId), "payment", refusedCard)));
        assertThat(outcome(settled(unpaid, "order.cancelled"))).isEqualTo(new Outcome(0, 0, 0, 0, "available"));
    }

    @Test
    void chargesTheFeeOnTheDiscountedGoodsAndReturnsTheCouponIfCancelledDuringPacking() {
        UUID orderId = acceptedAs(placed(vouchers()), List.of(RICE, MILKS));

        expect(200, cancelling(lin, orderId));

        assertThat(outcome(settled(orderId, "order.cancelled"))).isEqualTo(new Outcome(1000, 1000, 0, 0, "available"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void keepsTheCouponOfARefusedBagUntilAllIsRestocked(boolean restocksAll) {
        UUID orderId = broughtBack(packedAs(placed(vouchers()), List.of(RICE, MILKS)), "resident");
        assertThat(outcome(orderId)).isEqualTo(new Outcome(5400, 6000, 300, 1000, "used"));

        List<Integer> lines = restocksAll ? List.of(1, 2) : List.of(1);
        expect(200, api.as(store).post("/v1/orders/" + orderId + "/resale", Map.of("lines", lines)));

        assertThat(outcome(settled(orderId, "payment.refunded")))
                .isEqualTo(
                        restocksAll
                                ? new Outcome(400, 0, 0, 0, "available")
                                : new Outcome(2066, 2000, 100, 334, "used"));
    }

    @ParameterizedTest
    @CsvSource({"1, '1,2', 0", "1, '2', 3800", ", '1,2', 0", ", '1', 1900"})
    void aStoreReturnsTheCompensationForGoodsThatItRestocks(
            @Nullable String refundedItem, String restocked, long kept) {
        UUID orderId = broughtBack(packedAs(placed(vouchers()), List.of(RICE, MILKS)), "resident");
        Map<String, Object> refund = Map.of("reason", "goodwill", "bearer", "city");
        refundedAsPreviewed(
                asOperator(),
                orderId,
                refundedItem == null ? refund : with(refund, "items", List.of(Map.of("itemId", refundedItem))));
        assertThat(posted(orderId, SHOP, "compensation")).isEqualTo(refundedItem == null ? 5700 : 3800);

        expect(200, api.as(store).post("/v1/orders/" + orderId + "/resale", "{\"lines\": [" + restocked + "]}"));

        assertThat(posted(orderId, SHOP, "compensation")).isEqualTo(kept);
        assertThat(posted(orderId, "city", "compensation")).isEqualTo(-kept);
    }

    @Test
    void returnsTheCouponWhenTheDebtOfARefusedBagIsForgiven() {
        campaign = campaign(vouchers());
        Map<String, Object> order = with(orderWith(lin, couponOf(lin, campaign)), "payment", CASH);
        UUID orderId = packedAs(idOf(api.as(lin).post("/v1/orders", order)), List.of(RICE, MILKS));
        assertThat(outcome(broughtBack(orderId, "resident"))).isEqualTo(new Outcome(0, 6000, 0, 1000, "used"));

        refundedAsPreviewed(asOperator(), orderId, Map.of("reason", "goodwill"));

        assertThat(outcome(orderId)).isEqualTo(new Outcome(0, 0, 0, 0, "available"));
    }

    @Test
    void makesTheCarrierAndNotTheSponsorPayForALostBag() {
        UUID orderId = broughtBack(packedAs(placed(vouchers()), List.of(RICE, MILKS)), "bag_lost", "carrier");

        assertThat(outcome(orderId)).isEqualTo(new Outcome(0, 0, 0, 0, "available"));
        assertThat(shares(orderId)).containsEntry(SHOP, 5700L).containsEntry(fleetParty, -5700L);
    }

    @Test
    void keepsTheCouponThroughAChangeToPickup() {
        UUID orderId = packedAs(placed(vouchers()), List.of(RICE, MILKS));
        String path = "/v1/orders/" + orderId;

        expect(200, api.as(lin).post(path + "/change-to-pickup"));
        String code = api.as(lin).get(path + "/pickup-code").text("/code");
        expect(200, api.as(store).post(path + "/collect", Map.of("code", code)));

        assertThat(outcome(settled(orderId, "order.completed"))).isEqualTo(new Outcome(5000, 6000, 300, 1000, "used"));
    }

    @Test
    void leavesACouponWithItsNewOrderWhateverHappensToTheOldOne() {
        UUID old = acceptedAs(placed(vouchers()), List.of(RICE, MILKS));
        expect(200, cancelling(lin, old));
        settled(old, "order.cancelled");
        UUID next = delivered(idOf(api.as(lin).post("/v1/orders", orderWith(lin, couponId))), RICE, MILKS);

        handedOver(old, null, 400, 0);
        refunded(old, 1000, "goodwill", "nobody");
        Map<String, Object> adjustment =
                Map.of("from", "city", "to", SHOP, "amount", yuan(5000), "reason", "Delivered");
        expect(201, asOperator().post("/v1/orders/" + old + "/adjustments", adjustment));

        assertThat(shares(old)).doesNotContainKey(platformParty);
        assertThat(outcome(next)).isEqualTo(new Outcome(5400, 6000, 0, 1000, "used"));
        assertThat(api.as(lin).get("/v1/coupons").text("/items/0/orderId")).isEqualTo(next.toString());
    }

    @ParameterizedTest
    @CsvSource({"store, 5000, 3334, 1666", "city, 6000, 4000, 2000"})
    void taxesAVoucherAsPaidToTheStoreAndItsOwnCouponAsALowerPrice(String payer, long sold, long rice, long milk) {
        UUID orderId = delivered(
                placed(with(vouchers(), "payer", payer)), with(RICE, "taxRate", "9"), with(MILKS, "taxRate", "13"));

        JsonNode line = api.as(store)
                .get("/v1/accounts/" + SHOP + "/statement" + thisWeek() + "&orderId=" + orderId)
                .json()
                .at("/lines/0");

        assertThat(line.at("/amounts/goods").asLong()).as(line.toString()).isEqualTo(sold);
        assertThat(line.path("taxes").valueStream().map(tax -> tax.path("gross").asLong()))
                .contains(rice, milk);
        assertThat(money(orderId).path("taxes").valueStream().map(tax -> fen(tax, "gross")))
                .containsExactly(3334L, 1666L);
    }

    @Test
    void reportsAndExportsEachStoresUsesWithoutTheResident() {
        UUID refunded = delivered(placed(with(vouchers(), "minimum", yuan(5715))), RICE, MILKS);
        refundedAsPreviewed(api.as(store), refunded, ticking("2", 2));
        Caller wu = residentWith(UUID.randomUUID());
        String wusCoupon = couponOf(wu, campaign);
        expect(200, cancelling(wu, idOf(api.as(wu).post("/v1/orders", orderWith(wu, wusCoupon)))));
        soldWith(codeOf(wu, wusCoupon));
        theGrocerQuotes(Map.of("rice", 4001, "milk", 1000), Map.of());
        Caller li = residentWith(UUID.randomUUID());
        idOf(api.as(li).post("/v1/orders", orderWith(li, couponOf(li, campaign))));
        couponOf(residentWith(UUID.randomUUID()), campaign);

        JsonNode report = expect(200, asPlatform().get(campaign + "/report")).json();
        String export = expect(200, asPlatform().get(campaign + "/uses-export")).body();

        assertThat(report.toString())
                .contains("\"taken\":4,\"available\":1,\"used\":3,\"expired\":0")
                .contains("\"uses\":3,\"open\":1,\"atCounter\":1,\"nearMinimum\":2");
        assertThat(fen(report, "budget")).isEqualTo(100_000);
        assertThat(fen(report, "goods")).isEqualTo(10_000);
        assertThat(fen(report, "paid"))
                .isEqualTo(1666)
                .isEqualTo(
                        -fen(asPlatform().get("/v1/accounts/" + platformParty).json(), "balance"));
        assertThat(export).doesNotContain(linId.toString()).contains(",'=Corner shop,true,,");
        assertThat(export.lines().skip(1).map(row -> row.replaceFirst(".*,CNY,", "")))
                .containsExactly("60.00,40.00,6.66", "60.00,0.00,0.00", "60.00,60.00,10.00", "60.01,0.00,0.00");
    }

    /// Places Lin's order with a coupon of a new campaign.
    private UUID placed(Map<String, Object> terms) {
        campaign = campaign(terms);
        couponId = couponOf(lin, campaign);
        return atFivePercent(() -> idOf(api.as(lin).post("/v1/orders", orderWith(lin, couponId))));
    }

    private UUID acceptedAs(UUID orderId, List<Map<String, Object>> bag) {
        published.await("order.authorised.v1", orderId);
        offerId = offer(orderId, STORE, 1);
        sendStoreEvent("store.offer_accepted.v1", orderId, offerAccepted(orderId, offerId, bag));
        published.await("order.accepted.v1", orderId);
        return orderId;
    }

    private UUID packedAs(UUID orderId, List<Map<String, Object>> bag) {
        reportPacked(acceptedAs(orderId, bag));
        published.await("order.ready.v1", orderId);
        return orderId;
    }

    @SafeVarargs
    private UUID delivered(UUID orderId, Map<String, Object>... bag) {
        List<Map<String, Object>> lines = new ArrayList<>();
        for (Map<String, Object> line : bag) {
            lines.add(line);
        }
        return handedOver(packedAs(orderId, lines), null, 400, 0);
    }

    private static Map<String, Object> ticking(String itemId, int quantity) {
        return with(DAMAGED, "items", List.of(Map.of("itemId", itemId, "quantity", quantity)));
    }

    /// Reads the outcome from the ledger. It asserts that the city pays no difference, and that the campaign's report
    /// has the same amounts.
    private Outcome outcome(UUID orderId) {
        var outcome = new Outcome(
                fen(money(orderId), "kept"),
                posted(orderId, SHOP, "goods", "refund"),
                -posted(orderId, SHOP, "commission", "commission_refund"),
                -posted(orderId, "%", "coupon", "coupon_refund"),
                couponState(lin));
        JsonNode report = report(campaign);
        assertThat(posted(orderId, "city", "margin", "refund")).isZero();
        assertThat(fen(report, "goods")).isEqualTo(outcome.coupon().equals("used") ? outcome.goods() : 0);
        if (api.anonymous().get(campaign).json().path("voucher").asBoolean()) {
            assertThat(fen(report, "paid")).isEqualTo(outcome.sponsor());
        }
        return outcome;
    }

    private long posted(UUID orderId, String party, String... codes) {
        return jdbc.sql("""
                        select coalesce(sum(e.amount), 0)::bigint
                        from ledger_entry e join ledger_journal j on j.id = e.journal_id
                        where j.reference = :id and e.party like :party and e.code in (:codes)
                        """)
                .param("id", orderId.toString())
                .param("party", party)
                .param("codes", List.of(codes))
                .query(Long.class)
                .single();
    }
}

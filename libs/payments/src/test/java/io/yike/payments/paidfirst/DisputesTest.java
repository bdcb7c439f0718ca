package io.yike.payments.paidfirst;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.payments.Money;
import io.yike.payments.checkout.Bill;
import io.yike.payments.checkout.DisputeStatus;
import io.yike.payments.checkout.DisputeStatus.Stage;
import io.yike.payments.checkout.RefundStatus;
import io.yike.payments.ledger.Entry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class DisputesTest extends CheckoutFixture {

    @Test
    void postsADisputeOnceAndReversesItWhenItIsWon() {
        StoredCheckout checkout = paid();

        report(checkout, Stage.NEEDS_RESPONSE, TOTAL);
        report(checkout, Stage.NEEDS_RESPONSE, TOTAL);

        assertThat(ledger.entries(checkout.id().toString()).values())
                .containsExactly(List.of(
                        new Entry("payment-provider", "chargeback", TOTAL),
                        new Entry("yike", "chargeback", TOTAL.negated())));
        assertThat(openIssues()).containsExactly("dispute needs_response 8000");

        report(checkout, Stage.WON, yuan(0));

        assertThat(balance(checkout.id(), "yike")).isZero();
        assertThat(openIssues()).isEmpty();
    }

    @Test
    void reportsAnAcknowledgedDisputeAgainWhenItIsLostWithoutANotice() {
        StoredCheckout checkout = paid();
        report(checkout, Stage.NEEDS_RESPONSE, TOTAL);
        issues.acknowledge(checkout.id());
        report(checkout, Stage.UNDER_REVIEW, TOTAL);
        assertThat(openIssues()).isEmpty();

        provider.disputeStatus = disputed(Stage.LOST, TOTAL);
        after(Duration.ofHours(6));
        provider.calls.clear();
        after(Duration.ofHours(6));

        assertThat(openIssues()).containsExactly("dispute lost 8000");
        assertThat(balance(checkout.id(), "yike")).isEqualTo(-8000);
        assertThat(provider.calls).isEmpty();
    }

    @Test
    void findsADisputeOnTheBillAndShowsItUntilItIsAcknowledged() {
        StoredCheckout checkout = paid();
        provider.disputeStatus = disputed(Stage.NEEDS_RESPONSE, TOTAL);
        bill(
                TODAY,
                new Bill.Line(Bill.Kind.PAYMENT, checkout.reference(), TOTAL, yuan(48)),
                new Bill.Line(Bill.Kind.DISPUTE, "tx-" + checkout.reference(), TOTAL, yuan(1500)),
                new Bill.Line(Bill.Kind.DISPUTE, "tx-of-another-service", FEE, yuan(1500)));

        after(Duration.ofDays(1));

        UUID billId = bills.of(TODAY).getFirst().id();
        assertThat(bills.sums(billId, "CNY").disputed()).isEqualTo(8000);
        assertThat(balance(billId, "yike")).isEqualTo(-1548);
        assertThat(balance(checkout.id(), "yike")).isEqualTo(-8000);
        assertThat(bills.differences(billId)).extracting(Bills.Difference::kind).containsExactly("dispute");
        issues.acknowledge(checkout.id());
        assertThat(differences(TODAY)).isEmpty();
    }

    @Test
    void showsButDoesNotPostTheDisputeOfAShopThatWasPaidDirectly() {
        payee = new Payee("Corner Shop", Map.of("wechatpay", "1900000109"), Set.of());
        StoredCheckout checkout = paid();

        report(checkout, Stage.LOST, TOTAL);

        assertThat(issues.list(null, 1).getFirst().payeeName()).isEqualTo("Corner Shop");
        assertThat(ledger.entries(checkout.id().toString())).isEmpty();
    }

    @Test
    void showsADisputeThatCannotBeQueriedAndQueriesAgainAfterANoticeDuringAStep() {
        StoredCheckout checkout = paid();
        notice("tx-" + checkout.reference());
        run();
        assertThat(openIssues()).containsExactly("dispute reported 8000");

        provider.disputeStatus = disputed(Stage.LOST, TOTAL);
        provider.duringCall = () -> report(checkout, Stage.WON, yuan(0));
        after(Duration.ofMinutes(10));

        assertThat(openIssues()).isEmpty();
        assertThat(balance(checkout.id(), "yike")).isZero();
    }

    @Test
    void finishesAStuckRefundOnceWhenThePayerWinsTheWholePayment() {
        StoredCheckout checkout = disputedWithARefund(new RefundStatus.Failed("charge_disputed", false));
        assertThat(onlyRefund().state()).isEqualTo(StoredRefund.State.STUCK);

        report(checkout, Stage.LOST, TOTAL);
        report(checkout, Stage.LOST, TOTAL);
        notice(onlyRefund().reference());
        bill(TODAY, new Bill.Line(Bill.Kind.PAYMENT, checkout.reference(), TOTAL, yuan(0)));
        after(Duration.ofDays(1));

        assertThat(refunds.totals(List.of(deposit))).containsEntry(deposit, new RefundTotals(5000, 0));
        assertThat(balance(checkout.id(), "yike")).as("only the fee is lost").isEqualTo(-3000);
        assertThat(provider.refunds).hasSize(2);
        assertThat(differences(TODAY)).isEmpty();
    }

    @Test
    void stillOwesARefundIfThePayerWinsOnlyAPart() {
        StoredCheckout checkout = disputedWithARefund(new RefundStatus.Failed("charge_disputed", false));

        report(checkout, Stage.LOST, FEE);

        assertThat(onlyRefund().state()).isEqualTo(StoredRefund.State.STUCK);
        assertThat(provider.refunds).hasSize(1);
    }

    @Test
    void reducesNoChargebackByARefundThatMayHaveBeenPaid() {
        StoredCheckout checkout = disputedWithARefund(RefundStatus.Failed.unverified("account_invalid"));

        report(checkout, Stage.LOST, TOTAL);

        assertThat(onlyRefund().state()).isEqualTo(StoredRefund.State.STUCK);
        assertThat(balance(checkout.id(), "yike")).isEqualTo(-8000);
    }

    /// Returns a checkout whose deposit goes back while the payer disputes it.
    private StoredCheckout disputedWithARefund(RefundStatus result) {
        StoredCheckout checkout = paid();
        report(checkout, Stage.NEEDS_RESPONSE, TOTAL);
        provider.refundStatus = result;
        settle(deposit, yuan(0));
        run();
        return checkout;
    }

    private void report(StoredCheckout checkout, Stage stage, Money withdrawn) {
        provider.disputeStatus = disputed(stage, withdrawn);
        notice("tx-" + checkout.reference());
        run();
    }

    private static DisputeStatus disputed(Stage stage, Money withdrawn) {
        return new DisputeStatus.Disputed(stage, "fraudulent", TOTAL, withdrawn, null);
    }
}

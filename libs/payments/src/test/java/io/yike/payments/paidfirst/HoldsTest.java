package io.yike.payments.paidfirst;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.payments.checkout.Bill;
import io.yike.payments.checkout.CaptureStatus;
import io.yike.payments.checkout.Refund;
import io.yike.payments.checkout.RefundStatus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A card that holds a fee of 30.00 and a deposit of 50.00.
class HoldsTest extends CheckoutFixture {

    @BeforeEach
    void holdPayments() {
        provider.holdsPayments = true;
    }

    @Test
    void capturesOnceWhatIsKeptAndAgreesWithTheBill() {
        StoredCheckout checkout = paid();
        settle(fee, FEE);
        after(Duration.ofHours(3));
        assertThat(provider.captures).isEmpty();

        settle(deposit, yuan(0));
        run();
        bill(TODAY, new Bill.Line(Bill.Kind.PAYMENT, checkout.reference(), FEE, yuan(70)));
        after(Duration.ofDays(1));

        assertThat(provider.captures).containsExactly(FEE);
        assertThat(provider.refunds).isEmpty();
        assertThat(refunds.totals(List.of(deposit))).containsEntry(deposit, new RefundTotals(5000, 0));
        assertThat(differences(TODAY)).isEmpty();
    }

    @Test
    void releasesAPaymentThatIsNotNeededAndExpectsItOnNoBill() {
        StoredCheckout first = open();
        paid();

        pay(first, TOTAL);
        run();
        bill(TODAY);
        after(Duration.ofDays(1));

        assertThat(provider.captures).containsExactly(yuan(0));
        assertThat(onlyRefund().state()).isEqualTo(StoredRefund.State.DONE);
        assertThat(differences(TODAY)).isEmpty();
    }

    @Test
    void capturesEverythingBeforeTheHoldExpiresAndRefundsLater() {
        paid();
        after(Duration.ofDays(4).minusSeconds(1));
        assertThat(provider.captures).isEmpty();
        after(Duration.ofSeconds(1));

        settle(deposit, yuan(0));
        run();

        assertThat(provider.captures).containsExactly(TOTAL);
        assertThat(provider.refunds).extracting(Refund::amount).containsExactly(DEPOSIT);
    }

    @Test
    void repeatsTheSameCaptureAndSendsARefundThatCameLater() {
        paid();
        settle(fee, yuan(0));
        run();
        provider.captureStatus = new CaptureStatus.Unknown("timeout");
        after(Duration.ofMinutes(30));
        settle(deposit, yuan(1000));
        after(Duration.ofHours(1));
        assertThat(provider.refunds).isEmpty();
        assertThat(openIssues()).containsExactly("capture overdue 5000");

        provider.captureStatus = null;
        after(CheckoutSteps.LEASE);

        assertThat(provider.captures).hasSize(3).containsOnly(DEPOSIT);
        assertThat(provider.refunds).extracting(Refund::amount).containsExactly(yuan(4000));
        assertThat(openIssues()).isEmpty();
    }

    @Test
    void refundsAsUsualIfTheWholePaymentWasCharged() {
        provider.captureStatus = new CaptureStatus.Captured(TOTAL);

        keepTheFee();

        assertThat(provider.refunds).extracting(Refund::amount).containsExactly(DEPOSIT);
        assertThat(openIssues()).isEmpty();
    }

    @Test
    void postsTheLossOfAnExpiredHoldOnce() {
        provider.captureStatus = new CaptureStatus.Captured(yuan(0));
        StoredCheckout checkout = paid();
        provider.duringCall = () -> after(CheckoutSteps.LEASE);
        settle(fee, FEE);
        settle(deposit, yuan(0));

        run();

        assertThat(provider.captures).hasSize(2);
        assertThat(balance(checkout.id(), "yike")).isEqualTo(-3000);
        assertThat(provider.refunds).isEmpty();
        assertThat(openIssues()).containsExactly("capture failed 3000");
        assertThat(issues.acknowledge(issues.list(null, 1).getFirst().id())).isTrue();
        assertThat(openIssues()).isEmpty();
    }

    @Test
    void owesNoRefundOfAPaymentWhoseHoldHasExpired() {
        provider.captureStatus = new CaptureStatus.Captured(yuan(0));
        provider.refundStatus = new RefundStatus.Later("invalid_request_error");
        StoredCheckout checkout = paid();
        after(Duration.ofDays(4));
        assertThat(balance(checkout.id(), "yike")).isEqualTo(-8000);

        settle(deposit, yuan(0));
        run();

        assertThat(onlyRefund().state()).isEqualTo(StoredRefund.State.DONE);
        assertThat(balance(checkout.id(), "yike")).isEqualTo(-3000);
    }

    @Test
    void leavesTheRefundToAnOperatorWhenTheHoldOfADisconnectedAccountHasEnded() {
        provider.captureStatus = new CaptureStatus.Unknown("HTTP 403 account_invalid", true);
        provider.refundStatus = RefundStatus.Failed.unverified("account_invalid");
        keepTheFee();
        after(Duration.ofDays(6));
        assertThat(onlyRefund().state()).isEqualTo(StoredRefund.State.DUE);

        after(Duration.ofDays(1));
        provider.captures.clear();
        after(Duration.ofDays(1));

        assertThat(onlyRefund().state()).isEqualTo(StoredRefund.State.STUCK);
        assertThat(openIssues()).containsExactly("capture failed 3000");
        assertThat(provider.captures).isEmpty();
    }

    @Test
    void sendsNoRefundIfAnotherAmountWasCapturedByHand() {
        provider.captureStatus = new CaptureStatus.Captured(yuan(6000));

        keepTheFee();

        assertThat(onlyRefund().failure()).isEqualTo("captured_by_hand");
        assertThat(provider.refunds).isEmpty();
    }

    @Test
    void deductsNothingFromAHoldThatIsReleased() {
        payee = new Payee(
                "Corner Shop",
                Map.of("wechatpay", "1900000109"),
                Set.of(),
                new Payee.Share("store:1", 700, Set.of("wechatpay")));
        paid();
        transaction.executeWithoutResult(_ -> deductions.settle(limit, 0, now));
        after(Duration.ofMinutes(5));

        settle(fee, yuan(0));
        settle(deposit, yuan(0));
        after(Duration.ofMinutes(5));

        assertThat(provider.captures).containsExactly(yuan(0));
        assertThat(provider.deductions.requested).isEmpty();
    }

    private void keepTheFee() {
        paid();
        settle(fee, FEE);
        settle(deposit, yuan(0));
        run();
    }
}

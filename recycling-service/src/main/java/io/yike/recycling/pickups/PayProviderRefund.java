package io.yike.recycling.pickups;

import io.yike.payments.Money;
import io.yike.payments.MovementResult;
import io.yike.payments.PaymentState;
import io.yike.payments.paidfirst.PaidFirst;
import io.yike.payments.provider.OfferedProvider;
import io.yike.payments.steps.Payments;
import io.yike.payments.steps.RetryBackoff;
import io.yike.recycling.credit.CreditLedger;
import io.yike.recycling.credit.Credits;
import io.yike.recycling.payments.ProviderPayment;
import io.yike.recycling.pickups.domain.Pickup;
import java.time.Clock;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/// Asks the payment provider to pay a refund, outside any transaction, and stores the result. If the provider refuses,
/// the resident gets credit instead.
@Component
public class PayProviderRefund {

    private static final Logger log = LoggerFactory.getLogger(PayProviderRefund.class);

    private final PickupRefunds refunds;
    private final Pickups pickups;
    private final Payments<ProviderPayment> payments;
    private final OfferedProvider provider;
    private final PaidFirst paidFirst;
    private final Credits credits;
    private final CreditLedger creditLedger;
    private final TransactionTemplate transactions;
    private final Clock clock;

    PayProviderRefund(
            PickupRefunds refunds,
            Pickups pickups,
            Payments<ProviderPayment> payments,
            OfferedProvider provider,
            PaidFirst paidFirst,
            Credits credits,
            CreditLedger creditLedger,
            TransactionTemplate transactions,
            Clock clock) {
        this.refunds = refunds;
        this.pickups = pickups;
        this.payments = payments;
        this.provider = provider;
        this.paidFirst = paidFirst;
        this.credits = credits;
        this.creditLedger = creditLedger;
        this.transactions = transactions;
        this.clock = clock;
    }

    public void pay(PickupRefunds.Due refund) {
        ProviderPayment payment = payments.list(List.of(refund.pickupId()))
                .getOrDefault(refund.pickupId(), List.of())
                .getFirst();
        if (payment.state() instanceof PaymentState.CaptureRefused) {
            end(refund, PickupRefunds.State.NEVER_CHARGED);
            return;
        }
        MovementResult result = payment.state() instanceof PaymentState.Captured(String authorisationId, Money _)
                ? (payment.isCheckout() ? paidFirst : provider.get())
                        .refund(
                                payment.id().toString(),
                                refund.id().toString(),
                                authorisationId,
                                refund.amount(),
                                refund.refundedBefore())
                : new MovementResult.Unknown("the capture is still in progress");
        switch (result) {
            case MovementResult.Done _ -> end(refund, PickupRefunds.State.DONE);
            case MovementResult.Refused(String reason) -> {
                log.error(
                        "The provider refused refund {} of {}: {}. The resident gets credit instead",
                        refund.id(),
                        refund.pickupId(),
                        reason);
                end(refund, PickupRefunds.State.CREDITED);
            }
            case MovementResult.Unknown(String cause) -> {
                refunds.retryAt(refund.id(), clock.instant().plus(RetryBackoff.after(refund.attempts())));
                log.info(
                        "Refund {} has no definite outcome yet, attempt {}: {}", refund.id(), refund.attempts(), cause);
            }
        }
    }

    private void end(PickupRefunds.Due refund, PickupRefunds.State state) {
        transactions.executeWithoutResult(_ -> {
            Pickup pickup = pickups.findLocked(refund.pickupId()).orElseThrow();
            if (!refunds.end(refund.id(), state)) {
                return;
            }
            if (state == PickupRefunds.State.DONE) {
                creditLedger.refundByProvider(pickup.id(), refund.id(), refund.amount(), refund.bearer());
            } else if (state == PickupRefunds.State.CREDITED) {
                credits.lock(pickup.residentId());
                creditLedger.creditRefusedRefund(
                        pickup.id(), refund.id(), pickup.residentId(), refund.amount(), refund.bearer());
            }
        });
    }
}

package io.yike.payments.paidfirst;

import io.yike.payments.Money;
import io.yike.payments.checkout.CaptureStatus;
import io.yike.payments.checkout.Checkout;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.transaction.support.TransactionTemplate;

/// Captures what is kept of a held payment outside any transaction, and then finishes the refunds that this replaces.
final class TakeCaptureStep {

    private static final Logger log = LoggerFactory.getLogger(TakeCaptureStep.class);
    private static final Duration HOLD_LASTS = Duration.ofDays(7);

    private final PaidSubjects<?> subjects;
    private final Checkouts checkouts;
    private final Holds holds;
    private final CheckoutRefunds refunds;
    private final Deductions deductions;
    private final CheckoutJournals journals;
    private final CheckoutOffer offer;
    private final TransactionTemplate transaction;
    private final Clock clock;

    TakeCaptureStep(
            PaidSubjects<?> subjects,
            Checkouts checkouts,
            Holds holds,
            CheckoutRefunds refunds,
            Deductions deductions,
            CheckoutJournals journals,
            CheckoutOffer offer,
            TransactionTemplate transaction,
            Clock clock) {
        this.subjects = subjects;
        this.checkouts = checkouts;
        this.holds = holds;
        this.refunds = refunds;
        this.deductions = deductions;
        this.journals = journals;
        this.offer = offer;
        this.transaction = transaction;
        this.clock = clock;
    }

    List<UUID> lease(Instant now, int limit) {
        return holds.lease(offer.providerNames(), now, CheckoutSteps.LEASE, limit);
    }

    void take(UUID checkoutId) {
        StoredCheckout stored = checkouts.get(checkoutId);
        Checkout checkout = offer.describe(stored, subjects.kind())
                .withDeduction(deductions.findEstimate(stored).orElse(null));
        Holds.Request request = holds.request(checkoutId, clock.instant());
        Money requested = new Money(request.requested(), checkout.amount().currency());
        switch (offer.provider(stored.way().provider()).capture(checkout, requested)) {
            case CaptureStatus.Captured(Money captured) ->
                transaction.executeWithoutResult(_ -> record(stored, checkout.amount(), request, captured));
            case CaptureStatus.Unknown(String cause, boolean isDisconnected) -> {
                Instant now = clock.instant();
                if (isDisconnected && !now.isBefore(request.at().plus(HOLD_LASTS))) {
                    // The payer may have been charged, so the refunds go ahead, and become stuck for an operator.
                    log.error("Checkout {} cannot be queried, and its hold has ended: {}", stored.reference(), cause);
                    transaction.executeWithoutResult(_ -> holds.captured(checkoutId, checkout.amount(), true, now));
                } else {
                    log.warn("Capturing checkout {} failed, and is retried: {}", stored.reference(), cause);
                }
            }
        }
    }

    private void record(StoredCheckout checkout, Money paid, Holds.Request request, Money captured) {
        subjects.lockWithPayments(checkout.subjectId());
        Instant now = clock.instant();
        long shortfall = request.requested() - captured.amount();
        boolean isWhole = captured.equals(paid);
        if (!holds.captured(checkout.id(), captured, shortfall != 0 && !isWhole, now) || isWhole) {
            return;
        }
        if (shortfall != 0) {
            log.error("Checkout {} was captured with {}, not {}", checkout.reference(), captured, request.requested());
        }
        // If somebody has captured more in the provider's console, the refunds as stored would pay back too much.
        var progress = shortfall < 0
                ? new CheckoutRefunds.Progress(StoredRefund.State.STUCK, "captured_by_hand", false, null)
                : new CheckoutRefunds.Progress(StoredRefund.State.DONE, null, false, null);
        for (UUID refundId : request.replaced()) {
            UUID paymentId = refunds.lock(refundId).paymentId();
            refunds.save(refundId, progress, now);
            if (paymentId != null && progress.state().isFinished()) {
                subjects.refundFinished(paymentId, now);
            }
        }
        if (shortfall > 0 && checkout.payeeName() == null) {
            journals.chargedBack(checkout.id(), new Money(shortfall, captured.currency()), now);
        }
        if (captured.isZero()) {
            deductions.remove(checkout.id());
        }
    }
}

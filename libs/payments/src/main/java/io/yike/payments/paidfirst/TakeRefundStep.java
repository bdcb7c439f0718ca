package io.yike.payments.paidfirst;

import io.yike.payments.checkout.Refund;
import io.yike.payments.checkout.RefundStatus;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.transaction.support.TransactionTemplate;

/// Sends or queries a refund outside any transaction, and then stores the result.
final class TakeRefundStep {

    private static final Logger log = LoggerFactory.getLogger(TakeRefundStep.class);

    private static final Duration FIRST_PAUSE = Duration.ofMinutes(1);
    private static final Duration LONGEST_PAUSE = Duration.ofHours(1);

    /// How long a declined refund is retried. It exceeds the 24 hours for which Stripe repeats its first response.
    static final Duration RETRY_DECLINED_FOR = Duration.ofHours(25);

    private final PaidSubjects<?> subjects;
    private final Checkouts checkouts;
    private final CheckoutRefunds refunds;
    private final CheckoutJournals journals;
    private final CheckoutOffer offer;
    private final TransactionTemplate transaction;
    private final Clock clock;

    TakeRefundStep(
            PaidSubjects<?> subjects,
            Checkouts checkouts,
            CheckoutRefunds refunds,
            CheckoutJournals journals,
            CheckoutOffer offer,
            TransactionTemplate transaction,
            Clock clock) {
        this.subjects = subjects;
        this.checkouts = checkouts;
        this.refunds = refunds;
        this.journals = journals;
        this.offer = offer;
        this.transaction = transaction;
        this.clock = clock;
    }

    void take(StoredRefund leased) {
        StoredCheckout checkout = checkouts.get(leased.checkoutId());
        RefundStatus result = offer.provider(checkout.way().provider())
                .refund(new Refund(leased.reference(), offer.describe(checkout, subjects.kind()), leased.amount()));
        switch (result) {
            case RefundStatus.Failed failed
            when failed.isUnverified() ->
                log.error(
                        "Refund {} cannot be queried, and may have been paid: {}", leased.reference(), failed.reason());
            case RefundStatus.Failed failed -> log.error("Refund {} is stuck: {}", leased.reference(), failed.reason());
            case RefundStatus.Later(String reason) ->
                log.warn("Refund {} was declined: {}", leased.reference(), reason);
            case RefundStatus.Unknown(String cause) ->
                log.info("The state of refund {} is unknown: {}", leased.reference(), cause);
            case RefundStatus.Accepted _, RefundStatus.Done _ -> {}
        }
        transaction.executeWithoutResult(_ -> record(checkout, leased, result));
    }

    private void record(StoredCheckout checkout, StoredRefund leased, RefundStatus result) {
        subjects.lockWithPayments(checkout.subjectId());
        StoredRefund refund = refunds.lock(leased.id());
        if (refund.state() == StoredRefund.State.REPAID
                || !Objects.equals(refund.leasedUntil(), leased.leasedUntil())) {
            // The lease expired, and an operator or a newer step has taken over.
            return;
        }
        Instant now = clock.instant();
        boolean isFinished;
        if (isRefused(refund, result) && refunds.isChargedBack(checkout.id(), refund.id())) {
            log.warn("Refund {} is not needed, because the payer has the whole payment back", refund.reference());
            refunds.coveredByChargeback(refund.id(), now);
            // The chargeback was posted as the operator's cost, but this part was owed to the payer anyway.
            if (checkout.payeeName() == null) {
                journals.chargedBack(checkout.id(), refund.amount().negated(), now);
            }
            isFinished = true;
        } else {
            CheckoutRefunds.Progress progress = progress(refund, result, now);
            if (refund.prompts() != leased.prompts() && progress.state() != StoredRefund.State.DUE) {
                progress = new CheckoutRefunds.Progress(
                        progress.state(), progress.failure(), progress.needsNewReference(), now);
            }
            refunds.save(refund.id(), progress, now);
            isFinished = progress.state().isFinished();
        }
        UUID paymentId = refund.paymentId();
        if (paymentId != null && isFinished) {
            subjects.refundFinished(paymentId, now);
        }
    }

    /// Whether the result proves that the provider has not paid the refund.
    private static boolean isRefused(StoredRefund refund, RefundStatus result) {
        return (result instanceof RefundStatus.Failed failed && !failed.isUnverified())
                || (result instanceof RefundStatus.Later later
                        && !later.isUnverified()
                        && refund.state() != StoredRefund.State.DONE);
    }

    private static CheckoutRefunds.Progress progress(StoredRefund refund, RefundStatus result, Instant now) {
        if (refund.state() == StoredRefund.State.DONE && isInconclusive(result)) {
            return retry(refund, null, now);
        }
        return switch (result) {
            case RefundStatus.Done _ -> new CheckoutRefunds.Progress(StoredRefund.State.DONE, null, false, null);
            case RefundStatus.Failed(String reason, boolean needsNewReference) ->
                new CheckoutRefunds.Progress(StoredRefund.State.STUCK, reason, needsNewReference, null);
            case RefundStatus.Accepted _ ->
                new CheckoutRefunds.Progress(StoredRefund.State.ACCEPTED, null, false, nextQuery(refund, now));
            case RefundStatus.Later(String reason) ->
                now.isBefore(refund.dueSince().plus(RETRY_DECLINED_FOR))
                        ? retry(refund, reason, now)
                        : new CheckoutRefunds.Progress(
                                StoredRefund.State.STUCK, reason, refund.needsNewReference(), null);
            case RefundStatus.Unknown _ -> retry(refund, refund.failure(), now);
        };
    }

    /// Whether the result cannot disprove an earlier success. For example, Alipay's query lags behind its response
    /// to the refund.
    private static boolean isInconclusive(RefundStatus result) {
        return result instanceof RefundStatus.Accepted
                || result instanceof RefundStatus.Later
                || (result instanceof RefundStatus.Failed failed && failed.isUnverified());
    }

    private static CheckoutRefunds.Progress retry(StoredRefund refund, @Nullable String failure, Instant now) {
        Instant next = switch (refund.state()) {
            case DUE -> now.plus(FIRST_PAUSE);
            case ACCEPTED -> nextQuery(refund, now);
            case STUCK, DONE, REPAID -> now.plus(LONGEST_PAUSE);
        };
        return new CheckoutRefunds.Progress(refund.state(), failure, refund.needsNewReference(), next);
    }

    private static Instant nextQuery(StoredRefund refund, Instant now) {
        Duration pause = FIRST_PAUSE.multipliedBy(1L << Math.min(refund.queries(), 10));
        return now.plus(pause.compareTo(LONGEST_PAUSE) > 0 ? LONGEST_PAUSE : pause);
    }
}

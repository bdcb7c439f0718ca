package io.yike.payments.steps;

import io.yike.payments.HeldPayment;
import io.yike.payments.Money;
import io.yike.payments.PaymentProvider;
import io.yike.payments.PaymentState;
import java.time.Clock;
import java.time.Instant;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.transaction.support.TransactionTemplate;

/// Calls the provider for a payment's next step outside any transaction, then stores the result in one. The
/// provider's steps are idempotent per payment, so a step whose response was lost is retried.
public final class TakePaymentStep<P extends HeldPayment<P>> {

    private static final Logger log = LoggerFactory.getLogger(TakePaymentStep.class);

    private final Payments<P> payments;
    private final Function<? super P, PaymentProvider> providers;
    private final PaymentOutcomes<P> outcomes;
    private final TransactionTemplate transaction;
    private final Clock clock;

    /// @param providers selects the provider of a payment
    public TakePaymentStep(
            Payments<P> payments,
            Function<? super P, PaymentProvider> providers,
            PaymentOutcomes<P> outcomes,
            TransactionTemplate transaction,
            Clock clock) {
        this.payments = payments;
        this.providers = providers;
        this.outcomes = outcomes;
        this.transaction = transaction;
        this.clock = clock;
    }

    /// Runs the step that is due.
    ///
    /// @param leased a payment returned by [Payments#lease]
    public void take(P leased) {
        UnaryOperator<PaymentState> response = leased.findStep()
                .orElseThrow()
                .take(providers.apply(leased), leased.id().toString(), clock);
        transaction.executeWithoutResult(_ -> record(leased, response));
    }

    private void record(P leased, UnaryOperator<PaymentState> response) {
        Instant now = clock.instant();
        outcomes.lock(leased.subjectId());
        P before = payments.lock(leased.id());
        P after = before.transition(response);
        if (after.equals(before)) {
            payments.retryLater(before.id(), now.plus(RetryBackoff.after(leased.attempts())));
            log.info("Payment {} has no definite outcome yet, attempt {}", leased.id(), leased.attempts());
        } else {
            payments.save(after, now);
            reportOutcome(before.state(), after, now);
        }
    }

    private void reportOutcome(PaymentState before, P payment, Instant now) {
        if (before instanceof PaymentState.Refunding refund) {
            reportRefund(refund, payment, now);
            return;
        }
        switch (payment.state()) {
            case PaymentState.Authorised _ -> outcomes.authorised(payment, now);
            case PaymentState.Refused _ -> outcomes.refused(payment, now);
            case PaymentState.Captured _ -> outcomes.captured(payment, now);
            case PaymentState.CaptureRefused refused -> {
                log.error("The provider refused the capture for {}: {}", payment.subjectId(), refused.reason());
                outcomes.captureRefused(payment, now);
            }
            case PaymentState.Released _ -> outcomes.released(payment, now);
            case PaymentState.Pending _,
                    PaymentState.Capturing _,
                    PaymentState.Refunding _,
                    PaymentState.Refunded _,
                    PaymentState.Doubtful _,
                    PaymentState.Releasing _,
                    PaymentState.NeverHeld _ -> {
                // Another step is due, or no money was ever held, so there is no outcome to report.
            }
        }
    }

    private void reportRefund(PaymentState.Refunding refund, P payment, Instant now) {
        if (payment.state() instanceof PaymentState.Refunded(var _, var _, Money refunded)
                && refunded.isGreaterThan(refund.refunded())) {
            outcomes.refunded(payment, refund.refundId(), now);
        } else {
            log.error("The provider refused refund {} of {}", refund.refundId(), payment.subjectId());
            outcomes.refundRefused(payment, refund.refundId(), now);
        }
    }
}

package io.yike.payments.paidfirst;

import io.yike.payments.Money;
import io.yike.payments.checkout.DisputeStatus;
import io.yike.payments.paidfirst.Disputes.StoredDispute;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.transaction.support.TransactionTemplate;

/// Queries the disputes of a checkout outside any transaction, and then stores and posts what has changed.
final class TakeDisputeStep {

    private static final Logger log = LoggerFactory.getLogger(TakeDisputeStep.class);
    private static final Duration RETRY = Duration.ofMinutes(10);

    /// An open dispute is polled, because losing it moves no money and so appears on no bill.
    private static final Duration POLL = Duration.ofHours(6);

    private final SubjectKind kind;
    private final Checkouts checkouts;
    private final Disputes disputes;
    private final CheckoutRefunds refunds;
    private final CheckoutJournals journals;
    private final CheckoutOffer offer;
    private final TransactionTemplate transaction;
    private final Clock clock;

    TakeDisputeStep(
            SubjectKind kind,
            Checkouts checkouts,
            Disputes disputes,
            CheckoutRefunds refunds,
            CheckoutJournals journals,
            CheckoutOffer offer,
            TransactionTemplate transaction,
            Clock clock) {
        this.kind = kind;
        this.checkouts = checkouts;
        this.disputes = disputes;
        this.refunds = refunds;
        this.journals = journals;
        this.offer = offer;
        this.transaction = transaction;
        this.clock = clock;
    }

    List<StoredDispute> lease(Instant now, int limit) {
        return disputes.lease(offer.providerNames(), now, CheckoutSteps.LEASE, limit);
    }

    void take(StoredDispute leased) {
        StoredCheckout checkout = checkouts.get(leased.checkoutId());
        DisputeStatus status = offer.provider(checkout.way().provider()).findDisputes(offer.describe(checkout, kind));
        transaction.executeWithoutResult(_ -> {
            StoredDispute stored = disputes.lock(checkout.id());
            // If the lease has expired, a newer step may have stored a newer state.
            if (Objects.equals(stored.leasedUntil(), leased.leasedUntil())) {
                Instant now = clock.instant();
                Instant next = record(checkout, stored, status, now);
                disputes.release(checkout.id(), stored.prompts() == leased.prompts() ? next : now);
            }
        });
    }

    /// Stores the state, and returns when to query it again; null for never.
    private @Nullable Instant record(StoredCheckout checkout, StoredDispute stored, DisputeStatus status, Instant now) {
        return switch (status) {
            case DisputeStatus.Unknown(String cause) -> {
                log.warn("The dispute of checkout {} cannot be queried: {}", checkout.reference(), cause);
                yield now.plus(RETRY);
            }
            case DisputeStatus.Disputed dispute -> {
                disputes.save(checkout.id(), dispute);
                // A payee that was paid directly loses its own money, so the ledger does not change.
                if (checkout.payeeName() == null) {
                    Money withdrawn = dispute.withdrawn();
                    journals.chargedBack(
                            checkout.id(), withdrawn.minus(new Money(stored.withdrawn(), withdrawn.currency())), now);
                }
                if (refunds.isChargedBack(checkout.id(), null)) {
                    refunds.promptUnfinished(checkout.id(), now);
                }
                yield dispute.stage().isOpen() ? now.plus(POLL) : null;
            }
        };
    }
}

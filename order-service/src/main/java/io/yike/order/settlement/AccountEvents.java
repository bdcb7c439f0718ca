package io.yike.order.settlement;

import io.yike.contracts.event.AccountOrderAdjusted;
import io.yike.kit.event.Outbox;
import io.yike.kit.event.OutgoingEvent;
import io.yike.payments.Money;
import io.yike.payments.ledger.Entry;
import io.yike.payments.ledger.Journal;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Publishes a refund, a compensation or an adjustment to each party whose share of the order it changes.
@Component
public class AccountEvents {

    private final Outbox outbox;

    AccountEvents(Outbox outbox) {
        this.outbox = outbox;
    }

    /// Publishes a new journal, in the transaction that posts it.
    ///
    /// @param actor the role that decided it; null for the current one
    public void publish(
            Journal journal, AccountOrderAdjusted.Kind kind, @Nullable UUID refundId, @Nullable String actor) {
        Map<String, Money> changes = new TreeMap<>();
        for (Entry entry : journal.entries()) {
            if (Parties.isParty(entry.party()) && Codes.EARNED.contains(entry.code())) {
                changes.merge(entry.party(), entry.amount(), Money::plus);
            }
        }
        int sequence = 0;
        for (Map.Entry<String, Money> change : changes.entrySet()) {
            AccountOrderAdjusted data = new AccountOrderAdjusted(
                            journal.id(),
                            change.getKey(),
                            UUID.fromString(journal.reference()),
                            kind,
                            change.getValue().amount(),
                            change.getValue().currency(),
                            journal.day().toString())
                    .refundId(refundId);
            outbox.append(
                    new OutgoingEvent(AccountOrderAdjusted.TYPE, journal.id().toString(), ++sequence, data, actor));
        }
    }
}

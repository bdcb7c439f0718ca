package io.yike.order.ordering;

import io.yike.contracts.event.RefundDue;
import io.yike.kit.event.Outbox;
import io.yike.kit.event.OutgoingEvent;
import io.yike.order.ordering.domain.Acceptance;
import io.yike.order.ordering.domain.Order;
import io.yike.order.settlement.CashRefund;
import io.yike.order.wire.EventValues;
import java.util.UUID;
import org.springframework.stereotype.Component;

/// Publishes that a resident can collect a refund at the store, in the transaction that makes it due.
@Component
class AnnounceCashRefund {

    private final Outbox outbox;

    AnnounceCashRefund(Outbox outbox) {
        this.outbox = outbox;
    }

    /// Publishes nothing if a platform took the money itself, because it also makes the refund.
    void announce(Order order, CashRefund refund) {
        UUID residentId = order.buyer().residentId();
        if (residentId == null || (!order.payBy().isAtTheDoor() && order.buyingStoreId() == null)) {
            return;
        }
        var event = new RefundDue(
                        refund.id(), order.id(), residentId, EventValues.money(refund.amount()), refund.dueAt())
                .storeSecondName(order.state()
                        .findAcceptance()
                        .map(Acceptance::storeSecondName)
                        .orElse(null))
                .storeName(order.state()
                        .findAcceptance()
                        .map(Acceptance::storeName)
                        .orElse(null));
        outbox.append(new OutgoingEvent(RefundDue.TYPE, refund.id().toString(), 1, event));
    }
}

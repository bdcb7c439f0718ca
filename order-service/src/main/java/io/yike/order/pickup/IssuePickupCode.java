package io.yike.order.pickup;

import io.yike.order.ordering.OrderListener;
import io.yike.order.ordering.domain.Order;
import io.yike.order.ordering.domain.OrderEvent;
import io.yike.order.quoting.domain.Fulfilment;
import io.yike.payments.ledger.StatementPage.Position;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Locale;
import java.util.UUID;
import org.springframework.stereotype.Component;

/// Gives a pickup order a random code that no other open order of its store has. The previous code stops working.
@Component
class IssuePickupCode implements OrderListener {

    private static final int CODE_COUNT = 1_000_000;

    private final PickupCodes codes;
    private final SecureRandom random = new SecureRandom();

    IssuePickupCode(PickupCodes codes) {
        this.codes = codes;
    }

    @Override
    public Position position() {
        return Position.PICKUP_CODE;
    }

    /// Issues the first code when a store accepts or the order becomes a pickup, and frees its digits when the order
    /// ends.
    @Override
    public void on(Order order, OrderEvent event) {
        if (order.fulfilment() != Fulfilment.PICKUP) {
            return;
        }
        if (event instanceof OrderEvent.Accepted || event instanceof OrderEvent.ChangedToPickup) {
            issue(order.id(), event.at());
        } else if (event instanceof OrderEvent.PassedOn) {
            codes.delete(order.id());
        } else if (event.endsOrder()) {
            codes.release(order.id());
        }
    }

    PickupCode issue(UUID orderId, Instant now) {
        PickupCode code;
        do {
            code = new PickupCode(String.format(Locale.ROOT, "%06d", random.nextInt(CODE_COUNT)), 0, now);
        } while (!codes.replace(orderId, code));
        return code;
    }
}

package io.yike.dispatch.delivering;

import io.yike.dispatch.delivering.domain.CancelReason;
import io.yike.dispatch.delivering.domain.Decision;
import io.yike.dispatch.delivering.domain.Delivery;
import io.yike.dispatch.delivering.domain.Fault;
import io.yike.kit.deadline.DeadlineHandler;
import io.yike.kit.deadline.Deadlines;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Stops the delivery of an order that is about to end. The lock on the delivery decides whether the stop
/// or the handover comes first.
///
/// If `order.accepted.v1` has not arrived yet, a deadline repeats the stop until the delivery exists.
@Component
public class StopDelivery implements DeadlineHandler {

    private static final String KIND = "delivery-stop";
    private static final String ACTOR = "order-service";
    private static final Duration RETRY = Duration.ofSeconds(1);

    private final Deliveries deliveries;
    private final ChangeDelivery changeDelivery;
    private final Deadlines deadlines;
    private final Codes codes;
    private final Clock clock;

    StopDelivery(Deliveries deliveries, ChangeDelivery changeDelivery, Deadlines deadlines, Codes codes, Clock clock) {
        this.deliveries = deliveries;
        this.changeDelivery = changeDelivery;
        this.deadlines = deadlines;
        this.codes = codes;
        this.clock = clock;
    }

    /// Cancels the order's delivery or recalls its bag.
    ///
    /// @param recallFault the party at fault if a bag in transit is recalled; null to let it continue
    /// @return the delivery afterwards; empty if it does not exist yet
    @Transactional
    public Optional<Delivery> stop(UUID orderId, CancelReason reason, @Nullable Fault recallFault) {
        Instant now = clock.instant();
        Delivery before = deliveries.findLockedByOrder(orderId).orElse(null);
        if (before == null) {
            // A later stop could hit the next store's delivery, so the caller repeats a pass-on itself.
            if (reason != CancelReason.PASSED_ON && !deliveries.isPickupOrder(orderId)) {
                deadlines.set(KIND, orderId.toString(), now.plus(RETRY));
            }
            return Optional.empty();
        }
        Decision decision = changeDelivery.change(
                before,
                ACTOR,
                now,
                delivery -> recallFault == null || reason == CancelReason.CHANGED_TO_PICKUP
                        ? delivery.cancel(reason, now)
                        : delivery.returnTrip().recall(recallFault, reason, codes.next(), now));
        return Optional.of(decision instanceof Decision.Changed changed ? changed.delivery() : before);
    }

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public void on(String id, Instant now) {
        stop(UUID.fromString(id), CancelReason.ORDER_CANCELLED, Fault.NOBODY);
    }
}

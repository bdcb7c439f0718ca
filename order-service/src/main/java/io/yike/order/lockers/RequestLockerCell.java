package io.yike.order.lockers;

import io.yike.kit.deadline.Deadlines;
import io.yike.kit.id.Ids;
import io.yike.order.OrderSettings;
import io.yike.order.lockers.LockerDrop.State;
import io.yike.order.ordering.OrderListener;
import io.yike.order.ordering.OrderOption;
import io.yike.order.ordering.domain.DeliveryStep;
import io.yike.order.ordering.domain.Order;
import io.yike.order.ordering.domain.OrderEvent;
import io.yike.order.ordering.domain.OrderState;
import io.yike.payments.ledger.StatementPage.Position;
import java.time.Instant;
import java.util.UUID;
import org.springframework.stereotype.Component;

/// Requests locker cells and releases those that are no longer needed. Runs in the caller's transaction,
/// which must hold the lock on the order.
@Component
public class RequestLockerCell implements OrderListener {

    private final LockerDrops drops;
    private final Deadlines deadlines;
    private final Ids ids;
    private final OrderSettings.Waits waits;

    RequestLockerCell(LockerDrops drops, Deadlines deadlines, Ids ids, OrderSettings settings) {
        this.drops = drops;
        this.deadlines = deadlines;
        this.ids = ids;
        this.waits = settings.waits();
    }

    /// Returns the option that stores the buyer's choice with a new order.
    public OrderOption option(LockerDrop.Choice choice) {
        return (order, _) -> drops.add(LockerDrop.wanted(order.id(), choice));
    }

    @Override
    public Position position() {
        return Position.LOCKER;
    }

    @Override
    public void on(Order order, OrderEvent event) {
        if (!order.placement().toLocker()) {
            return;
        }
        if (event instanceof OrderEvent.Accepted) {
            request(order, event.at());
        } else if (event.endsOrder() || event instanceof OrderEvent.ChangedToPickup) {
            deadlines.clear(LockerDeadlines.HOLD, order.id().toString());
            deadlines.clear(LockerDeadlines.CHOICE, order.id().toString());
            releaseIfEmpty(order, event.at());
        } else if (event instanceof OrderEvent.Delivering delivering
                && endsTripOfEndedOrder(order, delivering.step())) {
            releaseIfEmpty(order, event.at());
        }
    }

    /// Whether the courier has delivered the bag of a cancelled order, or returned that of any ended order.
    private static boolean endsTripOfEndedOrder(Order order, DeliveryStep step) {
        return step.detail() instanceof DeliveryStep.Detail.Delivered
                ? !(order.state() instanceof OrderState.Completed)
                : step.detail() instanceof DeliveryStep.Detail.Returned && order.state() instanceof OrderState.Ended;
    }

    /// Requests a cell once a store has accepted, because only then is the delivery time known.
    /// Age-restricted goods go to the door instead.
    private void request(Order order, Instant at) {
        drops.find(order.id())
                .filter(drop -> drop.state() instanceof State.Wanted)
                .ifPresent(drop -> {
                    if (order.isAgeRestricted()) {
                        drops.save(drop.atDoor("age_restricted"));
                    } else {
                        request(order, drop, drop.choice().facilityId(), at);
                    }
                });
    }

    void request(Order order, LockerDrop drop, UUID facilityId, Instant at) {
        UUID holdId = ids.next();
        drops.save(drop.requested(holdId));
        Instant promiseAt = order.state()
                .findAcceptance()
                .map(acceptance -> acceptance.promiseAt())
                .orElse(at);
        Instant from = promiseAt.isAfter(at) ? promiseAt : at;
        drops.publishHoldRequest(order, holdId, facilityId, drop.choice().size(), from.plus(waits.lockerDrop()), at);
        deadlines.set(LockerDeadlines.HOLD, order.id().toString(), at.plus(waits.locker()));
    }

    /// Releases the empty cell of an order that has ended or become a pickup. If the bag is still in transit, the cell
    /// is kept
    /// so that the courier can end the delivery there.
    private void releaseIfEmpty(Order order, Instant at) {
        drops.find(order.id()).ifPresent(drop -> {
            if (drop.state() instanceof State.Held && order.delivery().isInTransit()) {
                return;
            }
            drop.findOpenHold().ifPresent(holdId -> drops.publishRelease(order.id(), holdId, at));
            if (order.isChangedToPickup()) {
                drops.save(drop.atDoor(DeliveryStep.Detail.Cancelled.CHANGED_TO_PICKUP));
            } else if (drop.state() instanceof State.Requested || drop.state() instanceof State.Choosing) {
                drops.save(drop.atDoor("order_ended"));
            }
        });
    }
}

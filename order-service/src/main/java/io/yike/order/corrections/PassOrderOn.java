package io.yike.order.corrections;

import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.security.Caller;
import io.yike.kit.security.Role;
import io.yike.order.OrderSettings;
import io.yike.order.ordering.ChangeOrder;
import io.yike.order.ordering.DeliveryStops;
import io.yike.order.ordering.OrderAccess;
import io.yike.order.ordering.domain.CancelReason;
import io.yike.order.ordering.domain.Decision;
import io.yike.order.ordering.domain.DeliveryStop;
import io.yike.order.ordering.domain.Order;
import io.yike.order.ordering.domain.OrderRefusal;
import io.yike.order.ordering.domain.PassingOn;
import io.yike.order.ordering.domain.SoldOutLines;
import io.yike.order.quoting.domain.Fulfilment;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Lets a store give up an order that it has accepted, so that the next store is sought.
@Component
class PassOrderOn {

    private static final Duration RETRY_AFTER = Duration.ofSeconds(1);

    private final ChangeOrder changeOrder;
    private final DeliveryStops deliveries;
    private final OrderSettings settings;
    private final Clock clock;

    PassOrderOn(ChangeOrder changeOrder, DeliveryStops deliveries, OrderSettings settings, Clock clock) {
        this.changeOrder = changeOrder;
        this.deliveries = deliveries;
        this.settings = settings;
        this.clock = clock;
    }

    /// Returns empty if there is no such order.
    @Transactional
    Optional<Decision> passOn(UUID orderId, Caller caller, CancelReason reason, SoldOutLines soldOut) {
        return changeOrder.change(orderId, order -> soldOut.addTo(decide(order, caller, reason)));
    }

    private Decision decide(Order order, Caller caller, CancelReason reason) {
        if (!OrderAccess.isAtStoreOf(order, caller)) {
            if (PassingOn.wasPassedOnBy(order, store -> caller.is(Role.STORE, store))) {
                return new Decision.Ignored("passed on already");
            }
            throw new ProblemException(Problem.notFound());
        }
        Instant now = clock.instant();
        if (!PassingOn.isPossible(order, now)) {
            return new Decision.Forbidden(
                    order.state().status().isFinal() ? OrderRefusal.ORDER_FINAL : OrderRefusal.CANNOT_PASS_ON);
        }
        UUID deliveryId = null;
        if (order.fulfilment() == Fulfilment.DELIVERY) {
            if (!(deliveries.stopForNextStore(order.id()) instanceof DeliveryStop.Stopped stopped)) {
                return new Decision.Forbidden(OrderRefusal.CANNOT_PASS_ON);
            }
            deliveryId = stopped.deliveryId();
            if (deliveryId == null || order.delivery().isReplaced(deliveryId)) {
                // dispatch-service has not processed this store's acceptance yet.
                throw new ProblemException(Problem.unavailable(RETRY_AFTER));
            }
        }
        return PassingOn.apply(order, deliveryId, reason, settings.waits().routing(), now);
    }
}

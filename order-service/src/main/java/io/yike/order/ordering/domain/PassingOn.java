package io.yike.order.ordering.domain;

import io.yike.order.quoting.domain.Window;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Takes an order back from a store that accepted it automatically, so that the next store is asked.
public final class PassingOn {

    /// The time to find the next store after an interrupted request, whose own deadline is lost.
    private static final Duration AFTER_INTERRUPTION = Duration.ofMinutes(10);

    private PassingOn() {}

    /// Whether no person has accepted the order, its bag is not packed, and another store may serve it.
    public static boolean isPossible(Order order, Instant now) {
        Window window = order.window();
        return order.state() instanceof OrderState.Accepted(Acceptance acceptance)
                && Boolean.TRUE.equals(acceptance.automatic())
                && order.placement().takenAt() == null
                && order.agreement().onlyStoreId() == null
                && !acceptance.isAtUnattendedStore()
                && !order.isTest()
                && !order.isChangedToPickup()
                && !order.delivery().isInTransit()
                && (window == null || now.isBefore(window.end()));
    }

    /// Makes an accepted order wait for a store again. The time that the buyer agreed to stays.
    ///
    /// @param deliveryId the delivery that dispatch-service has cancelled; null for a pickup
    /// @param routing the time for finding the next store
    public static Decision.Changed apply(
            Order order, @Nullable UUID deliveryId, CancelReason reason, Duration routing, Instant at) {
        Acceptance acceptance = order.state().findAcceptance().orElseThrow();
        Window window = order.window();
        Instant routeUntil = window == null ? at.plus(routing) : window.end();
        Agreement amended = order.agreement()
                .with(order.agreement().quotedTerms().promising(acceptance.agreedPromiseAt()))
                .with(order.agreement().changes().passedOn(acceptance.storeId()));
        amended = PickupPlaces.of(order).map(amended::with).orElse(amended);
        return order.withTerms(order.fulfilment(), order.deliveryFee(), window, amended, order.payBy())
                .with(deliveryId == null ? order.delivery() : order.delivery().passedOn(deliveryId))
                .transition(
                        new OrderState.Authorised(routeUntil),
                        at,
                        new OrderEvent.PassedOn(
                                at,
                                Actor.store(acceptance.storeId()),
                                acceptance.storeId(),
                                reason,
                                routeUntil,
                                List.of()));
    }

    /// Passes on an order whose delivery was cancelled for that, by a request that then failed.
    static Decision.Changed resume(Order order, UUID deliveryId, Instant at) {
        return apply(order, deliveryId, CancelReason.OTHER, AFTER_INTERRUPTION, at);
    }

    public static boolean wasPassedOnBy(Order order, Predicate<UUID> isStore) {
        List<UUID> stores = order.agreement().changes().passedOnBy();
        return stores != null && stores.stream().anyMatch(isStore);
    }
}

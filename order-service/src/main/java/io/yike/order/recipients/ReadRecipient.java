package io.yike.order.recipients;

import io.yike.order.ordering.OrderContacts;
import io.yike.order.ordering.Orders;
import io.yike.order.ordering.domain.Contacts;
import io.yike.order.ordering.domain.Order;
import io.yike.order.takeback.ArrangeTakeBack;
import io.yike.travel.Coordinate;
import java.time.Clock;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Returns an order's recipient to another service while a delivery or a take-back is pending, and audit-logs the read.
@Component
class ReadRecipient {

    private final Orders orders;
    private final OrderContacts orderContacts;
    private final ArrangeTakeBack arrangeTakeBack;
    private final Clock clock;

    ReadRecipient(Orders orders, OrderContacts orderContacts, ArrangeTakeBack arrangeTakeBack, Clock clock) {
        this.orders = orders;
        this.orderContacts = orderContacts;
        this.arrangeTakeBack = arrangeTakeBack;
        this.clock = clock;
    }

    /// The details that a courier or crew needs.
    ///
    /// @param point the destination in WGS 84
    public record RecipientDetails(Contacts contacts, Coordinate point) {}

    /// Returns the details and audit-logs the read.
    ///
    /// @param reader the calling service
    /// @return empty if the order has no pending delivery or take-back
    @Transactional
    public Optional<RecipientDetails> read(UUID orderId, String reader) {
        return orders.find(orderId).filter(this::needsRecipient).flatMap(order -> {
            Coordinate point = order.placement().destination();
            if (point == null) {
                return Optional.empty();
            }
            orderContacts.logRead(Set.of(orderId), reader, clock.instant());
            return Optional.of(new RecipientDetails(orderContacts.of(orderId), point));
        });
    }

    private boolean needsRecipient(Order order) {
        return isBeingDelivered(order)
                || (order.placement().hasTakeBack() && arrangeTakeBack.isCrewExpected(order.id(), clock.instant()));
    }

    private static boolean isBeingDelivered(Order order) {
        return switch (order.state().status()) {
            case ACCEPTED, READY -> true;
            case PLACED, OFFERED, COMPLETED, CANCELLED, UNFULFILLED, RETURNED ->
                order.delivery().isInTransit();
        };
    }
}

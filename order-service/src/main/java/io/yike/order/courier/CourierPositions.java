package io.yike.order.courier;

import io.yike.contracts.common.model.GeoPointJson;
import io.yike.contracts.dispatch.client.PositionsApi;
import io.yike.contracts.dispatch.model.CourierPositionJson;
import io.yike.contracts.dispatch.model.DeliveryPositionJson;
import io.yike.kit.http.ServiceClients;
import io.yike.kit.wire.WireValues;
import io.yike.order.ordering.domain.Acceptance;
import io.yike.order.ordering.domain.Delivery;
import io.yike.order.ordering.domain.Order;
import io.yike.order.ordering.domain.OrderState;
import io.yike.travel.Coordinate;
import java.util.Optional;
import org.springframework.stereotype.Component;
import org.springframework.web.client.HttpClientErrorException;

/// Requests the position of an order's courier from dispatch-service.
@Component
public class CourierPositions {

    private final PositionsApi positions;

    CourierPositions(ServiceClients clients) {
        this.positions = clients.create(PositionsApi.class, "dispatch-service");
    }

    /// Returns the courier from the assignment until the hand-over, and otherwise empty.
    ///
    /// @throws io.yike.kit.problem.ServiceUnavailable if dispatch-service does not respond
    public Optional<DeliveryPositionJson> find(Order order) {
        return assignedDelivery(order)
                .flatMap(delivery -> order.isTest() ? simulatedLocation(order, delivery) : request(delivery));
    }

    private Optional<DeliveryPositionJson> request(Delivery.Begun delivery) {
        try {
            return Optional.ofNullable(
                    delivery.isInTransit()
                            ? positions.getDeliveryPosition(delivery.id()).getBody()
                            : positions.getDeliveryCarrier(delivery.id()).getBody());
        } catch (HttpClientErrorException.Conflict | HttpClientErrorException.NotFound notAssigned) {
            return Optional.empty();
        }
    }

    private static Optional<Delivery.Begun> assignedDelivery(Order order) {
        return order.delivery() instanceof Delivery.Begun begun
                        && begun.phase().hasACourier()
                        && begun.phase() != Delivery.Phase.RETURNING
                        && order.state() instanceof OrderState.UnderWay
                        && !order.isChangedToPickup()
                ? Optional.of(begun)
                : Optional.empty();
    }

    /// Simulates the courier's position for a test order, halfway between the store and the destination.
    private static Optional<DeliveryPositionJson> simulatedLocation(Order order, Delivery.Begun delivery) {
        Coordinate door = order.placement().destination();
        Acceptance acceptance = order.state().findAcceptance().orElse(null);
        if (door == null || acceptance == null) {
            return Optional.empty();
        }
        Coordinate store = acceptance.storePoint();
        var point =
                new GeoPointJson((store.latitude() + door.latitude()) / 2, (store.longitude() + door.longitude()) / 2);
        return Optional.of(new DeliveryPositionJson(delivery.id(), WireValues.time(acceptance.promiseAt()))
                .position(new CourierPositionJson(point, WireValues.time(order.updatedAt()), 0L))
                .courierName("Test courier"));
    }
}

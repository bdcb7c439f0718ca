package io.yike.order.courier;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.yike.kit.http.ServiceClients;
import io.yike.kit.wire.WireValues;
import io.yike.order.ordering.domain.Acceptance;
import io.yike.order.ordering.domain.Delivery;
import io.yike.order.ordering.domain.Order;
import io.yike.order.ordering.domain.OrderState;
import io.yike.travel.Coordinate;
import java.time.OffsetDateTime;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.client.HttpClientErrorException;
import org.springframework.web.service.annotation.GetExchange;

/// Requests the position of an order's courier from dispatch-service.
@Component
public class CourierPositions {

    private final Deliveries deliveries;

    CourierPositions(ServiceClients clients) {
        this.deliveries = clients.create(Deliveries.class, "dispatch-service");
    }

    interface Deliveries {

        @GetExchange("/v1/deliveries/{deliveryId}/position")
        @Nullable CourierLocation getDeliveryPosition(@PathVariable("deliveryId") UUID deliveryId);

        @GetExchange("/v1/deliveries/{deliveryId}/carrier")
        @Nullable CourierLocation getDeliveryCarrier(@PathVariable("deliveryId") UUID deliveryId);
    }

    /// The response of dispatch-service.
    ///
    /// @param position null while it is unknown or stale
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record CourierLocation(
            OffsetDateTime dropoffEta,
            @Nullable Position position,
            @Nullable String courierName,
            @Nullable String courierPhone,
            @Nullable OffsetDateTime unreachableFrom) {}

    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Position(Point point, OffsetDateTime at) {}

    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Point(double lat, double lng) {}

    /// Returns the courier from the assignment until the hand-over, and otherwise empty.
    ///
    /// @throws io.yike.kit.problem.ServiceUnavailable if dispatch-service does not respond
    public Optional<CourierLocation> find(Order order) {
        return assignedDelivery(order)
                .flatMap(delivery -> order.isTest() ? simulatedLocation(order) : request(delivery));
    }

    private Optional<CourierLocation> request(Delivery.Begun delivery) {
        try {
            return Optional.ofNullable(
                    delivery.isInTransit()
                            ? deliveries.getDeliveryPosition(delivery.id())
                            : deliveries.getDeliveryCarrier(delivery.id()));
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
    private static Optional<CourierLocation> simulatedLocation(Order order) {
        Coordinate door = order.destination();
        Acceptance acceptance = order.state().findAcceptance().orElse(null);
        if (door == null || acceptance == null) {
            return Optional.empty();
        }
        Coordinate store = acceptance.storePoint();
        var point = new Point((store.latitude() + door.latitude()) / 2, (store.longitude() + door.longitude()) / 2);
        return Optional.of(new CourierLocation(
                WireValues.time(acceptance.promiseAt()),
                new Position(point, WireValues.time(order.updatedAt())),
                "Test courier",
                null,
                null));
    }
}

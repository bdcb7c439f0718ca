package io.yike.dispatch.offering.adapter;

import io.yike.contracts.dispatch.api.OpenDeliveriesApi;
import io.yike.contracts.dispatch.model.DeliveryJson;
import io.yike.contracts.dispatch.model.OpenDeliveryJson;
import io.yike.contracts.dispatch.model.OpenDeliveryListJson;
import io.yike.dispatch.couriers.CourierAccess;
import io.yike.dispatch.couriers.Couriers;
import io.yike.dispatch.delivering.RideDistances;
import io.yike.dispatch.delivering.domain.Delivery;
import io.yike.dispatch.delivering.domain.DeliveryOrder;
import io.yike.dispatch.delivering.wire.DeliveryWire;
import io.yike.dispatch.earnings.CourierPay;
import io.yike.dispatch.offering.OpenDeliveries;
import io.yike.dispatch.wire.Access;
import io.yike.dispatch.wire.Wire;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.wire.WireValues;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

/// The HTTP API for the deliveries that an idle courier can take without an offer.
@RestController
class OpenDeliveriesController implements OpenDeliveriesApi {

    private final CourierAccess access;
    private final Couriers couriers;
    private final OpenDeliveries openDeliveries;
    private final CourierPay pay;
    private final RideDistances distances;
    private final CurrentCaller currentCaller;

    OpenDeliveriesController(
            CourierAccess access,
            Couriers couriers,
            OpenDeliveries openDeliveries,
            CourierPay pay,
            RideDistances distances,
            CurrentCaller currentCaller) {
        this.access = access;
        this.couriers = couriers;
        this.openDeliveries = openDeliveries;
        this.pay = pay;
        this.distances = distances;
        this.currentCaller = currentCaller;
    }

    @Override
    public ResponseEntity<OpenDeliveryListJson> listOpenDeliveries(UUID courierId) {
        UUID fleetId = fleetOf(access.requireAccessTo(courierId));
        var open = openDeliveries.list(courierId);
        return ResponseEntity.ok(
                new OpenDeliveryListJson(open.map(delivery -> toJson(delivery, fleetId))).truncated(open.truncated()));
    }

    @Override
    public ResponseEntity<DeliveryJson> takeOpenDelivery(UUID courierId, UUID deliveryId) {
        UUID fleetId = fleetOf(access.requireAccessTo(courierId));
        return openDeliveries
                .take(courierId, deliveryId, Access.actor(currentCaller.get(), courierId, fleetId))
                .map(delivery -> ResponseEntity.ok(DeliveryWire.of(delivery, true)))
                .orElseThrow(() -> new ProblemException(
                        Problem.conflict("delivery_state", "The delivery's state does not allow this action")));
    }

    private @Nullable UUID fleetOf(UUID courierId) {
        return couriers.findEmployment(courierId).orElseThrow().fleetId();
    }

    private OpenDeliveryJson toJson(Delivery delivery, @Nullable UUID fleetId) {
        DeliveryOrder order = delivery.order();
        return new OpenDeliveryJson(
                        delivery.id(),
                        order.storeId(),
                        Wire.point(order.pickup()),
                        Wire.point(order.dropoff()),
                        WireValues.time(delivery.bag().readyAt()),
                        WireValues.time(order.promiseAt()),
                        Wire.money(pay.offered(order, fleetId, pay.currentRule())))
                .rideMetres(distances.wholeMetres(order))
                .load(DeliveryWire.load(order.load()))
                .collect(DeliveryWire.amountDue(order));
    }
}

package io.yike.dispatch.delivering.adapter;

import io.yike.contracts.dispatch.api.DeliveryStopsApi;
import io.yike.contracts.dispatch.model.DeliveryStopJson;
import io.yike.contracts.dispatch.model.DeliveryStopJson.OutcomeEnum;
import io.yike.contracts.dispatch.model.DeliveryStopRequestJson;
import io.yike.contracts.dispatch.model.FaultJson;
import io.yike.dispatch.delivering.StopDelivery;
import io.yike.dispatch.delivering.domain.CancelReason;
import io.yike.dispatch.delivering.domain.Delivery;
import io.yike.dispatch.delivering.domain.DeliveryState;
import io.yike.dispatch.delivering.domain.Fault;
import io.yike.dispatch.delivering.wire.DeliveryWire;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.kit.wire.WireValues;
import java.util.UUID;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

/// Lets order-service stop a delivery before it ends the order.
@RestController
class DeliveryStopsController implements DeliveryStopsApi {

    private final StopDelivery stopDelivery;
    private final CurrentCaller currentCaller;

    DeliveryStopsController(StopDelivery stopDelivery, CurrentCaller currentCaller) {
        this.stopDelivery = stopDelivery;
        this.currentCaller = currentCaller;
    }

    @Override
    public ResponseEntity<DeliveryStopJson> stopDelivery(UUID orderId, DeliveryStopRequestJson request) {
        currentCaller.get().require(Role.SERVICE);
        CancelReason reason =
                WireValues.constant(CancelReason.class, request.getReason().getValue());
        FaultJson requestedFault = request.getRecallFault();
        Fault fault = requestedFault == null ? null : WireValues.constant(Fault.class, requestedFault.getValue());
        return ResponseEntity.ok(stopDelivery
                .stop(orderId, reason, fault)
                .map(DeliveryStopsController::view)
                .orElseGet(() -> new DeliveryStopJson(OutcomeEnum.STOPPED)));
    }

    private static DeliveryStopJson view(Delivery delivery) {
        DeliveryStopJson view = new DeliveryStopJson(outcome(delivery))
                .deliveryId(delivery.id())
                .handledBy(DeliveryWire.handler(delivery));
        delivery.state()
                .findAssignment()
                .ifPresent(assignment -> view.courierId(assignment.courierId()).fleetId(assignment.fleetId()));
        if (delivery.state() instanceof DeliveryState.Returning returning) {
            view.fault(
                    FaultJson.fromValue(WireValues.wireValue(returning.failure().fault())));
        }
        return view;
    }

    private static OutcomeEnum outcome(Delivery delivery) {
        return switch (delivery.state()) {
            case DeliveryState.Cancelled cancelled ->
                cancelled.reason() == CancelReason.NO_COURIER ? OutcomeEnum.ENDED : OutcomeEnum.STOPPED;
            case DeliveryState.Returning _ -> OutcomeEnum.RETURNING;
            case DeliveryState.Bringing _ ->
                delivery.atTheDoor().isCellOpened() ? OutcomeEnum.ENDED : OutcomeEnum.IN_TRANSIT;
            case DeliveryState.Delivered _, DeliveryState.Returned _ -> OutcomeEnum.ENDED;
            // Only a change to pickup leaves an assigned delivery as it is.
            case DeliveryState.Fetching _ -> OutcomeEnum.IN_TRANSIT;
            case DeliveryState.Pending _ -> throw new IllegalStateException("the delivery was not stopped");
        };
    }
}

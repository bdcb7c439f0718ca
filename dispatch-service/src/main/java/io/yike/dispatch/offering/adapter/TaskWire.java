package io.yike.dispatch.offering.adapter;

import io.yike.contracts.dispatch.model.NextTaskJson;
import io.yike.contracts.dispatch.model.TaskKindJson;
import io.yike.contracts.dispatch.model.WaitingPlaceJson;
import io.yike.dispatch.delivering.Deliveries.Origin;
import io.yike.dispatch.delivering.RideDistances;
import io.yike.dispatch.delivering.domain.Delivery;
import io.yike.dispatch.delivering.domain.DeliveryState;
import io.yike.dispatch.delivering.wire.DeliveryWire;
import io.yike.dispatch.offering.NextTask;
import io.yike.dispatch.wire.Wire;
import java.util.Optional;
import java.util.function.Supplier;

/// Converts a courier's next task to JSON.
final class TaskWire {

    private TaskWire() {}

    /// Converts the task, or returns the task kind `none`.
    ///
    /// @param task empty if the courier has nothing to do
    /// @param whereToWait called only in that case
    static NextTaskJson of(Optional<NextTask> task, Supplier<Optional<Origin>> whereToWait, RideDistances distances) {
        return task.map(next -> of(next, distances))
                .orElseGet(() -> new NextTaskJson(TaskKindJson.NONE)
                        .waitAt(whereToWait
                                .get()
                                .map(store -> new WaitingPlaceJson(store.storeId(), Wire.point(store.place())))
                                .orElse(null)));
    }

    private static NextTaskJson of(NextTask task, RideDistances distances) {
        return switch (task) {
            case NextTask.AnswerOffer(var offer, var delivery) ->
                new NextTaskJson(TaskKindJson.OFFER).offer(OfferWire.of(offer, delivery, distances));
            case NextTask.Step(var delivery) ->
                new NextTaskJson(kind(delivery)).delivery(DeliveryWire.of(delivery, true));
        };
    }

    private static TaskKindJson kind(Delivery delivery) {
        return switch (delivery.state()) {
            case DeliveryState.Assigned _ -> TaskKindJson.GO_TO_PICKUP;
            case DeliveryState.AtPickup _ -> TaskKindJson.PICK_UP;
            case DeliveryState.PickedUp _ -> TaskKindJson.GO_TO_DROPOFF;
            case DeliveryState.AtDropoff _ -> TaskKindJson.HAND_OVER;
            case DeliveryState.Returning _ -> TaskKindJson.BRING_BACK;
            case DeliveryState.Pending _, DeliveryState.Ended _ -> TaskKindJson.NONE;
        };
    }
}

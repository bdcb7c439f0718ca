package io.yike.dispatch.incidents;

import io.yike.dispatch.DispatchSettings;
import io.yike.dispatch.delivering.DeliveryListener;
import io.yike.dispatch.delivering.domain.Delivery;
import io.yike.dispatch.delivering.domain.DeliveryEvent;
import io.yike.kit.deadline.Deadlines;
import java.time.Instant;
import org.springframework.stereotype.Component;

/// Sets and clears the deadlines that detect a courier who stopped reporting and an overdue bag.
@Component
class WatchBags implements DeliveryListener {

    private final Deadlines deadlines;
    private final DispatchSettings settings;

    WatchBags(Deadlines deadlines, DispatchSettings settings) {
        this.deadlines = deadlines;
        this.settings = settings;
    }

    @Override
    public void onEvent(Delivery delivery, DeliveryEvent event, Instant now) {
        String id = delivery.id().toString();
        switch (event) {
            case DeliveryEvent.Assigned _ ->
                deadlines.set(CourierSilence.KIND, id, now.plus(settings.waits().silentBeforePickup()));
            case DeliveryEvent.PickedUp _ -> watchUntilPromise(delivery, now);
            case DeliveryEvent.Returning _ -> watch(id, now, now);
            case DeliveryEvent.IncidentResolved _ -> {
                if (delivery.state().hasBag()) {
                    watch(id, now, now);
                }
            }
            case DeliveryEvent.Corrected _ -> {
                if (delivery.state().hasBag()) {
                    watchUntilPromise(delivery, now);
                } else if (!delivery.state().isFinal()) {
                    deadlines.set(
                            CourierSilence.KIND, id, now.plus(settings.waits().silentBeforePickup()));
                    deadlines.clear(BagOverdue.KIND, id);
                }
            }
            case DeliveryEvent.Delivered _, DeliveryEvent.Returned _ -> {
                deadlines.clear(CourierSilence.KIND, id);
                deadlines.clear(BagOverdue.KIND, id);
            }
            case DeliveryEvent.Unassigned _, DeliveryEvent.Cancelled _, DeliveryEvent.NoCourier _ ->
                deadlines.clear(CourierSilence.KIND, id);
            case DeliveryEvent.Created _,
                    DeliveryEvent.AtPickup _,
                    DeliveryEvent.AtDropoff _,
                    DeliveryEvent.CourierWanted _,
                    DeliveryEvent.IncidentRaised _ -> {}
        }
    }

    private void watchUntilPromise(Delivery delivery, Instant now) {
        Instant due = delivery.order().promiseAt();
        watch(delivery.id().toString(), now, due.isAfter(now) ? due : now);
    }

    /// Sets the deadlines that detect a courier who stopped reporting and an overdue bag.
    ///
    /// @param due when the bag should arrive
    private void watch(String id, Instant now, Instant due) {
        deadlines.set(CourierSilence.KIND, id, now.plus(settings.waits().silentWithBag()));
        deadlines.set(BagOverdue.KIND, id, due.plus(settings.waits().overdue()));
    }
}

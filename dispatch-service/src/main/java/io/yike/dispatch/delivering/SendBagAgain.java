package io.yike.dispatch.delivering;

import io.yike.dispatch.delivering.domain.Decision;
import io.yike.dispatch.delivering.domain.Delivery;
import io.yike.dispatch.delivering.domain.SecondTrip;
import io.yike.kit.id.Ids;
import java.time.Instant;
import org.springframework.stereotype.Component;

/// Ends the delivery of a bag that is back in its store, and starts a second one. The order stays open.
@Component
public class SendBagAgain {

    private final Deliveries deliveries;
    private final ChangeDelivery changeDelivery;
    private final FollowUp followUp;
    private final StoreDeliveries storeDeliveries;
    private final DirectTrips trips;
    private final Codes codes;
    private final Ids ids;

    SendBagAgain(
            Deliveries deliveries,
            ChangeDelivery changeDelivery,
            FollowUp followUp,
            StoreDeliveries storeDeliveries,
            DirectTrips trips,
            Codes codes,
            Ids ids) {
        this.deliveries = deliveries;
        this.changeDelivery = changeDelivery;
        this.followUp = followUp;
        this.storeDeliveries = storeDeliveries;
        this.trips = trips;
        this.codes = codes;
        this.ids = ids;
    }

    /// Runs in the caller's transaction. A store that carried the bag keeps it; otherwise couriers are asked.
    ///
    /// @param locked the delivery as it was read under its lock
    /// @return the decision about that delivery
    public Decision send(Delivery locked, String actor, boolean byOperator, Instant now) {
        SecondTrip trip = new SecondTrip(
                ids.next(), trips.estimate(locked, locked.order().pickup(), now).dropoffEta(), byOperator);
        Decision decision = changeDelivery.change(
                locked, actor, now, delivery -> delivery.returnTrip().sendAgain(trip, now));
        if (decision instanceof Decision.Changed(Delivery returned, var _)) {
            Decision.Changed next = returned.secondTrip(trip, codes.next(), now);
            deliveries.replace(returned, next.delivery(), next.events(), actor, now);
            followUp.afterChange(next.delivery(), next.events(), now);
            if (locked.isHandledByStore()) {
                storeDeliveries.takeOver(next.delivery(), actor, now);
            }
        }
        return decision;
    }
}

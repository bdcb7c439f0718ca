package io.yike.dispatch.offering;

import io.yike.dispatch.DispatchSettings;
import io.yike.dispatch.assignment.AssignmentInput;
import io.yike.dispatch.assignment.Plan;
import io.yike.dispatch.couriers.Couriers.OnDuty;
import io.yike.dispatch.delivering.DirectTrips;
import io.yike.dispatch.delivering.domain.Delivery;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/// Offers the deliveries for which a plan found no courier. A plan leaves out couriers who missed the offer, and those
/// without a recent position, whose page is probably closed. The offer's event lets a notification reach them.
@Component
class OfferUnplanned {

    /// Limits the queries of a round in an overloaded city, where many deliveries have no route.
    private static final int MAX_PER_ROUND = 20;

    private final EligibleCouriers eligibleCouriers;
    private final CourierOffers offers;
    private final DirectTrips trips;
    private final MakeOffer makeOffer;
    private final IdleCouriers idleCouriers;
    private final DispatchSettings settings;

    OfferUnplanned(
            EligibleCouriers eligibleCouriers,
            CourierOffers offers,
            DirectTrips trips,
            MakeOffer makeOffer,
            IdleCouriers idleCouriers,
            DispatchSettings settings) {
        this.eligibleCouriers = eligibleCouriers;
        this.offers = offers;
        this.trips = trips;
        this.makeOffer = makeOffer;
        this.idleCouriers = idleCouriers;
        this.settings = settings;
    }

    /// Makes the offers that are due, and returns their number.
    ///
    /// @param waiting the deliveries that were planned, most urgent first
    /// @param routes the plan's routes
    int offer(List<Delivery> waiting, List<Plan.Route> routes, Instant now) {
        Set<UUID> planned = routes.stream()
                .flatMap(route -> route.stops().stream())
                .map(AssignmentInput.Stop::deliveryId)
                .collect(Collectors.toSet());
        int made = 0;
        for (Delivery delivery : waiting.stream()
                .filter(each -> !planned.contains(each.id()))
                .limit(MAX_PER_ROUND)
                .toList()) {
            made += offer(delivery, now) ? 1 : 0;
        }
        return made;
    }

    private boolean offer(Delivery delivery, Instant now) {
        EligibleCouriers.Eligible eligible = eligibleCouriers.of(delivery, OfferUnplanned::decideTheOffer, now);
        OnDuty chosen = choose(delivery, eligible, now).orElse(null);
        if (chosen == null) {
            return false;
        }
        UUID courierId = chosen.courier().id();
        DirectTrips.Times times = trips.estimate(delivery, chosen.position().point(), now);
        if (times.setsOut().isAfter(now.plus(settings.assignment().longestWait()))
                || !makeOffer.make(
                        MakeOffer.directMatch(delivery, courierId, times), !eligible.hasOtherThan(courierId))) {
            return false;
        }
        idleCouriers.wake(courierId);
        return true;
    }

    /// Whether more distant couriers would change neither who gets the offer nor how long it stays open.
    private static boolean decideTheOffer(EligibleCouriers.Eligible nearest) {
        return nearest.findNotAsked()
                .filter(first -> nearest.hasOtherThan(first.courier().id()))
                .isPresent();
    }

    /// Returns the nearest idle courier who has not had the offer. Otherwise returns one who missed it, if no other
    /// courier can take it.
    private Optional<OnDuty> choose(Delivery delivery, EligibleCouriers.Eligible eligible, Instant now) {
        List<OnDuty> idle = eligible.couriers().stream()
                .filter(each -> each.takenSlots() == 0)
                .toList();
        Optional<OnDuty> notAsked = eligible.findNotAsked();
        if (notAsked.isPresent() || idle.isEmpty()) {
            return notAsked;
        }
        Set<UUID> declined =
                offers.declinedSince(delivery.id(), now.minus(settings.offers().askAgainAfter()));
        return idle.stream()
                .filter(each -> !declined.contains(each.courier().id())
                        && !eligible.hasOtherThan(each.courier().id()))
                .findFirst();
    }
}

package io.yike.dispatch.offering;

import io.yike.dispatch.DispatchSettings;
import io.yike.dispatch.couriers.Couriers;
import io.yike.dispatch.delivering.domain.Delivery;
import io.yike.dispatch.offering.domain.CourierOffer;
import io.yike.kit.deadline.Deadlines;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.springframework.stereotype.Component;

/// Keeps an idle courier's offer open while no other courier can take the delivery. The check is repeated at the usual
/// timeout of an offer, so an absent courier never blocks one who becomes available.
@Component
class KeepOfferOpen {

    /// How long an offer stays valid after its next check, so that a late check never hides it.
    static final Duration EXTENSION = Duration.ofMinutes(10);

    private final Couriers couriers;
    private final EligibleCouriers eligibleCouriers;
    private final CourierOffers offers;
    private final Deadlines deadlines;
    private final DispatchSettings settings;

    KeepOfferOpen(
            Couriers couriers,
            EligibleCouriers eligibleCouriers,
            CourierOffers offers,
            Deadlines deadlines,
            DispatchSettings settings) {
        this.couriers = couriers;
        this.eligibleCouriers = eligibleCouriers;
        this.offers = offers;
        this.deadlines = deadlines;
        this.settings = settings;
    }

    /// Extends the open offer if it may stay open, and returns whether it did. Runs under the delivery's lock.
    boolean extend(CourierOffer offer, Delivery delivery, Instant now) {
        if (!offer.beside().isEmpty()) {
            return false;
        }
        boolean canStillTake = couriers.findOnDuty(offer.courierId(), now)
                .filter(courier -> eligibleCouriers.canTake(courier, delivery))
                .isPresent();
        if (!canStillTake
                || !eligibleCouriers
                        .withOtherThan(offer.courierId(), List.of(delivery), now)
                        .isEmpty()) {
            return false;
        }
        Instant nextCheck = now.plus(settings.offers().answerWithin());
        offers.keepOpen(offer.id(), nextCheck.plus(EXTENSION));
        deadlines.set(ExpireOffer.KIND, offer.id().toString(), nextCheck);
        return true;
    }
}

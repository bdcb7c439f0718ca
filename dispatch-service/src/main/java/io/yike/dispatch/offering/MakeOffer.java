package io.yike.dispatch.offering;

import io.yike.contracts.event.DeliveryOffered;
import io.yike.dispatch.DispatchSettings;
import io.yike.dispatch.assignment.Plan.Match;
import io.yike.dispatch.couriers.Couriers;
import io.yike.dispatch.delivering.Deliveries;
import io.yike.dispatch.delivering.DirectTrips;
import io.yike.dispatch.delivering.domain.Delivery;
import io.yike.dispatch.delivering.domain.DeliveryState;
import io.yike.dispatch.earnings.CourierPay;
import io.yike.dispatch.earnings.PayRule;
import io.yike.dispatch.offering.domain.CourierOffer;
import io.yike.dispatch.offering.domain.CourierOffer.BundledDelivery;
import io.yike.kit.deadline.Deadlines;
import io.yike.kit.event.Outbox;
import io.yike.kit.event.OutgoingEvent;
import io.yike.kit.id.Ids;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Offers one delivery to one courier, if both are still as the plan assumed. The plan is only advice, so this class
/// checks under locks that the delivery is pending, the courier has a free slot, and neither has an open offer. The
/// courier must also carry no delivery that the plan did not include, because the offer could break that delivery's
/// promise. Carrying fewer is harmless.
@Component
public class MakeOffer {

    private final Deliveries deliveries;
    private final CourierOffers offers;
    private final Couriers couriers;
    private final Deadlines deadlines;
    private final Outbox outbox;
    private final CourierPay pay;
    private final DispatchSettings settings;
    private final Ids ids;
    private final Clock clock;

    MakeOffer(
            Deliveries deliveries,
            CourierOffers offers,
            Couriers couriers,
            Deadlines deadlines,
            Outbox outbox,
            CourierPay pay,
            DispatchSettings settings,
            Ids ids,
            Clock clock) {
        this.deliveries = deliveries;
        this.offers = offers;
        this.couriers = couriers;
        this.deadlines = deadlines;
        this.outbox = outbox;
        this.pay = pay;
        this.settings = settings;
        this.ids = ids;
        this.clock = clock;
    }

    /// Offers the matched delivery to the courier, and returns whether the offer was made.
    ///
    /// @param keptOpen whether no other courier can take the delivery
    @Transactional
    public boolean make(Match match, boolean keptOpen) {
        Optional<CourierOffer> offer = store(match, keptOpen);
        offer.ifPresent(this::announce);
        return offer.isPresent();
    }

    /// Makes the planned offers in one transaction, and returns those that were made. Each delivery may occur once.
    @Transactional
    public List<CourierOffer> makeAll(List<Match> matches) {
        List<CourierOffer> made = storeAll(matches, false);
        made.forEach(this::announce);
        return made;
    }

    /// Stores an offer in the caller's transaction, without an event or a deadline.
    Optional<CourierOffer> store(Match match, boolean keptOpen) {
        return storeAll(List.of(match), keptOpen).stream().findFirst();
    }

    /// Locks all deliveries and then the couriers, both in the order of their ids, so that two planners cannot
    /// deadlock.
    private List<CourierOffer> storeAll(List<Match> matches, boolean keptOpen) {
        Set<UUID> deliveryIds = matches.stream().map(Match::deliveryId).collect(Collectors.toSet());
        Map<UUID, Delivery> locked = deliveries.findLocked(deliveryIds);
        Map<UUID, Integer> earlierOffers = offers.countFor(deliveryIds);
        List<CourierOffer> stored = new ArrayList<>();
        for (Match match :
                matches.stream().sorted(Comparator.comparing(Match::courierId)).toList()) {
            int attempt = earlierOffers.getOrDefault(match.deliveryId(), 0) + 1;
            storeLocked(match, locked.get(match.deliveryId()), attempt, keptOpen)
                    .ifPresent(stored::add);
        }
        return stored;
    }

    private Optional<CourierOffer> storeLocked(
            Match match, @Nullable Delivery delivery, int attempt, boolean keptOpen) {
        // The claim also fails if the delivery is already offered, because it then occupies a slot.
        if (delivery == null
                || !(delivery.state() instanceof DeliveryState.Pending)
                || !couriers.claimSlot(
                        match.courierId(), delivery.id(), settings.bundling().most())) {
            return Optional.empty();
        }
        if (!planIncludesAll(match, couriers.heldBy(match.courierId()))) {
            couriers.freeSlot(delivery.id());
            return Optional.empty();
        }
        Instant now = clock.instant();
        PayRule rule = pay.currentRule();
        UUID fleetId = couriers.findEmployment(match.courierId()).orElseThrow().fleetId();
        CourierOffer offer = new CourierOffer(
                ids.next(),
                delivery.id(),
                match.courierId(),
                CourierOffer.State.OPEN,
                attempt,
                match.pickupEta(),
                match.dropoffEta(),
                pay.offered(delivery.order(), fleetId, rule),
                match.added(),
                match.others().stream()
                        .map(other -> new BundledDelivery(other.deliveryId(), other.pickupEta(), other.dropoffEta()))
                        .toList(),
                null,
                now,
                now.plus(settings.offers().answerWithin()).plus(keptOpen ? KeepOfferOpen.EXTENSION : Duration.ZERO),
                null,
                keptOpen);
        if (!offers.add(offer, rule)) {
            // The courier has just received another offer.
            couriers.freeSlot(delivery.id());
            return Optional.empty();
        }
        return Optional.of(offer);
    }

    private void announce(CourierOffer offer) {
        deadlines.set(
                ExpireOffer.KIND,
                offer.id().toString(),
                offer.offeredAt().plus(settings.offers().answerWithin()));
        // The event's subject is the offer, not the delivery, because consumers rely on a delivery's sequence
        // numbers having no gaps.
        outbox.append(new OutgoingEvent(
                DeliveryOffered.TYPE,
                offer.id().toString(),
                1,
                new DeliveryOffered(
                        offer.id(), offer.deliveryId(), offer.courierId(), offer.offeredAt(), offer.expiresAt())));
    }

    /// Returns the match for an idle courier's direct trip.
    static Match directMatch(Delivery delivery, UUID courierId, DirectTrips.Times times) {
        Duration lateness = Duration.between(delivery.order().promiseAt(), times.dropoffEta());
        return new Match(
                delivery.id(),
                courierId,
                times.pickupEta(),
                times.pickupEta(),
                times.dropoffEta(),
                lateness.isNegative() ? Duration.ZERO : lateness,
                Duration.between(times.setsOut(), times.dropoffEta()),
                List.of());
    }

    private static boolean planIncludesAll(Match match, Set<UUID> heldDeliveryIds) {
        Set<UUID> plannedDeliveryIds = new HashSet<>();
        match.others().forEach(other -> plannedDeliveryIds.add(other.deliveryId()));
        plannedDeliveryIds.add(match.deliveryId());
        return plannedDeliveryIds.containsAll(heldDeliveryIds);
    }
}

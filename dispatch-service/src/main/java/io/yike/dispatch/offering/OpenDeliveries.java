package io.yike.dispatch.offering;

import io.yike.dispatch.DispatchSettings;
import io.yike.dispatch.couriers.Couriers;
import io.yike.dispatch.couriers.Couriers.OnDuty;
import io.yike.dispatch.delivering.Deliveries;
import io.yike.dispatch.delivering.DirectTrips;
import io.yike.dispatch.delivering.domain.Delivery;
import io.yike.dispatch.delivering.domain.DeliveryState;
import io.yike.dispatch.offering.domain.CourierOffer;
import io.yike.kit.page.Capped;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/// Lists the deliveries that an idle courier can take without an offer, and assigns the one that they take.
///
/// A delivery that the plan is about to offer to another courier is not listed, because couriers who choose the best
/// deliveries would delay the others.
@Component
public class OpenDeliveries {

    private static final int MAX_LISTED = 20;

    /// More are read than listed, because the courier may be unable to take the earliest ones.
    private static final int MAX_CHECKED = 200;

    /// A ready bag without an offer is listed after this time, even if the plan keeps it for a busy courier.
    private static final Duration READY_FOR = Duration.ofMinutes(1);

    private final Couriers couriers;
    private final Deliveries deliveries;
    private final CourierOffers offers;
    private final EligibleCouriers eligibleCouriers;
    private final DirectTrips trips;
    private final WithdrawOffers withdrawOffers;
    private final MakeOffer makeOffer;
    private final AcceptOffer acceptOffer;
    private final IdleCouriers idleCouriers;
    private final DispatchSettings settings;
    private final TransactionTemplate transactions;
    private final Clock clock;

    OpenDeliveries(
            Couriers couriers,
            Deliveries deliveries,
            CourierOffers offers,
            EligibleCouriers eligibleCouriers,
            DirectTrips trips,
            WithdrawOffers withdrawOffers,
            MakeOffer makeOffer,
            AcceptOffer acceptOffer,
            IdleCouriers idleCouriers,
            DispatchSettings settings,
            TransactionTemplate transactions,
            Clock clock) {
        this.couriers = couriers;
        this.deliveries = deliveries;
        this.offers = offers;
        this.eligibleCouriers = eligibleCouriers;
        this.trips = trips;
        this.withdrawOffers = withdrawOffers;
        this.makeOffer = makeOffer;
        this.acceptOffer = acceptOffer;
        this.idleCouriers = idleCouriers;
        this.settings = settings;
        this.transactions = transactions;
        this.clock = clock;
    }

    public Capped<Delivery> list(UUID courierId) {
        Instant now = clock.instant();
        OnDuty courier = findIdle(courierId, now).orElse(null);
        if (courier == null) {
            return new Capped<>(List.of(), false);
        }
        Capped<Delivery> pending = Capped.of(
                MAX_CHECKED,
                limit -> deliveries.listPendingNear(
                        courier.position().point(),
                        eligibleCouriers.reachMetres(),
                        now.plus(settings.assignment().horizon()),
                        limit));
        Capped<Delivery> open = Capped.of(
                MAX_LISTED,
                limit -> openTo(courier, pending.items(), now).limit(limit).toList());
        return new Capped<>(open.items(), open.isCut() || pending.isCut());
    }

    /// Assigns the delivery to the courier. Repeating it returns the same result.
    ///
    /// @return the assigned delivery; empty if it is not open to the courier
    public Optional<Delivery> take(UUID courierId, UUID deliveryId, String actor) {
        Optional<Delivery> taken = Objects.requireNonNull(transactions.execute(transaction -> {
            Optional<Delivery> assigned =
                    deliveries.findLocked(deliveryId).flatMap(locked -> take(courierId, locked, actor));
            if (assigned.isEmpty()) {
                // Restores another courier's offer that was withdrawn for this attempt.
                transaction.setRollbackOnly();
            }
            return assigned;
        }));
        taken.ifPresent(_ -> idleCouriers.wake(courierId));
        return taken;
    }

    private Optional<Delivery> take(UUID courierId, Delivery locked, String actor) {
        if (locked.state()
                .findActiveAssignment()
                .filter(each -> each.courierId().equals(courierId))
                .isPresent()) {
            return Optional.of(locked);
        }
        // The delivery may have been offered to this courier since they read the list.
        return offers.findOpenFor(locked.id())
                .filter(offer -> offer.courierId().equals(courierId))
                .or(() -> offerTo(courierId, locked))
                .map(offer -> acceptOffer.accept(offer, actor) instanceof AcceptOffer.Acceptance.Accepted accepted
                        ? accepted.delivery()
                        : null);
    }

    /// Stores an offer that is accepted at once, because an offer holds the slot and fixes the pay.
    private Optional<CourierOffer> offerTo(UUID courierId, Delivery locked) {
        Instant now = clock.instant();
        return findIdle(courierId, now)
                .filter(courier ->
                        openTo(courier, List.of(locked), now).findAny().isPresent())
                .flatMap(courier -> {
                    withdrawOffers.withdrawFor(locked.id(), now);
                    return makeOffer.store(
                            MakeOffer.directMatch(
                                    locked,
                                    courierId,
                                    trips.estimate(locked, courier.position().point(), now)),
                            false);
                });
    }

    private Optional<OnDuty> findIdle(UUID courierId, Instant now) {
        return couriers.findOnDuty(courierId, now).filter(courier -> courier.takenSlots() == 0);
    }

    /// The stream is lazy, because each element needs travel times.
    private Stream<Delivery> openTo(OnDuty courier, List<Delivery> candidates, Instant now) {
        List<Delivery> possible = candidates.stream()
                .filter(each ->
                        each.state() instanceof DeliveryState.Pending && eligibleCouriers.canTake(courier, each))
                .toList();
        if (possible.isEmpty()) {
            return Stream.empty();
        }
        Map<UUID, CourierOffer> openOffers =
                offers.openFor(possible.stream().map(Delivery::id).toList());
        Set<UUID> withOtherCourier = eligibleCouriers.withOtherThan(
                courier.courier().id(),
                possible.stream()
                        .filter(each -> !openOffers.containsKey(each.id()))
                        .toList(),
                now);
        return possible.stream().filter(delivery -> {
            Instant setsOut =
                    trips.estimate(delivery, courier.position().point(), now).setsOut();
            if (setsOut.isAfter(now.plus(settings.assignment().horizon()))) {
                return false;
            }
            CourierOffer open = openOffers.get(delivery.id());
            if (open != null) {
                return open.keptOpen();
            }
            boolean hasWaited = delivery.bag().ready()
                    && !delivery.bag().readyAt().plus(READY_FOR).isAfter(now)
                    && !setsOut.isAfter(now);
            return hasWaited || !withOtherCourier.contains(delivery.id());
        });
    }
}

package io.yike.dispatch.offering;

import io.yike.dispatch.DispatchSettings;
import io.yike.dispatch.couriers.Couriers;
import io.yike.dispatch.couriers.Couriers.OnDuty;
import io.yike.dispatch.couriers.domain.Courier;
import io.yike.dispatch.couriers.domain.VehicleKind;
import io.yike.dispatch.delivering.domain.Delivery;
import io.yike.dispatch.delivering.domain.Load;
import io.yike.travel.Coordinate;
import io.yike.travel.Mode;
import io.yike.travel.StraightLineTravelTimes;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/// Finds the couriers on duty who could take a delivery. It checks only their reach, load limit and shift, so it is
/// much cheaper than a plan, and can run in a transaction.
@Component
class EligibleCouriers {

    /// So many couriers answer most questions, and a large city has thousands in reach.
    private static final int NEAREST = 50;

    private final Couriers couriers;
    private final CourierOffers offers;
    private final DispatchSettings settings;

    EligibleCouriers(Couriers couriers, CourierOffers offers, DispatchSettings settings) {
        this.couriers = couriers;
        this.offers = offers;
        this.settings = settings;
    }

    /// The couriers who could take one delivery, or the nearest of them.
    ///
    /// @param couriers nearest first
    /// @param refused those who recently declined it, missed its offer or were unassigned
    /// @param freshSince the time of the oldest position that a plan uses
    record Eligible(List<OnDuty> couriers, Set<UUID> refused, Instant freshSince) {

        /// Whether a courier other than this one can still get an offer: from a plan, or as an idle courier.
        boolean hasOtherThan(UUID courierId) {
            return couriers.stream()
                    .anyMatch(other -> !other.courier().id().equals(courierId)
                            && !refused.contains(other.courier().id())
                            && (other.takenSlots() == 0
                                    || !other.position().at().isBefore(freshSince)));
        }

        /// Returns the nearest idle courier who has not had the offer.
        Optional<OnDuty> findNotAsked() {
            return couriers.stream()
                    .filter(each -> each.takenSlots() == 0
                            && !refused.contains(each.courier().id()))
                    .findFirst();
        }
    }

    /// Returns the ids of the deliveries for which a courier other than this one can still get an offer.
    Set<UUID> withOtherThan(UUID courierId, List<Delivery> deliveries, Instant now) {
        Predicate<Eligible> hasOther = eligible -> eligible.hasOtherThan(courierId);
        Map<UUID, Eligible> byDelivery = of(deliveries, hasOther, now);
        return byDelivery.entrySet().stream()
                .filter(each -> hasOther.test(each.getValue()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /// Returns the nearest couriers if they suffice, and otherwise all.
    Eligible of(Delivery delivery, Predicate<Eligible> suffice, Instant now) {
        return Objects.requireNonNull(of(List.of(delivery), suffice, now).get(delivery.id()));
    }

    private Map<UUID, Eligible> of(List<Delivery> deliveries, Predicate<Eligible> suffice, Instant now) {
        if (deliveries.isEmpty()) {
            return Map.of();
        }
        Coordinate centre = deliveries.getFirst().order().pickup();
        double metres = reachMetres()
                + deliveries.stream()
                        .mapToDouble(each -> centre.metresTo(each.order().pickup()))
                        .max()
                        .orElseThrow();
        List<OnDuty> nearest = couriers.listOnDutyNear(centre, metres, now, NEAREST);
        Map<UUID, Set<UUID>> refused = nearest.isEmpty()
                ? Map.of()
                : offers.refusedSince(
                        deliveries.stream().map(Delivery::id).collect(Collectors.toSet()),
                        now.minus(settings.offers().askAgainAfter()));
        Map<UUID, Eligible> found = among(nearest, deliveries, refused, now);
        return nearest.size() < NEAREST || found.values().stream().allMatch(suffice)
                ? found
                : among(couriers.listOnDutyNear(centre, metres, now, Integer.MAX_VALUE), deliveries, refused, now);
    }

    private Map<UUID, Eligible> among(
            List<OnDuty> onDuty, List<Delivery> deliveries, Map<UUID, Set<UUID>> refused, Instant now) {
        return deliveries.stream()
                .collect(Collectors.toMap(
                        Delivery::id,
                        delivery -> new Eligible(
                                onDuty.stream()
                                        .filter(courier -> canTake(courier, delivery))
                                        .toList(),
                                refused.getOrDefault(delivery.id(), Set.of()),
                                now.minus(settings.positions().freshFor()))));
    }

    /// Whether the store is within the courier's reach, the bag fits their vehicle, and it is ready within their shift.
    boolean canTake(OnDuty onDuty, Delivery delivery) {
        Courier courier = onDuty.courier();
        VehicleKind kind = courier.equipment().vehicle();
        DispatchSettings.Carrier vehicle =
                kind == null ? null : settings.vehicles().get(kind);
        Load load = delivery.order().load();
        Instant shiftEndsAt = courier.shiftEndsAt();
        double metres = onDuty.position().point().metresTo(delivery.order().pickup());
        return StraightLineTravelTimes.DEFAULTS.millis(metres, BatchTravelTimes.mode(courier))
                        <= settings.assignment().farthest().toMillis()
                && (vehicle == null
                        || (load.grams() <= vehicle.kilograms() * 1_000L
                                && load.millilitres() <= vehicle.litres() * 1_000L))
                && (shiftEndsAt == null || !delivery.bag().readyAt().isAfter(shiftEndsAt));
    }

    /// Returns the straight-line distance beyond which no courier reaches a store in time.
    double reachMetres() {
        return settings.assignment().farthest().toSeconds()
                / StraightLineTravelTimes.DEFAULTS.leastSecondsPerMetre(Mode.DRIVING);
    }
}

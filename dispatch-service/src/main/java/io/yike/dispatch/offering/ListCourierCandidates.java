package io.yike.dispatch.offering;

import io.yike.dispatch.DispatchSettings;
import io.yike.dispatch.couriers.Couriers;
import io.yike.dispatch.couriers.FreshPositions;
import io.yike.dispatch.couriers.domain.Courier;
import io.yike.dispatch.couriers.domain.Position;
import io.yike.dispatch.delivering.Deliveries;
import io.yike.dispatch.delivering.domain.CourierAssignment;
import io.yike.dispatch.delivering.domain.Decision;
import io.yike.dispatch.delivering.domain.Delivery;
import io.yike.dispatch.delivering.domain.DeliveryState;
import io.yike.dispatch.earnings.CourierPay;
import io.yike.dispatch.earnings.Earnings;
import io.yike.dispatch.offering.domain.CourierOffer;
import io.yike.dispatch.offering.domain.CourierOffer.BundledDelivery;
import io.yike.dispatch.trips.Trip;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/// Lists the couriers whom the assignment can use, with their current trips.
@Component
class ListCourierCandidates {

    /// A courier who earns the base pay of this many deliveries per hour counts as fully busy.
    private static final int DELIVERIES_OF_A_FULL_HOUR = 4;

    private static final Duration SHORTEST_SHIFT = Duration.ofHours(1);

    private final CourierOffers offers;
    private final Deliveries deliveries;
    private final Couriers couriers;
    private final FreshPositions positions;
    private final Earnings earnings;
    private final CourierPay courierPay;
    private final DispatchSettings settings;

    ListCourierCandidates(
            CourierOffers offers,
            Deliveries deliveries,
            Couriers couriers,
            FreshPositions positions,
            Earnings earnings,
            CourierPay courierPay,
            DispatchSettings settings) {
        this.offers = offers;
        this.deliveries = deliveries;
        this.couriers = couriers;
        this.positions = positions;
        this.earnings = earnings;
        this.courierPay = courierPay;
        this.settings = settings;
    }

    List<CourierCandidate> list(Instant now) {
        List<Courier> onShift = couriers.listOnShift();
        List<UUID> ids = onShift.stream().map(Courier::id).toList();
        Map<UUID, Position> freshPositions = positions.of(ids);
        if (freshPositions.isEmpty()) {
            return List.of();
        }
        Map<UUID, Integer> takenSlotsByCourier = couriers.takenSlots(ids);
        List<CourierOffer> open = offers.listOpen();
        Map<UUID, List<Delivery>> deliveriesByCourier = deliveriesByCourier(open, now);
        Set<UUID> withOpenOffer = open.stream().map(CourierOffer::courierId).collect(Collectors.toSet());
        Map<UUID, Double> earned = busyShares(onShift, now);
        Map<UUID, Instant> lastActive = offers.lastActivityInShift(settings.zone());
        List<CourierCandidate> candidates = new ArrayList<>();
        for (Courier courier : onShift) {
            Position position = freshPositions.get(courier.id());
            List<Delivery> carried = deliveriesByCourier.getOrDefault(courier.id(), List.of());
            if (position == null || carried.stream().anyMatch(ListCourierCandidates::isReturning)) {
                continue;
            }
            int maxDeliveries = Math.min(courier.capacity(), settings.bundling().most());
            int room = Math.max(0, maxDeliveries - takenSlotsByCourier.getOrDefault(courier.id(), 0));
            boolean offerable = room > 0 && !withOpenOffer.contains(courier.id());
            // A courier who cannot get an offer now is planned for later, unless they are already overdue: their
            // arrival is then unpredictable, and no bag may wait for them.
            if (offerable || carried.stream().noneMatch(delivery -> isOverdue(delivery, now))) {
                Trip trip = Trip.of(carried, now, settings.bundling().waitsForBag());
                Duration idle = carried.isEmpty()
                        ? Duration.between(lastActive.getOrDefault(courier.id(), now), now)
                        : Duration.ZERO;
                candidates.add(new CourierCandidate(
                        courier,
                        position.point(),
                        offerable,
                        room,
                        trip,
                        earned.getOrDefault(courier.id(), 0.0),
                        idle));
            }
        }
        return candidates;
    }

    /// Returns each courier's deliveries, assuming that every open offer is accepted.
    private Map<UUID, List<Delivery>> deliveriesByCourier(List<CourierOffer> open, Instant now) {
        Map<UUID, Delivery> underWay = new LinkedHashMap<>();
        deliveries.listUnderWay().forEach(delivery -> underWay.put(delivery.id(), delivery));
        Map<UUID, Delivery> offered =
                deliveries.find(open.stream().map(CourierOffer::deliveryId).collect(Collectors.toSet()));
        for (CourierOffer offer : open) {
            CourierAssignment assignment =
                    new CourierAssignment(offer.courierId(), null, offer.pickupEta(), offer.dropoffEta());
            Delivery delivery = offered.get(offer.deliveryId());
            if (delivery != null
                    && delivery.assign(assignment, now) instanceof Decision.Changed(Delivery assigned, var _)) {
                underWay.put(assigned.id(), assigned);
            }
            for (BundledDelivery beside : offer.beside()) {
                underWay.computeIfPresent(
                        beside.deliveryId(),
                        (_, carried) -> carried.retimed(offer.courierId(), beside.pickupEta(), beside.dropoffEta()));
            }
        }
        Map<UUID, List<Delivery>> deliveriesByCourier = new HashMap<>();
        underWay.values()
                .forEach(delivery -> delivery.state()
                        .findActiveAssignment()
                        .ifPresent(assignment -> deliveriesByCourier
                                .computeIfAbsent(assignment.courierId(), _ -> new ArrayList<>())
                                .add(delivery)));
        return deliveriesByCourier;
    }

    private static boolean isReturning(Delivery delivery) {
        return delivery.state() instanceof DeliveryState.Returning;
    }

    private static boolean isOverdue(Delivery delivery, Instant now) {
        return delivery.state()
                .findActiveAssignment()
                .filter(assignment -> !assignment.dropoffEta().isAfter(now))
                .isPresent();
    }

    /// Returns how busy each courier was, from 0 to 1, by hourly earnings. A shift counts as at least an hour, because
    /// its first minutes say little.
    private Map<UUID, Double> busyShares(List<Courier> onShift, Instant now) {
        Map<UUID, Long> earned = earnings.ofShifts(settings.zone());
        Map<UUID, Double> hourly = new HashMap<>();
        for (Courier courier : onShift) {
            Instant began = courier.shiftStartedAt();
            if (began != null && earned.containsKey(courier.id())) {
                double hours = Math.max(Duration.between(began, now).toSeconds(), SHORTEST_SHIFT.toSeconds()) / 3600.0;
                hourly.put(courier.id(), earned.get(courier.id()) / hours);
            }
        }
        double fullHourlyPay = (double) DELIVERIES_OF_A_FULL_HOUR
                * courierPay.currentRule().base().amount();
        hourly.replaceAll((_, pay) -> fullHourlyPay == 0 ? 0 : Math.min(1, pay / fullHourlyPay));
        return hourly;
    }
}

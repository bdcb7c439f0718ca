package io.yike.dispatch.trips;

import io.yike.dispatch.delivering.domain.Carriage;
import io.yike.dispatch.delivering.domain.Delivery;
import io.yike.dispatch.delivering.domain.DeliveryState;
import io.yike.dispatch.trips.TripStep.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// A courier's remaining steps. A trip is not stored: its order follows from the planned times of the
/// deliveries, so every reader of the same deliveries derives the same trip, and the steps of a finished
/// delivery disappear with it.
///
/// - A courier who is at a door hands over there first.
/// - A bag whose store is late does not delay the others. If it is still not ready `patience` after its
///   expected time, its steps move behind all others until it is ready.
/// - A bag is returned when the courier is at its store anyway, or otherwise last, because recipients are
///   waiting for the other bags.
public record Trip(List<TripStep> steps) {

    private static final Comparator<TripStep> IN_ORDER = Comparator.comparing(
                    (TripStep step) -> !(step.delivery().state() instanceof DeliveryState.AtDropoff))
            .thenComparing(TripStep::plannedAt)
            .thenComparing(TripStep::kind)
            .thenComparing(step -> step.delivery().id());

    public Trip {
        steps = List.copyOf(steps);
    }

    /// Builds the trip, with its steps in time order.
    ///
    /// @param held the courier's current deliveries, in any order
    public static Trip of(Collection<Delivery> held, Instant now, Duration patience) {
        List<TripStep> steps = new ArrayList<>(
                held.stream().flatMap(Trip::steps).sorted(IN_ORDER).toList());
        List<TripStep> waiting = steps.stream()
                .filter(step -> isStoreLate(step.delivery(), now.minus(patience)))
                .toList();
        steps.removeAll(waiting);
        steps.addAll(waiting);
        held.stream()
                .filter(delivery -> delivery.state() instanceof DeliveryState.Returning)
                .sorted(Comparator.comparing(Delivery::id))
                .forEach(delivery -> bringBack(delivery, steps));
        return new Trip(steps);
    }

    private static Stream<TripStep> steps(Delivery delivery) {
        return switch (delivery.state()) {
            case DeliveryState.Fetching fetching -> fetchAndBring(delivery, fetching.carriage());
            case DeliveryState.Bringing bringing -> bring(delivery, bringing.carriage());
            case DeliveryState.Pending _, DeliveryState.Returning _, DeliveryState.Ended _ -> Stream.empty();
        };
    }

    private static Stream<TripStep> bring(Delivery delivery, Carriage carriage) {
        return Stream.of(new TripStep(Kind.DROPOFF, delivery, carriage.dropoffEta()));
    }

    private static Stream<TripStep> fetchAndBring(Delivery delivery, Carriage carriage) {
        Instant brought =
                carriage.dropoffEta().isBefore(carriage.pickupEta()) ? carriage.pickupEta() : carriage.dropoffEta();
        return Stream.of(
                new TripStep(Kind.PICKUP, delivery, carriage.pickupEta()),
                new TripStep(Kind.DROPOFF, delivery, brought));
    }

    private static boolean isStoreLate(Delivery delivery, Instant expectedBefore) {
        return !delivery.state().hasBag()
                && !delivery.bag().ready()
                && delivery.bag().readyAt().isBefore(expectedBefore);
    }

    private static void bringBack(Delivery delivery, List<TripStep> steps) {
        int place = 0;
        while (place < steps.size() && !isAtStoreOf(delivery, steps.get(place))) {
            place++;
        }
        Instant at = delivery.state().at();
        steps.add(place, new TripStep(Kind.BRING_BACK, delivery, at));
    }

    private static boolean isAtStoreOf(Delivery delivery, TripStep step) {
        return step.kind() == Kind.PICKUP
                && step.delivery().errand().storeId().equals(delivery.errand().storeId());
    }

    /// Groups consecutive steps of the same kind at the same place into one stop.
    public List<TripStop> stops() {
        List<TripStop> stops = new ArrayList<>();
        List<TripStep> here = new ArrayList<>();
        for (TripStep step : steps) {
            if (!here.isEmpty() && !here.getFirst().isAtOneStopWith(step)) {
                stops.add(TripStop.of(here));
                here.clear();
            }
            here.add(step);
        }
        if (!here.isEmpty()) {
            stops.add(TripStop.of(here));
        }
        return List.copyOf(stops);
    }
}

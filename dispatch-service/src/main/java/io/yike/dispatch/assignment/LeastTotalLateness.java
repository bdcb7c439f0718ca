package io.yike.dispatch.assignment;

import io.yike.dispatch.assignment.AssignmentInput.AvailableCourier;
import io.yike.dispatch.assignment.Plan.Carried;
import io.yike.dispatch.assignment.Plan.Match;
import io.yike.dispatch.assignment.Plan.Route;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;

/// Plans all known deliveries for all couriers on shift, and makes an offer only when the courier has to
/// set out.
///
/// The naive policy, nearest courier first, gives a courier who is between two bags to the bag that is
/// considered first, and leaves the other bag with a courier who arrives late. Here each courier has a
/// route that starts with the current load, and [RouteOptimiser] optimises all routes together: it serves as many
/// deliveries as possible, minimises the recipients' waiting time, and penalises lateness more the longer
/// it lasts.
///
/// No courier is committed to a bag before having to leave: until then a better courier may become free, or
/// another bag from the same store may appear. A plan is therefore tentative except for its offers, and
/// each batch may change it.
///
/// Among couriers who would all be on time, the one farthest from the expected next orders is chosen,
/// because that courier is the least useful at their current position. [WaitingCouriers] has the exceptions, and
/// [WaitingPlaces] suggests where idle couriers should wait.
///
/// A courier receives one offer at a time. For a trip with several bags, the first is offered, and the next
/// batch offers the second as an addition.
///
/// @param longestWait how long before the required departure a courier receives the offer
/// @param farthest the longest travel to a pickup, including earlier stops
/// @param pickupHandling the time from arriving at the store to leaving it; the bag is needed halfway
///     through
/// @param dropoffHandling the time from arriving at the door to leaving it; the handover is halfway through
/// @param patience the lateness at which each further minute counts double
public record LeastTotalLateness(
        Duration longestWait,
        Duration farthest,
        Duration pickupHandling,
        Duration dropoffHandling,
        Duration patience,
        Bundling bundling)
        implements AssignmentPolicy {

    @Override
    public Plan plan(AssignmentInput input) {
        if (input.deliveries().isEmpty() || input.couriers().isEmpty()) {
            return Plan.NOTHING;
        }
        BatchModel model = new BatchModel(this, input);
        WaitingCouriers waiting = new WaitingCouriers(model);
        waiting.preferOverlooked();
        waiting.reserveRefusedDeliveries();
        RouteOptimiser optimiser = new RouteOptimiser(model);
        optimiser.resume(input.earlier());
        optimiser.improve();
        optimiser.ruinAndRecreate();
        List<Match> offers = new ArrayList<>();
        List<Route> routes = new ArrayList<>();
        for (int courier : optimiser.couriers()) {
            int[] route = optimiser.route(courier);
            if (route.length > model.trips[courier].length) {
                AvailableCourier available = model.couriers.get(courier);
                routes.add(new Route(
                        available.id(),
                        Arrays.stream(route).mapToObj(model::stop).toList()));
                if (available.offerable() && available.room() > 0) {
                    offer(model, courier, route).ifPresent(offers::add);
                }
            }
        }
        return new Plan(offers, routes);
    }

    /// Offers the first planned delivery once the courier has to set out for it. The rest of the plan is
    /// not relied on, because it has not been offered yet.
    private Optional<Match> offer(BatchModel model, int courier, int[] route) {
        int first = Arrays.stream(route).filter(model::isTentative).findFirst().orElseThrow();
        List<Visit> visits = visits(
                model,
                courier,
                IntStream.of(route)
                        .filter(stop -> !model.isTentative(stop) || stop / 2 == first / 2)
                        .toArray());
        Visit pickup = null;
        Visit dropoff = null;
        for (Visit visit : visits) {
            pickup = visit.stop() == first ? visit : pickup;
            dropoff = visit.stop() == first + 1 ? visit : dropoff;
        }
        if (pickup == null || dropoff == null || pickup.setsOut() > longestWait.toMillis()) {
            return Optional.empty();
        }
        List<Visit> committedVisits = visits(model, courier, model.trips[courier]);
        long end = committedVisits.isEmpty()
                ? model.freeAt[courier]
                : committedVisits.getLast().leaves();
        return Optional.of(new Match(
                model.deliveries.get(first / 2).id(),
                model.couriers.get(courier).id(),
                model.at(pickup.arrives()),
                model.at(pickup.leaves()),
                model.at(dropoff.done()),
                Duration.ofMillis(BatchModel.lateness(dropoff.done(), model.time[first + 1])),
                Duration.ofMillis(Math.max(0, visits.getLast().leaves() - end)),
                otherDeliveries(model, visits, first / 2)));
    }

    private static List<Carried> otherDeliveries(BatchModel model, List<Visit> visits, int delivery) {
        Map<UUID, Instant> pickups = new HashMap<>();
        List<Carried> others = new ArrayList<>();
        for (Visit visit : visits) {
            UUID id = model.stop(visit.stop()).deliveryId();
            if (model.isPickup(visit.stop())) {
                pickups.put(id, model.at(visit.leaves()));
            } else if (visit.stop() / 2 != delivery) {
                others.add(new Carried(id, pickups.get(id), model.at(visit.done())));
            }
        }
        return others;
    }

    /// A timed visit to a stop.
    ///
    /// @param setsOut when the courier must leave the previous stop so that the bag does not wait
    private record Visit(int stop, long setsOut, long arrives, long done, long leaves) {}

    /// Simulates the route and returns the times of each stop; empty if the route is infeasible.
    private static List<Visit> visits(BatchModel model, int courier, int[] stops) {
        RouteSimulation simulation = new RouteSimulation(model, new long[model.deliveries.size()]);
        simulation.start(courier);
        List<Visit> visits = new ArrayList<>();
        for (int stop : stops) {
            long travelTime = model.timesOf[courier].millis(simulation.place(), model.place[stop]);
            long canLeave = simulation.inStore() && travelTime == 0 ? simulation.doneAt() : simulation.leftAt();
            if (!simulation.goTo(stop)) {
                return List.of();
            }
            long setsOut = Math.max(canLeave, model.time[stop] - model.halfPickupMillis - travelTime);
            visits.add(new Visit(stop, setsOut, simulation.arrivedAt(), simulation.doneAt(), simulation.leftAt()));
        }
        return visits;
    }
}

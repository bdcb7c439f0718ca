package io.yike.dispatch.assignment;

import io.yike.dispatch.assignment.Plan.Carried;
import io.yike.dispatch.assignment.Plan.Match;
import io.yike.dispatch.assignment.Plan.Route;
import io.yike.dispatch.assignment.Situation.AvailableCourier;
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
/// route that starts with the current load, and [Draft] optimises all routes together: it serves as many
/// deliveries as possible, minimises the recipients' waiting time, and penalises lateness more the longer
/// it lasts.
///
/// No courier is committed to a bag before having to leave: until then a better courier may become free, or
/// another bag from the same store may appear. A plan is therefore tentative except for its offers, and
/// each batch may change it.
///
/// Among couriers who would all be on time, the one farthest from the expected next orders is chosen,
/// because that courier is the least useful at their current position. [WaitingPlaces] suggests where idle
/// couriers should wait.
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
    public Plan plan(Situation situation) {
        if (situation.deliveries().isEmpty() || situation.couriers().isEmpty()) {
            return Plan.NOTHING;
        }
        Board board = new Board(this, situation);
        Draft draft = new Draft(board);
        draft.resume(situation.earlier());
        draft.improve();
        draft.shake();
        List<Match> offers = new ArrayList<>();
        List<Route> routes = new ArrayList<>();
        for (int courier : draft.couriers()) {
            int[] route = draft.route(courier);
            if (route.length > board.trips[courier].length) {
                AvailableCourier who = board.couriers.get(courier);
                routes.add(new Route(
                        who.id(), Arrays.stream(route).mapToObj(board::stop).toList()));
                if (who.askable() && who.room() > 0) {
                    offer(board, courier, route).ifPresent(offers::add);
                }
            }
        }
        return new Plan(offers, routes);
    }

    /// Offers the first planned delivery once the courier has to set out for it. The rest of the plan is
    /// not relied on, because it has not been offered yet.
    private Optional<Match> offer(Board board, int courier, int[] route) {
        int first = Arrays.stream(route).filter(board::isOpen).findFirst().orElseThrow();
        List<Visit> visits = visits(
                board,
                courier,
                IntStream.of(route)
                        .filter(stop -> !board.isOpen(stop) || stop / 2 == first / 2)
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
        List<Visit> without = visits(board, courier, board.trips[courier]);
        long end = without.isEmpty() ? board.freeAt[courier] : without.getLast().leaves();
        return Optional.of(new Match(
                board.deliveries.get(first / 2).id(),
                board.couriers.get(courier).id(),
                board.at(pickup.arrives()),
                board.at(pickup.leaves()),
                board.at(dropoff.done()),
                Duration.ofMillis(Board.lateness(dropoff.done(), board.time[first + 1])),
                Duration.ofMillis(Math.max(0, visits.getLast().leaves() - end)),
                others(board, visits, first / 2)));
    }

    private static List<Carried> others(Board board, List<Visit> visits, int delivery) {
        Map<UUID, Instant> pickups = new HashMap<>();
        List<Carried> others = new ArrayList<>();
        for (Visit visit : visits) {
            UUID id = board.stop(visit.stop()).deliveryId();
            if (board.isPickup(visit.stop())) {
                pickups.put(id, board.at(visit.leaves()));
            } else if (visit.stop() / 2 != delivery) {
                others.add(new Carried(id, pickups.get(id), board.at(visit.done())));
            }
        }
        return others;
    }

    /// A timed visit to a stop.
    ///
    /// @param setsOut when the courier must leave the previous stop so that the bag does not wait
    private record Visit(int stop, long setsOut, long arrives, long done, long leaves) {}

    /// Empty if there is no route between two consecutive stops.
    private static List<Visit> visits(Board board, int courier, int[] stops) {
        Walk walk = new Walk(board, new long[board.deliveries.size()]);
        walk.start(courier);
        List<Visit> visits = new ArrayList<>();
        for (int stop : stops) {
            long way = board.waysOf[courier].millis(walk.place(), board.place[stop]);
            long canLeave = walk.inStore() && way == 0 ? walk.done() : walk.left();
            if (!walk.goTo(stop)) {
                return List.of();
            }
            long setsOut = Math.max(canLeave, board.time[stop] - board.pickupHalf - way);
            visits.add(new Visit(stop, setsOut, walk.arrived(), walk.done(), walk.left()));
        }
        return visits;
    }
}

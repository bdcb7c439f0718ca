package io.yike.dispatch.assignment;

import io.yike.dispatch.assignment.Plan.Route;
import io.yike.dispatch.assignment.Situation.Stop;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.stream.IntStream;

/// The whole plan in the making: every courier's stops, those that they are told of and those that are only in mind.
///
/// Local search makes it better until nothing helps any more: a delivery moves to where it costs less, or two
/// couriers exchange what they would do last. Then a few deliveries from near one another are taken out and put in
/// again, in another order, many times; what is not better is undone. (G. Schrimpf, J. Schneider, H. Stamm-Wilbrandt,
/// G. Dueck, "Record breaking optimization results using the ruin and recreate principle", Journal of Computational
/// Physics 159, 2000.)
final class Draft {

    /// The stops of one delivery. To move it alone is not tried again as an exchange.
    private static final int ALONE = 2;

    /// Few find anything after the second.
    private static final int PASSES = 3;

    private static final int SHAKES = 50;

    /// How many deliveries are taken out at most.
    private static final int SHAKEN = 9;

    /// How many stops are looked at before the plan is taken as it is. A limit of time would make the plan depend on
    /// the machine.
    private static final long MOST_WORK = 60_000_000;

    private final Board board;
    private final Insertion insertion;
    private final Walk walk;
    /// Of each courier who can be counted on.
    private final int[] couriers;
    private final NearCouriers near;

    private final int[][] routes;
    private final long[] cost;
    private final int[] courierOf;
    /// Whose route is another than when it was last compared with all others.
    private boolean[] changed;

    Draft(Board board) {
        this.board = board;
        this.insertion = new Insertion(board);
        this.walk = new Walk(board, new long[board.deliveries.size()]);
        this.routes = board.trips.clone();
        this.cost = new long[routes.length];
        this.courierOf = new int[board.deliveries.size()];
        this.changed = new boolean[routes.length];
        Arrays.fill(changed, true);
        Arrays.fill(courierOf, Insertion.NOBODY);
        this.couriers = IntStream.range(0, routes.length)
                .filter(courier -> board.keepPromises(courier, walk))
                .toArray();
        this.near = new NearCouriers(board, couriers);
        for (int courier : couriers) {
            cost[courier] = cost(courier, routes[courier], Board.NEVER);
        }
    }

    /// Begins with what the last batch had in mind, as far as it is still possible.
    void resume(Iterable<Route> earlier) {
        Map<UUID, Integer> numberOf = new HashMap<>();
        for (int delivery = 0; delivery < courierOf.length; delivery++) {
            numberOf.put(board.deliveries.get(delivery).id(), delivery);
        }
        Map<UUID, Integer> courierNumber = new HashMap<>();
        for (int courier : couriers) {
            courierNumber.put(board.couriers.get(courier).id(), courier);
        }
        for (Route route : earlier) {
            Integer courier = courierNumber.get(route.courierId());
            for (Stop stop : route.stops()) {
                Integer delivery = stop instanceof Stop.Pickup ? numberOf.get(stop.deliveryId()) : null;
                if (courier != null && delivery != null && courierOf[delivery] == Insertion.NOBODY) {
                    insertion.search(delivery, board.costOfLeavingOut(delivery));
                    insertion.tryWith(courier, routes[courier], cost[courier]);
                    putIn(delivery);
                }
            }
        }
    }

    void improve() {
        for (int delivery = 0; delivery < courierOf.length; delivery++) {
            if (courierOf[delivery] == Insertion.NOBODY) {
                move(delivery);
            }
        }
        boolean better = true;
        for (int pass = 0; better && pass < PASSES && board.work < MOST_WORK; pass++) {
            better = false;
            for (int delivery = 0; delivery < courierOf.length; delivery++) {
                better |= move(delivery);
            }
            boolean[] changedBefore = changed;
            changed = new boolean[routes.length];
            for (long pair : near.pairs(routes)) {
                int one = NearCouriers.one(pair);
                int other = NearCouriers.other(pair);
                if ((changedBefore[one] || changedBefore[other]) && board.work < MOST_WORK) {
                    better |= exchange(one, other);
                }
            }
        }
    }

    void shake() {
        int most = Math.min(SHAKEN, courierOf.length);
        Random random = new Random(courierOf.length);
        int[][] around = new int[courierOf.length][];
        for (int round = 0; most > 1 && round < SHAKES && board.work < MOST_WORK; round++) {
            int centre = random.nextInt(courierOf.length);
            if (around[centre] == null) {
                around[centre] = around(centre, most);
            }
            shake(Arrays.copyOf(around[centre], random.nextInt(2, most + 1)), random);
        }
    }

    /// The nearest deliveries, itself first: by the way between their stores, and by when they are ready.
    private int[] around(int centre, int most) {
        long[] distance = new long[courierOf.length];
        for (int other = 0; other < distance.length; other++) {
            long way = board.ways.millis(board.place[2 * centre], board.place[2 * other]);
            distance[other] = way == TravelTimeMatrix.NONE
                    ? Board.NEVER
                    : way + Math.abs(board.time[2 * centre] - board.time[2 * other]) / 2;
        }
        return IntStream.range(0, distance.length)
                .boxed()
                .sorted(Comparator.comparingLong(other -> other == centre ? -1 : distance[other]))
                .limit(most)
                .mapToInt(Integer::intValue)
                .toArray();
    }

    private void shake(int[] deliveries, Random random) {
        int[][] routesBefore = routes.clone();
        long[] costBefore = cost.clone();
        int[] courierBefore = courierOf.clone();
        long change = 0;
        boolean possible = true;
        for (int delivery : deliveries) {
            int from = courierOf[delivery];
            if (from == Insertion.NOBODY) {
                change -= board.costOfLeavingOut(delivery);
            } else {
                int[] rest = without(routes[from], delivery);
                long restCost = cost(from, rest, Board.NEVER);
                possible &= restCost != Board.NEVER;
                change += restCost - cost[from];
                routes[from] = rest;
                cost[from] = restCost;
                courierOf[delivery] = Insertion.NOBODY;
            }
        }
        for (int left = deliveries.length; possible && left > 0; left--) {
            int drawn = random.nextInt(left);
            int delivery = deliveries[drawn];
            deliveries[drawn] = deliveries[left - 1];
            change += move(delivery) ? insertion.added() : board.costOfLeavingOut(delivery);
        }
        if (!possible || change >= 0) {
            System.arraycopy(routesBefore, 0, routes, 0, routes.length);
            System.arraycopy(costBefore, 0, cost, 0, cost.length);
            System.arraycopy(courierBefore, 0, courierOf, 0, courierOf.length);
        }
    }

    /// Moves the delivery to where it costs least, if that is less than where it is.
    private boolean move(int delivery) {
        int from = courierOf[delivery];
        int[] rest = {};
        long restCost = 0;
        long now = board.costOfLeavingOut(delivery);
        if (from != Insertion.NOBODY) {
            rest = without(routes[from], delivery);
            restCost = cost(from, rest, Board.NEVER);
            now = cost[from] - restCost;
        }
        insertion.search(delivery, now);
        for (int courier : near.at(board.place[2 * delivery])) {
            if (courier == from) {
                insertion.tryWith(courier, rest, restCost);
            } else {
                insertion.tryWith(courier, routes[courier], cost[courier]);
            }
        }
        if (insertion.courier() == Insertion.NOBODY && from == Insertion.NOBODY) {
            // Nobody near can: perhaps none of them has a cool box.
            for (int courier : couriers) {
                insertion.tryWith(courier, routes[courier], cost[courier]);
            }
        }
        if (insertion.courier() == Insertion.NOBODY) {
            return false;
        }
        if (from != Insertion.NOBODY) {
            routes[from] = rest;
            cost[from] = restCost;
            changed[from] = true;
        }
        putIn(delivery);
        return true;
    }

    private void putIn(int delivery) {
        int courier = insertion.courier();
        if (courier != Insertion.NOBODY) {
            routes[courier] = insertion.with(routes[courier]);
            cost[courier] += insertion.added();
            courierOf[delivery] = courier;
            changed[courier] = true;
        }
    }

    private static int[] without(int[] stops, int delivery) {
        int[] rest = new int[stops.length - 2];
        int next = 0;
        for (int stop : stops) {
            if (stop / 2 != delivery) {
                rest[next++] = stop;
            }
        }
        return rest;
    }

    /// [Board#NEVER] if it is not possible, or not less than the limit.
    private long cost(int courier, int[] stops, long limit) {
        walk.start(courier);
        for (int stop : stops) {
            if (!walk.goTo(stop) || walk.cost() >= limit) {
                return Board.NEVER;
            }
        }
        return walk.total() < limit ? walk.total() : Board.NEVER;
    }

    /// Lets two couriers exchange what they would do last, wherever neither has a bag in hand.
    private boolean exchange(int one, int other) {
        int[] left = routes[one];
        int[] right = routes[other];
        if (seamBefore(left, left.length) < 0 && seamBefore(right, right.length) < 0) {
            return false;
        }
        long now = cost[one] + cost[other];
        for (int i = left.length; i >= 0; i = seamBefore(left, i)) {
            for (int j = right.length; j >= 0; j = seamBefore(right, j)) {
                if (left.length - i + right.length - j <= ALONE) {
                    continue;
                }
                int[] newLeft = joined(left, i, right, j);
                long leftCost = cost(one, newLeft, now);
                if (leftCost == Board.NEVER) {
                    continue;
                }
                int[] newRight = joined(right, j, left, i);
                long rightCost = cost(other, newRight, now - leftCost);
                if (rightCost != Board.NEVER) {
                    set(one, newLeft, leftCost);
                    set(other, newRight, rightCost);
                    return true;
                }
            }
        }
        return false;
    }

    private void set(int courier, int[] stops, long itsCost) {
        routes[courier] = stops;
        cost[courier] = itsCost;
        changed[courier] = true;
        for (int stop : stops) {
            if (board.isOpen(stop)) {
                courierOf[stop / 2] = courier;
            }
        }
    }

    private static int[] joined(int[] head, int to, int[] tail, int from) {
        int[] all = Arrays.copyOf(head, to + tail.length - from);
        System.arraycopy(tail, from, all, to, tail.length - from);
        return all;
    }

    /// The last place before this one behind which only whole deliveries lie that nobody is told of; -1 if there is
    /// none.
    private int seamBefore(int[] stops, int place) {
        int inHand = 0;
        for (int i = place - 1; i >= 0; i--) {
            if (!board.isOpen(stops[i])) {
                break;
            }
            inHand += board.isPickup(stops[i]) ? -1 : 1;
            if (inHand == 0) {
                return i;
            }
        }
        return -1;
    }

    int[] couriers() {
        return couriers;
    }

    int[] route(int courier) {
        return routes[courier];
    }
}

package io.yike.dispatch.assignment;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.UUID;

/// Finds where couriers who have nothing to do had best wait. The next orders are expected where the last ones came
/// from, so they stand well when somebody is near each of those stores.
///
/// That is the k-median problem, and local search that moves one courier at a time comes close to its best plan (V.
/// Arya et al., "Local search heuristics for k-median and facility location problems", SIAM Journal on Computing
/// 33, 2004). Riding there counts too: nobody is sent who would spare recipients less time than it takes.
///
/// @param stores where the orders of the last while came from, one entry for each
/// @param farthest a longer way counts as this one; so does one that does not exist
public record WaitingPlaces(TravelTimeMatrix ways, List<Integer> stores, long farthest) {

    private static final int PASSES = 3;

    public WaitingPlaces {
        stores = List.copyOf(stores);
    }

    /// Where each is to go; whoever stands well is left out.
    ///
    /// @param couriers where they are
    public Map<UUID, Integer> of(Map<UUID, Integer> couriers) {
        SequencedMap<UUID, Integer> byId = new TreeMap<>(couriers);
        List<UUID> ids = List.copyOf(byId.keySet());
        Watch watch =
                new Watch(byId.values().stream().mapToInt(Integer::intValue).toArray());
        boolean better = true;
        for (int pass = 0; better && pass < PASSES; pass++) {
            better = false;
            for (int courier = 0; courier < ids.size(); courier++) {
                better |= watch.move(courier);
            }
        }
        Map<UUID, Integer> moved = new HashMap<>();
        for (int courier = 0; courier < ids.size(); courier++) {
            if (watch.post[courier] != watch.start[courier]) {
                moved.put(ids.get(courier), watch.post[courier]);
            }
        }
        return moved;
    }

    private long way(int from, int to) {
        long way = ways.millis(from, to);
        return way == TravelTimeMatrix.NONE ? farthest : Math.min(way, farthest);
    }

    /// Who stands where, and who is the nearest to each store. Ten thousand couriers stand by the same few stores:
    /// whoever is the nearest to none spares recipients as much at a store as any other of these would, so that is
    /// counted once.
    private final class Watch {

        private static final int NOBODY = -1;

        private final int[] start;
        private final int[] post;
        /// Each store once, with how many orders came from it.
        private final int[] store;

        private final int[] orders;
        /// From each store to each.
        private final long[][] between;

        private final int[] nearest;
        private final int[] next;
        private final long[] first;
        private final long[] second;
        /// Of each store: what recipients wait if one more stands there.
        private final long[] withOneMore;

        private boolean isCounted;

        Watch(int[] start) {
            this.start = start;
            this.post = start.clone();
            Map<Integer, Integer> counted = new TreeMap<>();
            stores.forEach(place -> counted.merge(place, 1, Integer::sum));
            this.store = counted.keySet().stream().mapToInt(Integer::intValue).toArray();
            this.orders = counted.values().stream().mapToInt(Integer::intValue).toArray();
            this.between = Arrays.stream(store).mapToObj(this::waysFrom).toArray(long[][]::new);
            this.nearest = new int[store.length];
            this.next = new int[store.length];
            this.first = new long[store.length];
            this.second = new long[store.length];
            this.withOneMore = new long[store.length];
            for (int at = 0; at < store.length; at++) {
                look(at);
            }
        }

        private long[] waysFrom(int place) {
            return Arrays.stream(store).mapToLong(to -> way(place, to)).toArray();
        }

        /// Finds who is near the store.
        private void look(int at) {
            nearest[at] = NOBODY;
            next[at] = NOBODY;
            first[at] = farthest;
            second[at] = farthest;
            for (int courier = 0; courier < post.length; courier++) {
                meet(at, courier, way(post[courier], store[at]));
            }
        }

        /// Of those who are as near, the first one counts.
        private void meet(int at, int courier, long way) {
            if (way >= farthest) {
                return;
            }
            if (way < first[at] || (way == first[at] && courier < nearest[at])) {
                second[at] = first[at];
                next[at] = nearest[at];
                first[at] = way;
                nearest[at] = courier;
            } else if (way < second[at]) {
                second[at] = way;
                next[at] = courier;
            }
        }

        /// Sends the courier to the best place of all, unless they stand there.
        boolean move(int courier) {
            boolean isSpare = Arrays.stream(nearest).noneMatch(one -> one == courier);
            if (isSpare && !isCounted) {
                count();
            }
            int best = post[courier];
            long least = cost(courier, waysFrom(best), best);
            if (best != start[courier]) {
                long cost = cost(courier, waysFrom(start[courier]), start[courier]);
                if (cost < least) {
                    least = cost;
                    best = start[courier];
                }
            }
            for (int at = 0; at < store.length; at++) {
                long cost = isSpare
                        ? way(start[courier], store[at]) + withOneMore[at]
                        : cost(courier, between[at], store[at]);
                if (cost < least) {
                    least = cost;
                    best = store[at];
                }
            }
            if (best == post[courier]) {
                return false;
            }
            post[courier] = best;
            for (int at = 0; at < store.length; at++) {
                if (nearest[at] == courier || next[at] == courier) {
                    look(at);
                } else {
                    meet(at, courier, way(best, store[at]));
                }
            }
            isCounted = false;
            return true;
        }

        private void count() {
            for (int at = 0; at < store.length; at++) {
                withOneMore[at] = waiting(NOBODY, between[at]);
            }
            isCounted = true;
        }

        /// What recipients wait, and the courier rides, if they stood there.
        private long cost(int courier, long[] ways, int place) {
            return way(start[courier], place) + waiting(courier, ways);
        }

        /// What recipients wait if the courier had these ways to the stores.
        private long waiting(int courier, long[] ways) {
            long waiting = 0;
            for (int at = 0; at < store.length; at++) {
                long others = nearest[at] == courier ? second[at] : first[at];
                waiting += orders[at] * Math.min(others, ways[at]);
            }
            return waiting;
        }
    }
}

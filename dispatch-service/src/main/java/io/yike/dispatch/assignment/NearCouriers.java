package io.yike.dispatch.assignment;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;

/// Who could be first at a store, if they rode there at once. With ten thousand couriers on duty, those at the other
/// end of the city need not be asked about each bag.
final class NearCouriers {

    /// Of a neighbourhood everybody: who comes later than so many has never been the best.
    private static final int MOST = 200;

    private final Board board;
    private final int[] all;
    private final Map<Integer, int[]> byStore = new HashMap<>();

    /// @param all whom the plan can count on
    NearCouriers(Board board, int[] all) {
        this.board = board;
        this.all = all;
    }

    /// In no order that matters, but always the same.
    int[] at(int store) {
        return all.length <= MOST ? all : byStore.computeIfAbsent(store, this::nearest);
    }

    /// All pairs of couriers of whom one is near to a store of the other, each once.
    long[] pairs(int[][] routes) {
        if (all.length <= MOST) {
            return IntStream.range(0, all.length)
                    .boxed()
                    .flatMapToLong(
                            one -> IntStream.range(one + 1, all.length).mapToLong(other -> pair(all[one], all[other])))
                    .toArray();
        }
        return Arrays.stream(all)
                .boxed()
                .flatMapToLong(one -> Arrays.stream(routes[one])
                        .filter(stop -> board.isOpen(stop) && board.isPickup(stop))
                        .flatMap(stop -> Arrays.stream(at(board.place[stop])))
                        .filter(other -> other != one)
                        .mapToLong(other -> pair(Math.min(one, other), Math.max(one, other))))
                .sorted()
                .distinct()
                .toArray();
    }

    private static long pair(int one, int other) {
        return (long) one << Integer.SIZE | other;
    }

    static int one(long pair) {
        return (int) (pair >> Integer.SIZE);
    }

    static int other(long pair) {
        return (int) pair;
    }

    private int[] nearest(int store) {
        return Soonest.of(all, MOST, courier -> {
            long way = board.ways.millis(board.couriers.get(courier).place(), store);
            return way == TravelTimeMatrix.NONE ? Board.NEVER >> Integer.SIZE : board.freeAt[courier] + way;
        });
    }
}

package io.yike.store.ranking;

import io.yike.store.ranking.Bundle.Seat;
import io.yike.travel.Coordinate;
import io.yike.travel.Spot;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/// Stores by where they stand: bundles of neighbours, joined two by two up to the whole. A search comes to what is near
/// first, and passes by whatever is too far away to reach the place, or to serve it as soon as what it has found.
///
/// Readers never wait; one writer at a time. What a writer changes is a new tree that shares most of the old one.
final class StoreTree {

    private static final List<ToDoubleFunction<Seat>> AXES = List.of(
            seat -> seat.spot().x(),
            seat -> seat.spot().y(),
            seat -> seat.spot().z());

    private volatile @Nullable Part whole;

    /// Some neighbours.
    sealed interface Part permits Bundle, Fork {

        Bounds bounds();

        int size();

        /// Adds all of them.
        void seat(List<Seat> all);
    }

    static final class Fork implements Part {

        private final Part one;
        private final Part other;
        private final Bounds bounds;
        private final int size;
        /// The bounds of both sides: whoever passes by one of them need not fetch it.
        private final double[] sides = new double[2 * Bounds.FIGURES];

        Fork(Part one, Part other) {
            this.one = one;
            this.other = other;
            this.bounds = one.bounds().with(other.bounds());
            this.size = one.size() + other.size();
            one.bounds().write(sides, 0);
            other.bounds().write(sides, Bounds.FIGURES);
        }

        @Override
        public Bounds bounds() {
            return bounds;
        }

        @Override
        public int size() {
            return size;
        }

        @Override
        public void seat(List<Seat> all) {
            one.seat(all);
            other.seat(all);
        }

        /// One side has so much more than the other that searches go through many forks.
        boolean leans() {
            return Math.max(one.size(), other.size()) > size * 3 / 4 + 2 * Bundle.ROOM;
        }

        /// The nearer side first.
        private void visit(Look look) {
            double toOne = Bounds.metresFrom(look.from(), sides, 0);
            double toOther = Bounds.metresFrom(look.from(), sides, Bounds.FIGURES);
            if (toOne <= toOther) {
                visit(one, toOne, 0, look);
                visit(other, toOther, Bounds.FIGURES, look);
            } else {
                visit(other, toOther, Bounds.FIGURES, look);
                visit(one, toOne, 0, look);
            }
        }

        private void visit(Part side, double metres, int at, Look look) {
            Seeker seeker = look.seeker();
            if (metres <= seeker.within
                    && !seeker.passesBy(
                            metres, Bounds.farthestReach(sides, at), Bounds.shortestPreparation(sides, at))) {
                StoreTree.visit(side, look);
            }
        }
    }

    /// What looks for stores.
    abstract static class Seeker {

        /// In metres: whoever is farther away is of no interest. It may become less on the way.
        double within = Double.POSITIVE_INFINITY;

        /// Whether no store is of interest that is so far away or farther, reaches no farther and prepares no quicker.
        abstract boolean passesBy(double metres, double reachMetres, int preparationSeconds);

        /// Comes to a store that is of interest.
        ///
        /// @param mayServe false if a glance was enough to see that it does not
        abstract void meet(Outlet outlet, double metres, boolean mayServe);
    }

    record Look(Spot from, @Nullable Prefilter glance, boolean able, Seeker seeker) {}

    /// @param glance null if nothing speaks against a store at once
    /// @param able only those who may serve by that glance
    void visit(Coordinate place, @Nullable Prefilter glance, boolean able, Seeker seeker) {
        Part all = whole;
        if (all != null) {
            visit(all, new Look(Spot.of(place), glance, able, seeker));
        }
    }

    private static void visit(Part part, Look look) {
        switch (part) {
            case Bundle bundle -> bundle.meet(look);
            case Fork fork -> fork.visit(look);
        }
    }

    void add(Pin pin) {
        whole = whole == null ? Bundle.of(List.of(Seat.of(pin))) : with(whole, Seat.of(pin));
    }

    void remove(Pin pin) {
        whole = whole == null
                ? null
                : without(whole, pin, Spot.of(pin.outlet().store().profile().point()));
    }

    /// Seats all anew, as close together as they fit: worth it after many were added.
    void pack() {
        if (whole != null) {
            whole = packed(whole);
        }
    }

    private static Part with(Part part, Seat seat) {
        return switch (part) {
            case Bundle bundle when !bundle.isFull() -> bundle.with(seat);
            case Bundle bundle -> {
                List<Seat> seats = new ArrayList<>(Bundle.ROOM + 1);
                bundle.seat(seats);
                seats.add(seat);
                yield split(seats, seats.size() / 2);
            }
            case Fork fork -> {
                boolean toOne = fork.one.bounds().metresFrom(seat.spot())
                        <= fork.other.bounds().metresFrom(seat.spot());
                Fork grown =
                        toOne ? new Fork(with(fork.one, seat), fork.other) : new Fork(fork.one, with(fork.other, seat));
                yield grown.leans() ? packed(grown) : grown;
            }
        };
    }

    /// The part without the store; null if that was all.
    private static @Nullable Part without(Part part, Pin pin, Spot spot) {
        return switch (part) {
            case Bundle bundle
            when bundle == pin.bundle() -> {
                List<Seat> seats = new ArrayList<>(Bundle.ROOM);
                bundle.seat(seats);
                seats.removeIf(seat -> seat.pin() == pin);
                yield seats.isEmpty() ? null : Bundle.of(seats);
            }
            case Bundle bundle -> bundle;
            case Fork fork -> {
                Part one = reaches(fork.one, spot) ? without(fork.one, pin, spot) : fork.one;
                boolean gone = one == null || one.size() < fork.one.size();
                Part other = !gone && reaches(fork.other, spot) ? without(fork.other, pin, spot) : fork.other;
                yield one == null ? other : other == null ? one : new Fork(one, other);
            }
        };
    }

    private static boolean reaches(Part part, Spot spot) {
        return part.bounds().metresFrom(spot) == 0;
    }

    private static Part packed(Part part) {
        List<Seat> seats = new ArrayList<>(part.size());
        part.seat(seats);
        return packed(seats);
    }

    private static Part packed(List<Seat> seats) {
        int bundles = (seats.size() + Bundle.ROOM - 1) / Bundle.ROOM;
        return bundles == 1 ? Bundle.of(seats) : split(seats, bundles / 2 * Bundle.ROOM);
    }

    /// Across the longer side, so many on the one.
    private static Part split(List<Seat> seats, int first) {
        ToDoubleFunction<Seat> axis = AXES.getFirst();
        double longest = -1;
        for (ToDoubleFunction<Seat> each : AXES) {
            double from = Double.MAX_VALUE;
            double to = -Double.MAX_VALUE;
            for (Seat seat : seats) {
                from = Math.min(from, each.applyAsDouble(seat));
                to = Math.max(to, each.applyAsDouble(seat));
            }
            if (to - from > longest) {
                longest = to - from;
                axis = each;
            }
        }
        seats.sort(Comparator.comparingDouble(axis));
        return new Fork(
                packed(new ArrayList<>(seats.subList(0, first))),
                packed(new ArrayList<>(seats.subList(first, seats.size()))));
    }
}

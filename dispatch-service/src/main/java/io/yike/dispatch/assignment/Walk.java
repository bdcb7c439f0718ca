package io.yike.dispatch.assignment;

import io.yike.dispatch.assignment.Situation.AvailableCourier;

/// A courier on the way from stop to stop, and what it costs. It only ever costs more.
final class Walk {

    /// How many minutes of riding weigh as much as one of a recipient's waiting.
    private static final int RIDING_SHARE = 4;

    /// How many minutes of [Board#remoteness] weigh as much as one of a recipient's waiting.
    static final int REMOTENESS_SHARE = 2;

    /// By how many minutes of waiting whoever was busy all the time is passed over for somebody who had nothing to
    /// do.
    private static final long FAIRNESS = 3 * 60_000;

    /// How many minutes of a recipient's waiting weigh as much as one in which cold goods are under way without a
    /// cool box.
    private static final int COLD = 3;

    private final Board board;
    /// Of each delivery: when it left the store. Shared by walks that begin with the same stops.
    private final long[] fetched;

    private int courier;
    private TravelTimeMatrix ways;
    private int place;
    private boolean inStore;
    private boolean given;
    private int inHand;
    private int room;
    private int millilitres;
    private int grams;
    private long arrived;
    private long done;
    private long left;
    private long cost;

    Walk(Board board, long[] fetched) {
        this.board = board;
        this.fetched = fetched;
        this.ways = board.ways;
    }

    void start(int who) {
        AvailableCourier facts = board.couriers.get(who);
        courier = who;
        ways = board.waysOf[who];
        place = facts.place();
        inStore = false;
        given = false;
        inHand = 0;
        room = facts.room();
        millilitres = board.freeMillilitres[who];
        grams = board.freeGrams[who];
        arrived = 0;
        done = 0;
        left = board.freeAt[who];
        cost = 0;
    }

    void startAs(Walk other) {
        courier = other.courier;
        ways = other.ways;
        place = other.place;
        inStore = other.inStore;
        given = other.given;
        inHand = other.inHand;
        room = other.room;
        millilitres = other.millilitres;
        grams = other.grams;
        arrived = other.arrived;
        done = other.done;
        left = other.left;
        cost = other.cost;
    }

    /// Goes on, and says whether the stop can be made at all, and in time.
    boolean goTo(int stop) {
        board.work++;
        int to = board.place[stop];
        long way = to == place ? 0 : ways.millis(place, to);
        if (way == TravelTimeMatrix.NONE) {
            return false;
        }
        place = to;
        cost += way / RIDING_SHARE;
        if (board.isPickup(stop)) {
            return fetch(stop, way);
        }
        return handOver(stop, way);
    }

    /// Who fetches several bags at one store walks in and out once.
    private boolean fetch(int stop, long way) {
        boolean there = inStore && way == 0;
        if (board.isOpen(stop) && !canTake(stop / 2, way)) {
            return false;
        }
        if (!there) {
            arrived = left + way;
        }
        done = Math.max(there ? done : arrived + board.pickupHalf, board.time[stop]);
        left = done + board.pickupHalf;
        inStore = true;
        if (!board.isOpen(stop)) {
            return true;
        }
        fetched[stop / 2] = left;
        return arrived <= board.farthest && done <= board.endsAt[courier];
    }

    private boolean canTake(int delivery, long way) {
        if (room <= 0 || (inHand > 0 && !(inStore && way <= board.near)) || !board.suits(courier, delivery)) {
            return false;
        }
        room--;
        inHand++;
        Goods goods = board.goods[2 * delivery];
        millilitres -= goods.millilitres();
        grams -= goods.grams();
        if (!given) {
            given = true;
            cost += (long) (board.couriers.get(courier).busy() * FAIRNESS);
        }
        return millilitres >= 0 && grams >= 0;
    }

    private boolean handOver(int stop, long way) {
        arrived = left + way;
        done = arrived + board.dropoffHalf;
        left = done + board.dropoffHalf;
        inStore = false;
        room++;
        Goods goods = board.goods[stop];
        millilitres += goods.millilitres();
        grams += goods.grams();
        cost += board.costOfWaiting(done, board.time[stop]) * goods.urgency();
        if (!board.isOpen(stop)) {
            return done <= board.latest[stop];
        }
        inHand--;
        long ride = arrived - fetched[stop / 2];
        if (goods.cold() && !board.couriers.get(courier).vehicle().coolBox()) {
            cost += ride * COLD;
        }
        return ride <= board.longestRide(courier, stop / 2);
    }

    /// When the courier came to the last stop's place.
    long arrived() {
        return arrived;
    }

    /// When the last stop's bag was met or handed over.
    long done() {
        return done;
    }

    /// When the courier leaves the last stop.
    long left() {
        return left;
    }

    /// Whether the last stop was a store, from which another bag can be taken along.
    boolean inStore() {
        return inStore;
    }

    int place() {
        return place;
    }

    /// So far.
    long cost() {
        return cost;
    }

    /// When the last stop is done.
    long total() {
        return cost + board.remoteness(place) / REMOTENESS_SHARE;
    }
}

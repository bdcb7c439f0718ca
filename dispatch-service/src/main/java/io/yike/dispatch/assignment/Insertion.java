package io.yike.dispatch.assignment;

/// Finds where a delivery is best put in. Every place for its pickup and its drop-off among a courier's stops is
/// tried, the order of the others stays.
///
/// That is the neighbourhood of the classical insertion heuristics for pickup and delivery with time windows (J.-J.
/// Jaw, A. Odoni, H. Psaraftis, N. Wilson, "A heuristic algorithm for the multi-vehicle advance request dial-a-ride
/// problem with time windows", Transportation Research B 20 (3), 1986).
final class Insertion {

    static final int NOBODY = -1;

    private final Board board;
    private final Walk before;
    private final Walk carrying;
    private final Walk finishing;

    private int delivery;
    private int courier = NOBODY;
    private int pickupAt;
    private int dropoffAt;
    private long added;

    Insertion(Board board) {
        this.board = board;
        long[] fetched = new long[board.deliveries.size()];
        this.before = new Walk(board, fetched);
        this.carrying = new Walk(board, fetched);
        this.finishing = new Walk(board, fetched);
    }

    /// Begins for a delivery.
    ///
    /// @param most only places that cost less are found
    void search(int wanted, long most) {
        delivery = wanted;
        courier = NOBODY;
        added = most;
    }

    /// Looks whether this courier is better than those before.
    ///
    /// @param cost of the stops without the delivery
    void tryWith(int who, int[] stops, long cost) {
        if (!canBeBetter(who, stops)) {
            return;
        }
        before.start(who);
        for (int i = 0; i <= stops.length; i++) {
            fetchAt(i, who, stops, cost);
            if (i < stops.length && (!before.goTo(stops[i]) || before.cost() >= cost + added)) {
                return;
            }
        }
    }

    /// Whether they could, if they rode to the store at once and had nothing else to do. Spares most couriers a
    /// closer look.
    private boolean canBeBetter(int who, int[] stops) {
        int start = board.couriers.get(who).place();
        long way = board.waysOf[who].millis(start, board.place[2 * delivery]);
        if (way == TravelTimeMatrix.NONE) {
            return stops.length > 0;
        }
        int end = stops.length == 0 ? start : board.place[stops[stops.length - 1]];
        return board.leastCost(who, delivery, board.freeAt[who] + way)
                < added + board.remoteness(end) / Walk.REMOTENESS_SHARE;
    }

    private void fetchAt(int i, int who, int[] stops, long cost) {
        carrying.startAs(before);
        if (!carrying.goTo(2 * delivery)) {
            return;
        }
        for (int j = i; j <= stops.length && carrying.cost() < cost + added; j++) {
            finishing.startAs(carrying);
            if (finishing.goTo(2 * delivery + 1) && finish(j, stops, cost + added)) {
                courier = who;
                pickupAt = i;
                dropoffAt = j;
                added = finishing.total() - cost;
            }
            if (j == stops.length || !carrying.goTo(stops[j])) {
                return;
            }
        }
    }

    private boolean finish(int from, int[] stops, long limit) {
        for (int i = from; i < stops.length; i++) {
            if (finishing.cost() >= limit || !finishing.goTo(stops[i])) {
                return false;
            }
        }
        return finishing.total() < limit;
    }

    /// Who would bring it, or [#NOBODY].
    int courier() {
        return courier;
    }

    /// What it costs there.
    long added() {
        return added;
    }

    /// The courier's stops with the delivery.
    int[] with(int[] stops) {
        int[] all = new int[stops.length + 2];
        System.arraycopy(stops, 0, all, 0, pickupAt);
        all[pickupAt] = 2 * delivery;
        System.arraycopy(stops, pickupAt, all, pickupAt + 1, dropoffAt - pickupAt);
        all[dropoffAt + 1] = 2 * delivery + 1;
        System.arraycopy(stops, dropoffAt, all, dropoffAt + 2, stops.length - dropoffAt);
        return all;
    }
}

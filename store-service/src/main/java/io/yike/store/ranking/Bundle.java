package io.yike.store.ranking;

import io.yike.travel.Spot;
import java.time.Instant;
import java.util.List;

/// Up to 64 stores that are neighbours. What they have in common is kept as masks of 64 bits, one for each question:
/// who has an article, who takes orders, who is open. So one look answers for all of them, and the few that are left
/// are looked at one by one.
final class Bundle implements StoreTree.Part {

    static final int ROOM = 64;

    private static final int MINUTES = 15;

    /// Of a store: x, y, z, and its reach with its preparation.
    private static final int FACTS = 4;

    private final Bounds bounds;
    private final Pin[] pins;
    /// Where each store stands, how far it reaches and how quick it is: side by side, since most of what a search takes
    /// is the wait for memory.
    private final long[] facts;
    private final Stock stock;
    private volatile long taking;
    private volatile Hours hours = new Hours(Long.MIN_VALUE, 0);

    /// Who is open at some time of a quarter of an hour.
    private record Hours(long quarter, long open) {}

    private Bundle(int size, Bounds bounds, Stock stock) {
        this.bounds = bounds;
        this.pins = new Pin[size];
        this.facts = new long[FACTS * size];
        this.stock = stock;
    }

    private void seat(int place, Seat seat) {
        pins[place] = seat.pin();
        int at = FACTS * place;
        facts[at] = Double.doubleToRawLongBits(seat.spot().x());
        facts[at + 1] = Double.doubleToRawLongBits(seat.spot().y());
        facts[at + 2] = Double.doubleToRawLongBits(seat.spot().z());
        facts[at + 3] =
                (long) Float.floatToRawIntBits(Math.nextUp((float) seat.reach())) << Integer.SIZE | seat.preparation();
    }

    private float reach(int place) {
        return Float.intBitsToFloat((int) (facts[FACTS * place + 3] >>> Integer.SIZE));
    }

    private int preparation(int place) {
        return (int) facts[FACTS * place + 3];
    }

    private void seated() {
        for (int i = 0; i < pins.length; i++) {
            pins[i].stands(this, i);
            refresh(pins[i]);
        }
    }

    /// A store that is to be seated, with what is needed for it.
    record Seat(Pin pin, Spot spot, double reach, int preparation) {

        static Seat of(Pin pin) {
            var profile = pin.outlet().store().profile();
            return new Seat(pin, Spot.of(profile.point()), profile.reach().farthestMetres(profile.point()), (int)
                    profile.preparation().toSeconds());
        }

        Bounds bounds() {
            return new Bounds(spot.x(), spot.x(), spot.y(), spot.y(), spot.z(), spot.z(), reach, preparation);
        }
    }

    /// With what each of them has on its shelves, wherever it stood before.
    static Bundle of(List<Seat> seats) {
        Bounds bounds = seats.getFirst().bounds();
        for (Seat seat : seats) {
            bounds = bounds.with(seat.bounds());
        }
        Bundle bundle = new Bundle(seats.size(), bounds, new Stock());
        for (int i = 0; i < seats.size(); i++) {
            Pin pin = seats.get(i).pin();
            bundle.seat(i, seats.get(i));
            if (pin.bundle() != null) {
                bundle.stock.copy(pin.bundle().stock, pin.place(), i);
            }
        }
        bundle.seated();
        return bundle;
    }

    boolean isFull() {
        return pins.length == ROOM;
    }

    /// With one more, whose shelves are empty yet.
    Bundle with(Seat seat) {
        int size = pins.length;
        Bundle more = new Bundle(size + 1, bounds.with(seat.bounds()), stock);
        System.arraycopy(pins, 0, more.pins, 0, size);
        System.arraycopy(facts, 0, more.facts, 0, FACTS * size);
        more.seat(size, seat);
        more.seated();
        return more;
    }

    @Override
    public Bounds bounds() {
        return bounds;
    }

    @Override
    public int size() {
        return pins.length;
    }

    @Override
    public void seat(List<Seat> all) {
        for (Pin pin : pins) {
            all.add(Seat.of(pin));
        }
    }

    /// The store has changed in what does not move it.
    void refresh(Pin pin) {
        long mask = 1L << pin.place();
        taking = pin.outlet().mayTakeOrders() ? taking | mask : taking & ~mask;
    }

    Stock stock() {
        return stock;
    }

    void meet(StoreTree.Look look) {
        long all = -1L >>> (ROOM - pins.length);
        long able = look.glance() == null ? all : able(look.glance()) & all;
        Spot from = look.from();
        StoreTree.Seeker seeker = look.seeker();
        long candidates = look.able() ? able : all;
        long[] near = new long[Long.bitCount(candidates)];
        int count = 0;
        for (long left = candidates; left != 0; left &= left - 1) {
            int i = Long.numberOfTrailingZeros(left);
            double x = Double.longBitsToDouble(facts[FACTS * i]) - from.x();
            double y = Double.longBitsToDouble(facts[FACTS * i + 1]) - from.y();
            double z = Double.longBitsToDouble(facts[FACTS * i + 2]) - from.z();
            double square = x * x + y * y + z * z;
            // No way over the ground is shorter than the one through it.
            if (square <= seeker.within * seeker.within
                    && !seeker.passesBy(Math.sqrt(square), reach(i), preparation(i))) {
                // Bits of numbers above 0 are in the same order as the numbers; the last ones tell the place.
                near[count++] = (Double.doubleToRawLongBits(square) & -ROOM) | i;
            }
        }
        // Few are met before the others are of no interest any more: to sort them all would take longer.
        while (count > 0) {
            int nearest = 0;
            for (int each = 1; each < count; each++) {
                nearest = near[each] < near[nearest] ? each : nearest;
            }
            long next = near[nearest];
            near[nearest] = near[--count];
            double square = Double.longBitsToDouble(next & -ROOM);
            if (square > seeker.within * seeker.within) {
                return;
            }
            int i = (int) next & (ROOM - 1);
            double metres = Spot.overGround(Math.sqrt(square));
            if (!seeker.passesBy(metres, reach(i), preparation(i))) {
                seeker.meet(pins[i].outlet(), metres, (able >>> i & 1) != 0);
            }
        }
    }

    private long able(Prefilter glance) {
        long able = glance.having(stock);
        Instant now = glance.now();
        return now == null || able == 0 ? able : able & taking & openAround(now);
    }

    private long openAround(Instant now) {
        long quarter = Math.floorDiv(now.getEpochSecond(), MINUTES * 60);
        Hours known = hours;
        if (known.quarter != quarter) {
            known = new Hours(quarter, open(quarter));
            hours = known;
        }
        return known.open;
    }

    private long open(long quarter) {
        long open = 0;
        for (int i = 0; i < pins.length; i++) {
            for (int minute = 0; minute < MINUTES && (open >>> i & 1) == 0; minute++) {
                Instant at = Instant.ofEpochSecond((quarter * MINUTES + minute) * 60);
                open |= pins[i].outlet().store().keepsHoursAt(at) ? 1L << i : 0;
            }
        }
        return open;
    }
}

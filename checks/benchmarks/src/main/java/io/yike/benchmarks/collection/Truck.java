package io.yike.benchmarks.collection;

/// A crew's truck during one day. Times are working seconds since the start of the shift, and the working times are
/// recycling-service's defaults.
final class Truck {

    static final int SHIFT_SECONDS = 8 * 3_600 + 1_800;
    static final int PER_STOP = 300;
    static final int PER_BIN = 120;
    static final int UNLOADING = 900;
    static final int GRAMS = 6_000_000;
    static final int LITRES = 40_000;

    final Town town;
    final Waste waste;
    int place;
    int second;
    long metres;

    /// The part of the distance that leads to or from the plant or the depot.
    long haulMetres;

    int grams;
    int litres;
    boolean isDone;

    Truck(Town town, Waste waste) {
        this.town = town;
        this.waste = waste;
        place = town.depot;
    }

    boolean isEmpty() {
        return litres == 0;
    }

    boolean hasRoom() {
        return grams + waste.expectedGrams() <= GRAMS && litres + Waste.EXPECTED_LITRES <= LITRES;
    }

    /// The second by which it must be at the plant, to unload and be back at the depot.
    int lastArrival() {
        return SHIFT_SECONDS - UNLOADING - town.seconds[town.plant][town.depot];
    }

    boolean hasTimeFor(int point) {
        return second + town.seconds[place][point] + PER_STOP + PER_BIN + town.seconds[point][town.plant]
                <= lastArrival();
    }

    void collect(int point, int weighedGrams) {
        if (!hasRoom() || !hasTimeFor(point)) {
            throw new IllegalStateException("A plan exceeds a truck's capacity or shift");
        }
        driveTo(point);
        second += PER_STOP + PER_BIN;
        grams += weighedGrams;
        litres += Waste.EXPECTED_LITRES;
    }

    void unload() {
        driveTo(town.plant);
        second += UNLOADING;
        grams = 0;
        litres = 0;
    }

    void goHome() {
        driveTo(town.depot);
        isDone = true;
    }

    private void driveTo(int next) {
        second += town.seconds[place][next];
        metres += town.metres[place][next];
        haulMetres += Math.max(place, next) >= town.depot ? town.metres[place][next] : 0;
        place = next;
    }
}

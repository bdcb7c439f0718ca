package io.yike.city.register;

import io.yike.travel.Coordinate;
import java.util.List;
import java.util.function.ToDoubleFunction;

/// A rectangle in WGS 84 that a city lies in.
public record Area(double south, double west, double north, double east) {

    /// In degrees: a register of one street may name an outlet in the next town, and no city is wider than this.
    private static final double LEAST = 0.2;

    private static final double MOST = 3;

    /// So many times as far from the middle as three quarters of the outlets, one is still in the city.
    private static final double OUTSKIRTS = 5;

    static final Area EARTH = new Area(-90, -180, 90, 180);

    public Area {
        if (!(south <= north && west <= east)) {
            throw new IllegalArgumentException("south must not exceed north, nor west east");
        }
    }

    /// Where most of these places are: a few of them may be mistakes.
    static Area around(List<Degrees> places) {
        List<Degrees> valid = places.stream()
                .map(place -> place.areOnEarth() ? place : place.exchanged())
                .filter(Degrees::areOnEarth)
                .toList();
        if (valid.isEmpty()) {
            return EARTH;
        }
        double north = quantile(valid, Degrees::north, 0.5);
        double east = quantile(valid, Degrees::east, 0.5);
        double high = reach(quantile(valid, place -> Math.abs(place.north() - north), 0.75));
        double wide = reach(quantile(valid, place -> Math.abs(place.east() - east), 0.75));
        return new Area(north - high, east - wide, north + high, east + wide);
    }

    private static double reach(double ofMost) {
        return Math.clamp(OUTSKIRTS * ofMost, LEAST, MOST);
    }

    private static double quantile(List<Degrees> places, ToDoubleFunction<Degrees> figure, double share) {
        return places.stream()
                .mapToDouble(figure)
                .sorted()
                .skip((long) (share * places.size()))
                .findFirst()
                .orElseThrow();
    }

    /// With the neighbouring towns.
    public Area widened() {
        return new Area(south - LEAST, west - LEAST, north + LEAST, east + LEAST);
    }

    public boolean contains(Coordinate point) {
        return point.latitude() >= south
                && point.latitude() <= north
                && point.longitude() >= west
                && point.longitude() <= east;
    }
}

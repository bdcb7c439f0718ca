package io.yike.city.homes;

import io.yike.travel.Coordinate;
import java.util.List;

/// A place where people live.
///
/// @param weight its share of the people, relative to other homes of the same shape
/// @param isCertain whether the map marks it as a home, or it stands on residential land
public record Home(Shape shape, Coordinate centre, Outline outline, double weight, boolean isCertain) {

    public enum Shape {
        BUILDING,
        /// A piece of a residential street.
        STREET,
        /// A rectangle that stands for several homes.
        CELL
    }

    /// Distributes people by the homes' weights. Each remainder is carried to the next home, so the total is exact, and
    /// neighbours make up for each other's rounding.
    public static long[] share(long total, List<Home> homes) {
        double weights = 0;
        for (Home home : homes) {
            weights += home.weight();
        }
        long[] people = new long[homes.size()];
        double passed = 0;
        long assigned = 0;
        for (int i = 0; i < people.length; i++) {
            passed += homes.get(i).weight();
            people[i] = Math.round(total * (passed / weights)) - assigned;
            assigned += people[i];
        }
        return people;
    }
}

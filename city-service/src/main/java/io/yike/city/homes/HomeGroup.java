package io.yike.city.homes;

import io.yike.travel.Coordinate;
import java.util.List;
import java.util.stream.IntStream;

/// Some homes and their people.
///
/// @param homes the indexes of the homes
/// @param centre the centre of their people
public record HomeGroup(List<Integer> homes, Coordinate centre, long people) {

    /// Groups homes, of which at least one has people.
    static HomeGroup of(List<Integer> homes, List<Coordinate> places, long[] people) {
        double latitude = 0;
        double longitude = 0;
        long total = 0;
        for (int home : homes) {
            latitude += people[home] * places.get(home).latitude();
            longitude += people[home] * places.get(home).longitude();
            total += people[home];
        }
        return new HomeGroup(homes, new Coordinate(latitude / total, longitude / total), total);
    }

    /// Groups the homes that have people by the squares of a grid.
    static List<HomeGroup> bySquare(List<Coordinate> places, long[] people, double metres) {
        List<Integer> populated = IntStream.range(0, people.length)
                .filter(home -> people[home] > 0)
                .boxed()
                .toList();
        return new Squares<>(populated, places::get, metres)
                .groups().stream().map(homes -> of(homes, places, people)).toList();
    }
}

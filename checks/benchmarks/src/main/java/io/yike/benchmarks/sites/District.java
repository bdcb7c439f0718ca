package io.yike.benchmarks.sites;

import io.yike.benchmarks.InvalidInputException;
import io.yike.city.siting.Catchment;
import io.yike.osm.Earth;
import io.yike.travel.Coordinate;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/// The residents of a district by point. The file has a `NODE_COORD_SECTION` with latitudes and longitudes, then a
/// `DEMAND_SECTION` with resident counts in the same order.
record District(List<Coordinate> points, List<Long> residents) {

    /// The Earth radius that the data set's published results use.
    private static final double PUBLISHED_RADIUS_METRES = 6_378_100;

    /// A distance function between two points.
    interface Distance {

        double metres(Coordinate from, Coordinate to);
    }

    static District read(Path file) throws IOException {
        List<Coordinate> points = new ArrayList<>();
        List<Long> residents = new ArrayList<>();
        String section = "";
        int number = 0;
        for (String line : InvalidInputException.lines(file)) {
            number++;
            String[] words = line.strip().split("\\s+", -1);
            try {
                if (words[0].endsWith("_SECTION") || line.contains(":") || words[0].equals("EOF")) {
                    section = words[0];
                } else if (section.equals("NODE_COORD_SECTION")) {
                    double latitude = Double.parseDouble(words[words.length - 2]);
                    points.add(new Coordinate(latitude, Double.parseDouble(words[words.length - 1])));
                } else if (section.equals("DEMAND_SECTION") && !line.isBlank()) {
                    residents.add((long) Double.parseDouble(words[words.length - 1]));
                }
            } catch (IllegalArgumentException | ArrayIndexOutOfBoundsException _) {
                throw new InvalidInputException(file, number, "is no point of a district");
            }
        }
        if (points.isEmpty() || points.size() != residents.size()) {
            throw new InvalidInputException(
                    file, "has " + points.size() + " points, but residents for " + residents.size() + " of them");
        }
        return new District(points, residents);
    }

    List<Catchment> catchments(int[] sites, double metres, Distance distance) {
        return Arrays.stream(sites)
                .mapToObj(site -> {
                    Coordinate from = points.get(site);
                    double north = 1.01 * Math.toDegrees(metres / Earth.RADIUS_METRES);
                    int[] near = IntStream.range(0, points.size())
                            .filter(point -> Math.abs(points.get(point).latitude() - from.latitude()) <= north)
                            .filter(point -> point == site || distance.metres(from, points.get(point)) <= metres)
                            .toArray();
                    return new Catchment(
                            near,
                            Arrays.stream(near)
                                    .map(point -> (int) Math.round(from.metresTo(points.get(point))))
                                    .toArray());
                })
                .toList();
    }

    /// The spherical law of cosines with the angle rounded to `float`, which reproduces the published results exactly.
    static double publishedMetres(Coordinate from, Coordinate to) {
        double one = Math.toRadians(from.latitude());
        double other = Math.toRadians(to.latitude());
        double between = Math.toRadians(to.longitude() - from.longitude());
        double cosine = Math.sin(one) * Math.sin(other) + Math.cos(one) * Math.cos(other) * Math.cos(between);
        return (float) Math.acos(Math.min(1, cosine)) * PUBLISHED_RADIUS_METRES;
    }
}

package io.yike.benchmarks.collection;

import io.yike.benchmarks.InvalidInputException;
import io.yike.travel.Coordinate;
import io.yike.travel.Mode;
import io.yike.travel.StraightLineTravelTimes;
import io.yike.travel.TravelTime;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/// The recycling points, a depot in their middle, and a plant at their eastern edge. Places are numbered in that order.
final class Town {

    private static final String COMMA_OUTSIDE_QUOTES = ",(?=(?:[^\"]*\"[^\"]*\")*[^\"]*$)";
    private static final int MAX_POINTS = 5_000;

    final List<Coordinate> points;
    final int depot;
    final int plant;
    final int[][] seconds;
    final int[][] metres;

    private Town(List<Coordinate> points) {
        this.points = points;
        depot = points.size();
        plant = depot + 1;
        List<Coordinate> places = new ArrayList<>(points);
        places.add(new Coordinate(
                points.stream().mapToDouble(Coordinate::latitude).average().orElseThrow(),
                points.stream().mapToDouble(Coordinate::longitude).average().orElseThrow()));
        places.add(points.stream()
                .max(Comparator.comparingDouble(Coordinate::longitude))
                .orElseThrow());
        seconds = new int[places.size()][places.size()];
        metres = new int[places.size()][places.size()];
        for (int from = 0; from < places.size(); from++) {
            for (int to = 0; to < places.size(); to++) {
                TravelTime leg =
                        StraightLineTravelTimes.DEFAULTS.between(places.get(from), places.get(to), Mode.DRIVING);
                seconds[from][to] = (int) leg.duration().toSeconds();
                metres[from][to] = (int) leg.metres();
            }
        }
    }

    /// Returns points that are scattered evenly over 11 by 5 km.
    static Town generated(int points, long seed) {
        var random = new SplittableRandom(seed);
        return new Town(IntStream.range(0, points)
                .mapToObj(_ -> new Coordinate(41.14 + random.nextDouble(0.045), -8.69 + random.nextDouble(0.131)))
                .toList());
    }

    /// Reads a CSV file with a latitude and a longitude column. Rows with equal coordinates are one point.
    static Town read(Path file) throws IOException {
        List<String> lines = InvalidInputException.lines(file);
        List<String> header = List.of(lines.getFirst().toLowerCase(Locale.ROOT).split(COMMA_OUTSIDE_QUOTES, -1));
        int latitude = Math.max(header.indexOf("lat"), header.indexOf("latitude"));
        int longitude = Math.max(header.indexOf("lng"), header.indexOf("longitude"));
        if (latitude < 0 || longitude < 0) {
            throw new InvalidInputException(file, 1, "needs the columns lat and lng, or latitude and longitude");
        }
        Set<Coordinate> points = new LinkedHashSet<>();
        for (int line = 1; line < lines.size(); line++) {
            String[] cells = lines.get(line).split(COMMA_OUTSIDE_QUOTES, -1);
            try {
                if (!lines.get(line).isBlank()) {
                    points.add(
                            new Coordinate(Double.parseDouble(cells[latitude]), Double.parseDouble(cells[longitude])));
                }
            } catch (IllegalArgumentException | IndexOutOfBoundsException _) {
                throw new InvalidInputException(file, line + 1, "has no valid coordinates");
            }
        }
        if (points.isEmpty() || points.size() > MAX_POINTS) {
            throw new InvalidInputException(file, "must have 1 to " + MAX_POINTS + " places");
        }
        return new Town(List.copyOf(points));
    }
}

package io.yike.city.addresses;

import io.yike.osm.Earth;
import io.yike.travel.Coordinate;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiConsumer;

/// A grid index that finds the points of all sites near a position. Each point is packed into a long, with its grid
/// cell in the high bits and its running number in the low bits. The longs are sorted.
/// A tree of JTS takes 60 bytes for a point instead of 8.
final class PointGrid {

    private static final double CELLS_PER_DEGREE = 1_000;
    private static final int POINT_BITS = 26;
    private static final int COLUMN_BITS = 19;

    private final List<Site> sites;

    /// The number of each site's first point.
    private final int[] firstPointNumbers;

    private final long[] entries;

    PointGrid(List<Site> sites) {
        this.sites = sites;
        firstPointNumbers = new int[sites.size()];
        entries = new long[sites.stream().mapToInt(site -> site.points().size()).sum()];
        int number = 0;
        for (int index = 0; index < firstPointNumbers.length; index++) {
            Site site = sites.get(index);
            firstPointNumbers[index] = number;
            for (Site.Point point : site.points()) {
                Coordinate position = site.position(point);
                entries[number] = key(row(position.latitude()), column(position.longitude())) + number;
                number++;
            }
        }
        Arrays.sort(entries);
    }

    /// Visits every point within the distance, and possibly some beyond it.
    void visit(Coordinate centre, double metres, BiConsumer<Site, Site.Point> visitor) {
        double north = metres / Earth.METRES_PER_DEGREE;
        double east = Math.min(1, north / Math.cos(Math.toRadians(centre.latitude())));
        for (long row = row(centre.latitude() - north); row <= row(centre.latitude() + north); row++) {
            long end = key(row, column(centre.longitude() + east) + 1);
            int found = Arrays.binarySearch(entries, key(row, column(centre.longitude() - east)));
            for (int at = found < 0 ? -found - 1 : found; at < entries.length && entries[at] < end; at++) {
                int number = (int) (entries[at] & ((1L << POINT_BITS) - 1));
                int first = Arrays.binarySearch(firstPointNumbers, number);
                int index = first < 0 ? -first - 2 : first;
                Site site = sites.get(index);
                visitor.accept(site, site.points().get(number - firstPointNumbers[index]));
            }
        }
    }

    private static long row(double latitude) {
        return (long) (Math.max(0, latitude + 90) * CELLS_PER_DEGREE);
    }

    private static long column(double longitude) {
        return (long) (Math.max(0, longitude + 180) * CELLS_PER_DEGREE);
    }

    private static long key(long row, long column) {
        return ((row << COLUMN_BITS) + column) << POINT_BITS;
    }
}

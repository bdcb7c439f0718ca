package io.yike.travel.streets;

import io.yike.osm.Earth;
import io.yike.travel.Coordinate;
import java.util.DoubleSummaryStatistics;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Finds the nearest street with a grid of segments.
final class SegmentIndex {

    private static final double CELL_METRES = 60;

    /// The distance added to bridges and motorways when the nearest street is chosen, so that an address below a
    /// bridge joins the street on the ground.
    private static final double BRIDGE_HANDICAP_METRES = 40;

    private final EdgeShapes shapes;
    private final int[] access;
    private final double south;
    private final double west;
    private final double height;
    private final double width;
    private final int rows;
    private final int columns;

    /// For each cell, where its segments begin in `segments`.
    private final int[] first;

    private final int[] segments;

    SegmentIndex(EdgeShapes shapes, int[] access) {
        this.shapes = shapes;
        this.access = access;
        boolean isEmpty = shapes.size() == 0;
        DoubleSummaryStatistics latitudes =
                IntStream.range(0, shapes.size()).mapToDouble(shapes::latitude).summaryStatistics();
        DoubleSummaryStatistics longitudes =
                IntStream.range(0, shapes.size()).mapToDouble(shapes::longitude).summaryStatistics();
        south = isEmpty ? 0 : latitudes.getMin();
        west = isEmpty ? 0 : longitudes.getMin();
        double tall = isEmpty ? 0 : latitudes.getMax() - south;
        double wide = isEmpty ? 0 : longitudes.getMax() - west;
        // Choose a cell size that gives at most about two cells per point, however far apart the points are.
        double side = Math.sqrt(tall * wide / (2.0 * shapes.size() + 1));
        height = Math.max(side, CELL_METRES / Earth.METRES_PER_DEGREE);
        width = Math.max(side, CELL_METRES / Earth.metresPerDegreeEast(south));
        rows = 1 + (int) (tall / height);
        columns = 1 + (int) (wide / width);
        first = new int[rows * columns + 1];
        forEach((cell, _) -> first[cell + 1]++);
        for (int cell = 0; cell + 1 < first.length; cell++) {
            first[cell + 1] += first[cell];
        }
        segments = new int[first[first.length - 1]];
        int[] filled = first.clone();
        forEach((cell, segment) -> segments[filled[cell]++] = segment);
    }

    private interface Entry {

        void put(int cell, int segment);
    }

    /// Visits the cells that each segment crosses, row by row.
    private void forEach(Entry entry) {
        for (int segment = 0; segment < shapes.size(); segment++) {
            if (!shapes.startsSegment(segment) || (access[shapes.edge(segment)] & Access.NO_STOPPING) != 0) {
                continue;
            }
            double latitude = shapes.latitude(segment);
            double longitude = shapes.longitude(segment);
            double north = shapes.latitude(segment + 1) - latitude;
            double east = shapes.longitude(segment + 1) - longitude;
            int lastRow = row(Math.max(latitude, shapes.latitude(segment + 1)));
            for (int row = row(Math.min(latitude, shapes.latitude(segment + 1))); row <= lastRow; row++) {
                double enters = north == 0 ? 0 : Math.clamp((south + row * height - latitude) / north, 0.0, 1.0);
                double leaves = north == 0 ? 1 : Math.clamp((south + (row + 1) * height - latitude) / north, 0.0, 1.0);
                int one = column(longitude + enters * east);
                int other = column(longitude + leaves * east);
                for (int column = Math.min(one, other); column <= Math.max(one, other); column++) {
                    entry.put(row * columns + column, segment);
                }
            }
        }
    }

    private int row(double latitude) {
        return Math.clamp((long) Math.floor((latitude - south) / height), 0, rows - 1);
    }

    private int column(double longitude) {
        return Math.clamp((long) Math.floor((longitude - west) / width), 0, columns - 1);
    }

    @Nullable Snap nearest(Coordinate point, double withinMetres, IntPredicate isUsable) {
        Search search = new Search(point, withinMetres, isUsable);
        int ownCell = row(point.latitude()) * columns + column(point.longitude());
        // The point's own cell usually narrows the radius to a few metres.
        search.scan(ownCell);
        double radius = Math.min(withinMetres, search.best);
        double north = radius / Earth.METRES_PER_DEGREE;
        double east = radius / search.metresPerDegreeEast;
        int lastColumn = column(point.longitude() + east);
        for (int row = row(point.latitude() - north); row <= row(point.latitude() + north); row++) {
            for (int column = column(point.longitude() - east); column <= lastColumn; column++) {
                if (row * columns + column != ownCell) {
                    search.scan(row * columns + column);
                }
            }
        }
        return search.result();
    }

    private final class Search {

        private final Coordinate point;
        private final double withinMetres;
        private final IntPredicate isUsable;
        private final double metresPerDegreeEast;
        private double best = Double.POSITIVE_INFINITY;
        private int bestSegment = -1;
        private double bestMetres;
        private double bestShare;

        Search(Coordinate point, double withinMetres, IntPredicate isUsable) {
            this.point = point;
            this.withinMetres = withinMetres;
            this.isUsable = isUsable;
            this.metresPerDegreeEast = Earth.metresPerDegreeEast(point.latitude());
        }

        void scan(int cell) {
            for (int i = first[cell]; i < first[cell + 1]; i++) {
                int segment = segments[i];
                int edge = shapes.edge(segment);
                if (!isUsable.test(edge)) {
                    continue;
                }
                double x = (shapes.longitude(segment) - point.longitude()) * metresPerDegreeEast;
                double y = (shapes.latitude(segment) - point.latitude()) * Earth.METRES_PER_DEGREE;
                double dx = (shapes.longitude(segment + 1) - point.longitude()) * metresPerDegreeEast - x;
                double dy = (shapes.latitude(segment + 1) - point.latitude()) * Earth.METRES_PER_DEGREE - y;
                double square = dx * dx + dy * dy;
                double share = square == 0 ? 0 : Math.clamp(-(x * dx + y * dy) / square, 0.0, 1.0);
                x += share * dx;
                y += share * dy;
                double metres = Math.sqrt(x * x + y * y);
                double score = metres + ((access[edge] & Access.NO_DOORS) == 0 ? 0 : BRIDGE_HANDICAP_METRES);
                if (metres < withinMetres && (score < best || (score == best && segment < bestSegment))) {
                    best = score;
                    bestSegment = segment;
                    bestMetres = metres;
                    bestShare = share;
                }
            }
        }

        @Nullable Snap result() {
            if (bestSegment < 0) {
                return null;
            }
            int start = shapes.along(bestSegment);
            int along = start + (int) Math.round(bestShare * (shapes.along(bestSegment + 1) - start));
            return new Snap(shapes.edge(bestSegment), (int) Math.round(100 * bestMetres), along);
        }
    }
}

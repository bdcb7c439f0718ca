package io.yike.demo.city.district;

import io.yike.osm.Earth;
import io.yike.travel.Coordinate;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/// The district's own coordinate system. Columns count streets from the west and rows from the south; fractions lie
/// inside the blocks. Crossings are shifted randomly, so that the grid looks irregular.
final class Grid {

    /// The number of streets in each direction.
    static final int STREETS = 10;

    private static final double BLOCK_METRES = 330;
    private static final double JITTER_METRES = 45;
    private static final Coordinate CENTRE = new Coordinate(31.2304, 121.4737);
    private static final int OVAL_CORNERS = 24;
    private static final int PATCH_CORNERS = 72;

    /// The offsets of the crossings from the centre in metres, by row and column.
    private final double[][] north = new double[STREETS][STREETS];

    private final double[][] east = new double[STREETS][STREETS];

    Grid(long seed) {
        var random = SeededRandom.of(seed, "streets");
        double middle = (STREETS - 1) / 2.0;
        for (int row = 0; row < STREETS; row++) {
            for (int column = 0; column < STREETS; column++) {
                north[row][column] = (row - middle) * BLOCK_METRES + random.between(-JITTER_METRES, JITTER_METRES);
                east[row][column] = (column - middle) * BLOCK_METRES + random.between(-JITTER_METRES, JITTER_METRES);
            }
        }
    }

    Coordinate at(double column, double row) {
        double x = Math.clamp(column, 0, STREETS - 1);
        double y = Math.clamp(row, 0, STREETS - 1);
        double toNorth = interpolate(north, x, y) + (row - y) * BLOCK_METRES;
        double toEast = interpolate(east, x, y) + (column - x) * BLOCK_METRES;
        return new Coordinate(
                CENTRE.latitude() + toNorth / Earth.METRES_PER_DEGREE,
                CENTRE.longitude() + toEast / (Earth.METRES_PER_DEGREE * Math.cos(Math.toRadians(CENTRE.latitude()))));
    }

    /// A rectangle by its centre and its size in blocks.
    List<Coordinate> rectangle(double column, double row, double width, double depth) {
        return List.of(
                at(column - width / 2, row - depth / 2),
                at(column + width / 2, row - depth / 2),
                at(column + width / 2, row + depth / 2),
                at(column - width / 2, row + depth / 2));
    }

    List<Coordinate> oval(double column, double row, double width, double depth) {
        return IntStream.range(0, OVAL_CORNERS)
                .mapToDouble(corner -> 2 * Math.PI * corner / OVAL_CORNERS)
                .mapToObj(angle -> at(column + width / 2 * Math.cos(angle), row + depth / 2 * Math.sin(angle)))
                .toList();
    }

    /// An oval with an uneven edge, as of a wood or a lake.
    List<Coordinate> patch(double column, double row, double width, double depth) {
        var outline = new ArrayList<Coordinate>();
        for (int corner = 0; corner < PATCH_CORNERS; corner++) {
            double angle = 2 * Math.PI * corner / PATCH_CORNERS;
            double reach = 0.5 + 0.055 * Math.sin(3 * angle + column) + 0.03 * Math.sin(5 * angle + row);
            outline.add(at(column + width * reach * Math.cos(angle), row + depth * reach * Math.sin(angle)));
        }
        return outline;
    }

    private static double interpolate(double[][] values, double x, double y) {
        int column = Math.min((int) x, STREETS - 2);
        int row = Math.min((int) y, STREETS - 2);
        double across = x - column;
        double up = y - row;
        return (1 - up) * ((1 - across) * values[row][column] + across * values[row][column + 1])
                + up * ((1 - across) * values[row + 1][column] + across * values[row + 1][column + 1]);
    }
}

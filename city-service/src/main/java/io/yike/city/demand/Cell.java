package io.yike.city.demand;

import io.yike.travel.Coordinate;

/// A map cell of 0.0025°, about 240 × 280 m in Shanghai.
///
/// @param row the latitude in cells, rounded down
/// @param column the longitude in cells, rounded down
public record Cell(int row, int column) implements Comparable<Cell> {

    private static final double PER_DEGREE = 400;

    /// The length of each side.
    public static final double DEGREES = 1 / PER_DEGREE;

    /// The number of cells along each side of a square.
    private static final int PER_SQUARE = 4;

    public static Cell of(Coordinate place) {
        return new Cell(
                (int) Math.floor(place.latitude() * PER_DEGREE), (int) Math.floor(place.longitude() * PER_DEGREE));
    }

    public Coordinate centre() {
        return new Coordinate((2 * row + 1) / (2 * PER_DEGREE), (2 * column + 1) / (2 * PER_DEGREE));
    }

    public Square square() {
        return new Square(
                Math.floorDiv(row + PER_SQUARE / 2, PER_SQUARE), Math.floorDiv(column + PER_SQUARE / 2, PER_SQUARE));
    }

    @Override
    public int compareTo(Cell other) {
        return row == other.row ? Integer.compare(column, other.column) : Integer.compare(row, other.row);
    }

    /// A map square of 0.01° around a point with two decimals. store-service rounds an order's destination to the same
    /// points.
    ///
    /// @param row the latitude of its centre, in hundredths of a degree
    /// @param column the longitude of its centre, in hundredths of a degree
    public record Square(int row, int column) implements Comparable<Square> {

        public Coordinate centre() {
            return new Coordinate(row / 100.0, column / 100.0);
        }

        @Override
        public int compareTo(Square other) {
            return row == other.row ? Integer.compare(column, other.column) : Integer.compare(row, other.row);
        }
    }
}

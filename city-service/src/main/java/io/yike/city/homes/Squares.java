package io.yike.city.homes;

import io.yike.osm.Box;
import io.yike.osm.Earth;
import io.yike.travel.Coordinate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Sorts items into the squares of a grid, to group them or to find those near a point.
final class Squares<T> {

    private final Function<T, Coordinate> position;
    private final double height;
    private final double width;
    private final double perDegreeEast;
    private final Map<Square, List<T>> squares = new LinkedHashMap<>();

    private record Square(int row, int column) {

        /// The default hash of two small numbers collides for most squares of a large grid.
        @Override
        public int hashCode() {
            return row * 92_821 + column;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Square square && square.row == row && square.column == column;
        }
    }

    Squares(List<T> items, Function<T, Coordinate> position, double metres) {
        this.position = position;
        this.height = metres / Earth.METRES_PER_DEGREE;
        // One scale for all items keeps distances symmetric. Rounding keeps the grid the same across a city.
        double latitude =
                items.isEmpty() ? 0 : Math.rint(position.apply(items.getFirst()).latitude());
        this.perDegreeEast = Earth.metresPerDegreeEast(latitude);
        this.width = metres / perDegreeEast;
        for (T item : items) {
            squares.computeIfAbsent(square(position.apply(item)), _ -> new ArrayList<>())
                    .add(item);
        }
    }

    private Square square(Coordinate point) {
        return new Square((int) Math.floor(point.latitude() / height), (int) Math.floor(point.longitude() / width));
    }

    /// Returns the items of each square that has any.
    Collection<List<T>> groups() {
        return squares.values();
    }

    /// Returns the square that contains a point.
    Box box(Coordinate point) {
        Square square = square(point);
        return new Box(
                square.row * height, square.column * width, (square.row + 1) * height, (square.column + 1) * width);
    }

    /// Visits the items within a straight line of `metres`.
    void visit(Coordinate centre, double metres, Consumer<T> visitor) {
        int rows = (int) Math.ceil(metres / Earth.METRES_PER_DEGREE / height);
        int columns = (int) Math.ceil(metres / perDegreeEast / width);
        Square middle = square(centre);
        for (int row = middle.row - rows; row <= middle.row + rows; row++) {
            for (int column = middle.column - columns; column <= middle.column + columns; column++) {
                for (T item : squares.getOrDefault(new Square(row, column), List.of())) {
                    Coordinate point = position.apply(item);
                    double north = (point.latitude() - centre.latitude()) * Earth.METRES_PER_DEGREE;
                    double east = (point.longitude() - centre.longitude()) * perDegreeEast;
                    if (north * north + east * east <= metres * metres) {
                        visitor.accept(item);
                    }
                }
            }
        }
    }

    List<T> near(Coordinate centre, double metres) {
        List<T> near = new ArrayList<>();
        visit(centre, metres, near::add);
        return near;
    }
}

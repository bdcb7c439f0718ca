package io.yike.benchmarks.dispatch;

import io.yike.benchmarks.InvalidInputException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// An instance of the Meal Delivery Routing Problem: a day of orders, restaurants and couriers. Distances are in metres
/// and times in whole minutes.
///
/// Source: D. Reyes, A. Erera, M. Savelsbergh, S. Sahasrabudhe, R. O'Neil, "The Meal Delivery Routing Problem" (2018),
/// and the files of `grubhub/mdrplib`, which are tab-separated with a header row.
///
/// @param pickupMinutes the time that a courier spends at a restaurant
/// @param dropoffMinutes the time that a courier spends at a door
record MealDelivery(
        String name,
        double metresPerMinute,
        int pickupMinutes,
        int dropoffMinutes,
        double payPerOrder,
        double guaranteedPayPerHour,
        List<Order> orders,
        List<Courier> couriers) {

    /// One week. No published instance is longer.
    private static final int LAST_MINUTE = 7 * 24 * 60;

    /// Planar coordinates in metres.
    record Place(double x, double y) {}

    /// @param placedAt the minute at which the order becomes visible to the dispatcher
    /// @param readyAt the minute at which the restaurant has the order ready
    record Order(String id, Place restaurant, String restaurantId, Place door, int placedAt, int readyAt) {}

    /// @param onAt the minute at which the shift begins, at `start`
    /// @param offAt the last minute at which the courier picks up an order
    record Courier(String id, Place start, int onAt, int offAt) {}

    /// Returns the travel time in whole minutes, rounded up.
    int minutes(Place from, Place to) {
        return (int) Math.ceil(Math.hypot(from.x() - to.x(), from.y() - to.y()) / metresPerMinute);
    }

    /// @throws InvalidInputException with the file and line, if the input is not in the data set's format
    static MealDelivery read(Path directory) throws IOException {
        Row parameters = rows(directory.resolve("instance_parameters.txt"), 7).getFirst();
        Map<String, Place> restaurants = new HashMap<>();
        for (Row row : rows(directory.resolve("restaurants.txt"), 3)) {
            restaurants.put(row.cells[0], row.place());
        }
        List<Order> orders = new ArrayList<>();
        for (Row row : rows(directory.resolve("orders.txt"), 6)) {
            Place restaurant = restaurants.get(row.cells[4]);
            if (restaurant == null) {
                throw row.malformed("the order is of an unknown restaurant '" + row.cells[4] + "'");
            }
            orders.add(new Order(
                    row.cells[0],
                    restaurant,
                    row.cells[4],
                    row.place(),
                    row.minute(3, "placement"),
                    row.minute(5, "ready")));
        }
        List<Courier> couriers = new ArrayList<>();
        for (Row row : rows(directory.resolve("couriers.txt"), 5)) {
            couriers.add(new Courier(row.cells[0], row.place(), row.minute(3, "on"), row.minute(4, "off")));
        }
        double metresPerMinute = parameters.number(0, "metres per minute");
        if (metresPerMinute <= 0) {
            throw parameters.malformed("metres per minute must be more than 0");
        }
        return new MealDelivery(
                String.valueOf(directory.toAbsolutePath().normalize().getFileName()),
                metresPerMinute,
                parameters.minute(1, "pickup service"),
                parameters.minute(2, "dropoff service"),
                parameters.number(5, "pay per order"),
                parameters.number(6, "guaranteed pay"),
                List.copyOf(orders),
                List.copyOf(couriers));
    }

    /// One line of a tab-separated file.
    @SuppressWarnings("ArrayRecordComponent") // Rows are never compared.
    private record Row(Path file, int line, String[] cells) {

        Place place() throws InvalidInputException {
            return new Place(number(1, "x"), number(2, "y"));
        }

        double number(int cell, String cellName) throws InvalidInputException {
            try {
                double number = Double.parseDouble(cells[cell].strip());
                if (Double.isFinite(number)) {
                    return number;
                }
            } catch (NumberFormatException _) {
                // Reported below, like a number that is not finite.
            }
            throw malformed(cellName + " is not a number: '" + cells[cell] + "'");
        }

        int minute(int cell, String cellName) throws InvalidInputException {
            double minute = number(cell, cellName);
            if (minute != Math.rint(minute) || minute < 0 || minute > LAST_MINUTE) {
                throw malformed(
                        cellName + " is not a whole minute between 0 and " + LAST_MINUTE + ": '" + cells[cell] + "'");
            }
            return (int) minute;
        }

        InvalidInputException malformed(String why) {
            return new InvalidInputException(file, line, why);
        }
    }

    /// Reads the rows after the header, and fails if there are none.
    private static List<Row> rows(Path file, int cells) throws IOException {
        List<String> lines = InvalidInputException.lines(file);
        List<Row> rows = new ArrayList<>();
        for (int line = 1; line < lines.size(); line++) {
            if (lines.get(line).isBlank()) {
                continue;
            }
            Row row = new Row(file, line + 1, lines.get(line).split("\t", -1));
            if (row.cells.length < cells) {
                throw row.malformed("has " + row.cells.length + " tab-separated cells instead of " + cells);
            }
            rows.add(row);
        }
        if (rows.isEmpty()) {
            throw new InvalidInputException(file, "has a heading, but no line behind it");
        }
        return rows;
    }
}

package io.yike.benchmarks.orders;

import io.yike.facts.CityFacts;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// The CSV files of `bench wide`. Each number of rows is that of the full size.
final class WideFiles {

    static final List<String> MATERIALS = List.of("glass", "paper", "plastic");

    private static final List<String> TOOLS =
            List.of("Drill Saw Ladder Sander Hammer Clamp Wrench Pump Tent Mixer".split(" ", -1));
    private static final List<String> GOODS =
            List.of("Rice Beans Pasta Soap Milk Tea Flour Sugar Salt Honey".split(" ", -1));
    private static final int CATALOGUE_ITEMS = 2_000;

    /// The side of the square that holds all places.
    private static final double DEGREES = 0.025;

    private final Random random = new Random(1);
    private final CityFacts.Point centre;
    private final LocalDate today;
    private final int percent;

    WideFiles(CityFacts.Point centre, LocalDate today, int percent) {
        this.centre = centre;
        this.today = today;
        this.percent = percent;
    }

    int scaled(int atFullSize) {
        return Math.ceilDiv(atFullSize * percent, 100);
    }

    String population() {
        return csv("lat,lng,people", scaled(20_000), i -> place() + "," + (1 + i % 20));
    }

    String outlets() {
        return csv("name,lat,lng,category", scaled(2_000), i -> "Pharmacy " + i + "," + place() + ",pharmacy");
    }

    String spaces() {
        return csv("name,lat,lng", scaled(500), i -> "Space " + i + "," + place());
    }

    String addresses() {
        return csv("address,lat,lng", scaled(20_000), i -> "Rua Nova " + i + "," + place());
    }

    /// Two units for each tool.
    String tools() {
        return csv(
                "Name,Label,Category",
                scaled(10_000),
                i -> String.format(Locale.ROOT, "%s model %d,T%05d,%1$ss", TOOLS.get(i / 2 % 10), i / 2, i));
    }

    String borrowers() {
        return csv(
                "Name,Member number,Phone",
                scaled(5_000),
                i -> String.format(Locale.ROOT, "Maria Silva %d,M%1$05d,91%1$07d", i));
    }

    /// One loan in ten is overdue.
    String loans() {
        return csv(
                "Label,Member number,Name,Start,Due",
                scaled(5_000),
                i -> String.format(
                        Locale.ROOT,
                        "T%05d,M%05d,Maria Silva %2$d,%s,%s",
                        2 * i,
                        i,
                        today.minusDays(10),
                        today.plusDays(i % 10 == 0 ? -2 : 1 + i % 14)));
    }

    String branches() {
        return csv(
                "reference,name,address,latitude,longitude,hours,autoAccept",
                scaled(400),
                i -> String.format(Locale.ROOT, "%03d,Branch %1$d,Rua Velha %1$d,%s,24h,yes", i, place()));
    }

    /// Every branch gets all items, so their number is the same at every size.
    String catalogue() {
        return csv("branch,sku,name,price", CATALOGUE_ITEMS, i -> "," + item(i));
    }

    String items() {
        return csv("sku,name,price", scaled(20_000), i -> item(CATALOGUE_ITEMS + i));
    }

    private static String item(int i) {
        return String.format(Locale.ROOT, "sku%d,%s brand %1$d,%d.50", i, GOODS.get(i % 10), 1 + i % 9);
    }

    String couriers() {
        return csv("name,phone,capacity", scaled(2_000), i -> String.format(Locale.ROOT, "Rui Costa %d,92%1$07d,2", i));
    }

    String members() {
        return csv(
                "reference,name,household,subsidy",
                scaled(5_000),
                i -> String.format(Locale.ROOT, "A-%05d,Ana Sousa %1$d,%1$d,2.00", i));
    }

    String bulkyItems() {
        return csv("name,fee", scaled(500), i -> "Sofa " + i + ",40");
    }

    /// A bin for each material at each point.
    String points() {
        return csv("Site number,Name,Latitude,Longitude,Material,Volume,Schedule", scaled(6_000), i -> {
            String point = String.format(Locale.ROOT, "S%05d,Rua Nova %1$d,%s,", i, place());
            return MATERIALS.stream()
                    .map(material -> point + material + ",2500,twice a week")
                    .collect(Collectors.joining("\n"));
        });
    }

    Map<String, Double> point() {
        return Map.of("lat", near(centre.lat()), "lng", near(centre.lng()));
    }

    private String place() {
        return String.format(Locale.ROOT, "%.6f,%.6f", near(centre.lat()), near(centre.lng()));
    }

    private double near(double degrees) {
        return degrees + DEGREES * (random.nextDouble() - 0.5);
    }

    private static String csv(String header, int rows, IntFunction<String> row) {
        return IntStream.range(0, rows).mapToObj(row).collect(Collectors.joining("\n", header + "\n", "\n"));
    }
}

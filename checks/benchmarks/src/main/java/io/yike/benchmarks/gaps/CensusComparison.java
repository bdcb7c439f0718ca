package io.yike.benchmarks.gaps;

import io.yike.benchmarks.InvalidInputException;
import io.yike.city.homes.Gaps;
import io.yike.city.homes.Home;
import io.yike.city.homes.HomeGroup;
import io.yike.city.homes.HomeReader;
import io.yike.city.homes.MapHomes;
import io.yike.city.reach.CategoryOutlets;
import io.yike.city.reach.GapMap;
import io.yike.city.reach.Pace;
import io.yike.city.reach.Streets;
import io.yike.city.reach.Walk.Verdict;
import io.yike.travel.Coordinate;
import io.yike.travel.streets.StreetMap;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/// Compares the coverage of an estimated population with that of a census.
///
/// All populations live in the same homes, so only their distribution differs. The census gives each cell its true
/// people. The baseline gives every cell the same number.
final class CensusComparison {

    private static final List<String> OUTLET_COLUMNS = List.of("schools", "healthcare");
    private static final List<Integer> MINUTES = List.of(5, 10, 15);

    /// A home that is farther from every cell's centre lies outside the census.
    private static final double CELL_METRES = 210;

    private static final int TOP_GAPS = 10;

    private final Streets streets;
    private final MapHomes map;
    private final List<CensusCell> cells;
    private final List<Coordinate> places = new ArrayList<>();
    private final long[] counted;
    private final long[] estimated;
    private final long[] even;

    private record CensusCell(Coordinate centre, long people, List<String> outlets, List<Home> homes) {}

    CensusComparison(Path extract, Path census) throws IOException {
        cells = read(census);
        streets = new Streets(StreetMap.read(extract, Runtime.getRuntime().maxMemory()));
        map = HomeReader.read(extract, null);
        for (Home home : map.homes()) {
            cells.stream()
                    .filter(cell ->
                            Math.abs(cell.centre().latitude() - home.centre().latitude()) < 0.002)
                    .filter(cell -> cell.centre().metresTo(home.centre()) <= CELL_METRES)
                    .min(Comparator.comparingDouble(cell -> cell.centre().metresTo(home.centre())))
                    .ifPresent(cell -> cell.homes().add(home));
        }
        List<Home> homes = cells.stream().flatMap(cell -> cell.homes().stream()).toList();
        if (homes.isEmpty()) {
            throw new InvalidInputException(census, "has no cell near a home of the extract");
        }
        // The people of a cell without homes live at its centre, where the estimate has none.
        homes.forEach(home -> places.add(home.centre()));
        cells.stream().filter(cell -> cell.homes().isEmpty()).forEach(cell -> places.add(cell.centre()));
        long total = cells.stream().mapToLong(CensusCell::people).sum();
        estimated = Arrays.copyOf(Home.share(total, homes), places.size());
        counted = new long[places.size()];
        even = new long[places.size()];
        int next = 0;
        int nextEmpty = homes.size();
        for (CensusCell cell : cells) {
            int count = cell.homes().size();
            if (count == 0) {
                counted[nextEmpty] = cell.people();
                even[nextEmpty++] = total / cells.size();
            }
            System.arraycopy(Home.share(cell.people(), cell.homes()), 0, counted, next, count);
            System.arraycopy(Home.share(total / cells.size(), cell.homes()), 0, even, next, count);
            next += count;
        }
    }

    private static List<CensusCell> read(Path census) throws IOException {
        List<CensusCell> cells = new ArrayList<>();
        if (!Files.isRegularFile(census)) {
            throw new InvalidInputException(census, "is not a file");
        }
        List<String> lines = Files.readAllLines(census);
        try {
            List<String> header = List.of(lines.getFirst().split(",", -1));
            for (String line : lines.subList(1, lines.size())) {
                String[] row = line.split(",", -1);
                cells.add(new CensusCell(
                        new Coordinate(number(row, header, "lat"), number(row, header, "lon")),
                        Math.round(number(row, header, "population")),
                        OUTLET_COLUMNS.stream()
                                .filter(column -> number(row, header, column) > 0)
                                .toList(),
                        new ArrayList<>()));
            }
        } catch (RuntimeException malformed) {
            throw new InvalidInputException(census, "needs numbers under lon, lat, population, schools and healthcare");
        }
        return cells;
    }

    private static double number(String[] row, List<String> header, String column) {
        String cell = row[header.indexOf(column)];
        return cell.isEmpty() || cell.equals("NA") ? 0 : Double.parseDouble(cell);
    }

    void print(PrintWriter out) {
        out.println(String.format(
                Locale.ROOT,
                "%,d people in %,d cells; the estimate uses %s (%.0f %% of residential streets have no buildings).",
                Arrays.stream(counted).sum(),
                cells.size(),
                map.usesStreets() ? "streets" : "buildings",
                100 * map.emptyStreetMetres() / Math.max(1, map.streetMetres())));
        out.println("Percent in reach; errors in points; the census's " + TOP_GAPS + " largest gaps that one of the"
                + " estimate's " + TOP_GAPS + " overlaps.");
        out.println("outlets     minutes  census  estimate  error  error of even spread  gaps found");
        for (String column : OUTLET_COLUMNS) {
            List<Coordinate> outlets = cells.stream()
                    .filter(cell -> cell.outlets().contains(column))
                    .map(CensusCell::centre)
                    .toList();
            for (int minutes : MINUTES) {
                int metres = Pace.USUAL.metresIn(Duration.ofMinutes(minutes));
                GapMap walks = GapMap.of(streets, places, List.of(new CategoryOutlets(metres, outlets)));
                double truth = percent(walks, counted);
                List<HomeGroup> trueGaps = largestGaps(walks, counted);
                List<HomeGroup> estimatedGaps = largestGaps(walks, estimated);
                out.println(String.format(
                        Locale.ROOT,
                        "%-11s %7d %7.1f %9.1f %+6.1f %+21.1f %5d of %d",
                        column,
                        minutes,
                        truth,
                        percent(walks, estimated),
                        percent(walks, estimated) - truth,
                        percent(walks, even) - truth,
                        trueGaps.stream()
                                .filter(gap -> estimatedGaps.stream()
                                        .anyMatch(other ->
                                                other.centre().metresTo(gap.centre()) <= 2 * Gaps.RADIUS_METRES))
                                .count(),
                        trueGaps.size()));
            }
        }
    }

    private static long[] only(Verdict verdict, GapMap walks, long[] people) {
        return IntStream.range(0, people.length)
                .mapToLong(home -> walks.walk(home, 0).verdict() == verdict ? people[home] : 0)
                .toArray();
    }

    private static double percent(GapMap walks, long[] people) {
        long served = Arrays.stream(only(Verdict.SERVED, walks, people)).sum();
        long far = Arrays.stream(only(Verdict.FAR, walks, people)).sum();
        return 100.0 * served / Math.max(1, served + far);
    }

    private List<HomeGroup> largestGaps(GapMap walks, long[] people) {
        return Gaps.find(places, only(Verdict.FAR, walks, people)).stream()
                .limit(TOP_GAPS)
                .toList();
    }
}

package io.yike.city.walking;

import io.yike.city.demand.Cell;
import io.yike.city.reach.PopulationSplit;
import io.yike.city.register.PopulationTable;
import io.yike.city.register.PopulationTable.Dwelling;
import io.yike.city.walking.Population.PopulatedCell;
import io.yike.city.wire.Refusals;
import io.yike.kit.id.Ids;
import io.yike.kit.problem.ProblemException;
import io.yike.memory.MemoryBudget;
import io.yike.tables.lists.ListFile;
import io.yike.tables.places.ListedPlaces.Surroundings;
import io.yike.travel.Coordinate;
import java.io.IOException;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.springframework.stereotype.Service;

/// Imports the population from a file with one line per cell or building. If only a community's total is known, it is
/// distributed over the buildings by floor area, and the total stays exact.
@Service
class ImportPopulation {

    /// A larger number of people or square metres is treated as an error in the file.
    private static final int MAX_VALUE = 2_000_000_000;

    /// The memory of a cell, a community or a building, until the population is stored.
    private static final int ENTRY_BYTES = 400;

    private final Population population;
    private final Ids ids;
    private final Clock clock;

    ImportPopulation(Population population, Ids ids, Clock clock) {
        this.population = population;
        this.ids = ids;
        this.clock = clock;
    }

    /// A building of a community for which only the total population is known.
    private record Building(Coordinate place, double floorArea, String district) {}

    private static final class Community {
        private final List<Building> buildings = new ArrayList<>();
        private long people;
    }

    /// Accumulates the population of one cell. Global population grids contain fractions of people.
    private static final class CellTotal {
        private double latitude;
        private double longitude;
        private double weight;
        private double people;
        private final Map<String, Double> districts = new TreeMap<>();

        private void add(Coordinate place, double count, String district) {
            double share = Math.max(count, 1e-6);
            latitude += share * place.latitude();
            longitude += share * place.longitude();
            weight += share;
            people += count;
            districts.merge(district, count, Double::sum);
        }

        private String district() {
            return districts.entrySet().stream()
                    .max(Map.Entry.comparingByValue())
                    .map(Map.Entry::getKey)
                    .orElse("");
        }
    }

    /// The population that the file describes.
    ///
    /// @param skipped the number of rows without a place or without people
    record Imported(Population.Census census, int skipped) {}

    /// Replaces the population, in the import's transaction.
    ///
    /// @throws ProblemException if a number is implausibly large
    Imported save(ListFile file, Surroundings city) throws IOException {
        Map<Cell, CellTotal> cells = new TreeMap<>();
        Map<String, Community> communities = new HashMap<>();
        int skipped = PopulationTable.read(file, city, dwelling -> add(dwelling, cells, communities));
        int places = Math.toIntExact(file.table().log().usedCount());
        communities.values().forEach(community -> {
            long[] people = PopulationSplit.spread(
                    community.people,
                    community.buildings.stream()
                            .mapToDouble(Building::floorArea)
                            .toArray());
            for (int i = 0; i < people.length; i++) {
                Building building = community.buildings.get(i);
                cells.computeIfAbsent(Cell.of(building.place()), _ -> held(new CellTotal()))
                        .add(building.place(), (double) people[i], building.district());
            }
        });
        if (cells.values().stream().mapToDouble(cell -> cell.people).sum() > MAX_VALUE) {
            throw tooMany("people", "total of all lines");
        }
        Instant now = clock.instant();
        List<PopulatedCell> homes = homes(cells);
        if (!file.isDryRun()) {
            population.replace(ids.next(), homes, places, now);
        }
        long people = homes.stream().mapToLong(PopulatedCell::people).sum();
        return new Imported(new Population.Census(people, places, now), skipped);
    }

    private static void add(Dwelling dwelling, Map<Cell, CellTotal> cells, Map<String, Community> communities) {
        Double people = dwelling.people();
        String community = dwelling.community();
        if (people != null) {
            cells.computeIfAbsent(Cell.of(dwelling.place()), _ -> held(new CellTotal()))
                    .add(dwelling.place(), bounded(people, "people", dwelling), dwelling.district());
        } else if (community != null) {
            Community communityTotal = communities.computeIfAbsent(community, _ -> held(new Community()));
            Double total = dwelling.communityPeople();
            Double area = dwelling.floorArea();
            communityTotal.people =
                    total == null ? communityTotal.people : Math.round(bounded(total, "communityPeople", dwelling));
            communityTotal.buildings.add(held(new Building(
                    dwelling.place(), area == null ? 1 : bounded(area, "floorArea", dwelling), dwelling.district())));
        }
    }

    private static <T> T held(T entry) {
        MemoryBudget.hold(ENTRY_BYTES);
        return entry;
    }

    /// Rounds to whole people. Each cell's remainder is carried to the next, so that the total is preserved.
    private static List<PopulatedCell> homes(Map<Cell, CellTotal> cells) {
        List<PopulatedCell> homes = new ArrayList<>();
        double exact = 0;
        long assigned = 0;
        for (Map.Entry<Cell, CellTotal> entry : cells.entrySet()) {
            CellTotal cell = entry.getValue();
            exact += cell.people;
            long people = Math.round(exact) - assigned;
            assigned += people;
            homes.add(new PopulatedCell(
                    entry.getKey(),
                    new Coordinate(cell.latitude / cell.weight, cell.longitude / cell.weight),
                    people,
                    cell.district(),
                    false));
        }
        return homes;
    }

    /// Rejects an implausibly large number, and returns 0 for a negative one, which population grids use for "no
    /// data".
    private static double bounded(double number, String column, Dwelling dwelling) {
        if (number > MAX_VALUE) {
            throw tooMany(column, "line " + dwelling.line());
        }
        return Math.max(0, number);
    }

    private static ProblemException tooMany(String column, String where) {
        return Refusals.malformed(
                column, "out_of_range", String.format(Locale.ROOT, "%s: more than %,d", where, MAX_VALUE));
    }
}

package io.yike.city.walking;

import io.yike.city.demand.Cell;
import io.yike.city.homes.Home;
import io.yike.city.homes.Outline;
import io.yike.city.walking.Population.PopulatedCell;
import io.yike.osm.Box;
import io.yike.travel.Coordinate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// The population by home. The lists have one entry for each home.
///
/// @param people each home's people, in the form of a cell whose centroid is the home
public record PopulatedHomes(List<Home> homes, List<PopulatedCell> people, List<Coordinate> places) {

    /// Estimates the population of each cell from the total and the weights of the homes.
    public static List<PopulatedCell> estimate(long total, List<Home> homes) {
        Map<Cell, List<Home>> byCell = byCell(homes);
        List<Home> cells = byCell.entrySet().stream()
                .map(cell -> combined(cell.getKey(), cell.getValue()))
                .toList();
        long[] people = Home.share(total, cells);
        List<PopulatedCell> populated = new ArrayList<>();
        for (Cell cell : byCell.keySet()) {
            int i = populated.size();
            populated.add(new PopulatedCell(cell, cells.get(i).centre(), people[i], "", true));
        }
        return populated;
    }

    private static Home combined(Cell cell, List<Home> homes) {
        double latitude = 0;
        double longitude = 0;
        double weight = 0;
        for (Home home : homes) {
            latitude += home.weight() * home.centre().latitude();
            longitude += home.weight() * home.centre().longitude();
            weight += home.weight();
        }
        return whole(cell, new Coordinate(latitude / weight, longitude / weight), weight);
    }

    /// Distributes the people of each cell over its homes. A cell without homes on the map counts as one home.
    public static PopulatedHomes of(List<PopulatedCell> cells, List<Home> mapHomes) {
        Map<Cell, List<Home>> byCell = byCell(mapHomes);
        List<Home> homes = new ArrayList<>();
        List<PopulatedCell> people = new ArrayList<>();
        for (PopulatedCell cell : withNeighbours(cells)) {
            List<Home> inCell = byCell.get(cell.cell());
            if (inCell == null) {
                inCell = cell.people() == 0 ? List.of() : List.of(whole(cell.cell(), cell.centroid(), 1));
            }
            long[] shares = Home.share(cell.people(), inCell);
            for (int i = 0; i < shares.length; i++) {
                Home home = inCell.get(i);
                homes.add(home);
                people.add(
                        new PopulatedCell(cell.cell(), home.centre(), shares[i], cell.district(), cell.isEstimated()));
            }
        }
        return new PopulatedHomes(
                homes, people, homes.stream().map(Home::centre).toList());
    }

    /// Adds the cells around the populated ones, without people. A file whose points are farther apart than the cells
    /// would otherwise leave holes in the map.
    private static Collection<PopulatedCell> withNeighbours(List<PopulatedCell> cells) {
        Map<Cell, PopulatedCell> all = new TreeMap<>();
        cells.forEach(cell -> all.put(cell.cell(), cell));
        for (PopulatedCell cell : cells) {
            for (int row = -1; row <= 1; row++) {
                for (int column = -1; column <= 1; column++) {
                    Cell next = new Cell(cell.cell().row() + row, cell.cell().column() + column);
                    all.putIfAbsent(
                            next, new PopulatedCell(next, cell.centroid(), 0, cell.district(), cell.isEstimated()));
                }
            }
        }
        return all.values();
    }

    private static Map<Cell, List<Home>> byCell(List<Home> homes) {
        return homes.stream()
                .collect(Collectors.groupingBy(home -> Cell.of(home.centre()), TreeMap::new, Collectors.toList()));
    }

    private static Home whole(Cell cell, Coordinate centre, double weight) {
        double half = Cell.DEGREES / 2;
        double latitude = (cell.row() + 0.5) * Cell.DEGREES;
        double longitude = (cell.column() + 0.5) * Cell.DEGREES;
        Box box = new Box(latitude - half, longitude - half, latitude + half, longitude + half);
        return new Home(Home.Shape.CELL, centre, Outline.of(box), weight, false);
    }
}

package io.yike.demo.city.district;

import io.yike.demo.city.district.Block.Building;
import io.yike.travel.Coordinate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;

/// The district's streets and bridges, with the houses along them and the blocks between them.
public final class Streets {

    private static final int HOUSES_PER_BLOCK = 16;

    /// A street has this many segments from one crossing to the next. A bridge is the middle two.
    private static final int SEGMENTS = 6;

    /// The northward streets that end at the river.
    private static final Set<Integer> WITHOUT_BRIDGE = Set.of(1, 3, 8);

    /// Below this distance, a courier crosses the yard instead of riding round the block.
    private static final double YARD_METRES = 60;

    private static final List<PlaceName> EASTWARD = PlaceName.all("eastward");
    private static final List<PlaceName> NORTHWARD = PlaceName.all("northward");

    private final Grid grid;
    private final List<Block> blocks;
    private final List<Building> homes;
    private final List<Stretch> stretches = new ArrayList<>();
    private final Map<Plot, Building> houses = new LinkedHashMap<>();
    private final Map<Coordinate, List<Coordinate>> neighbours = new LinkedHashMap<>();

    /// A part of a street.
    record Stretch(PlaceName name, boolean isBridge, List<Coordinate> points) {}

    /// The plot of one house number. No house is built on it in a park, at a gate or near the river.
    private record Plot(boolean isEastward, int street, int block, int house) {

        double along() {
            return block + 0.14 + 0.72 * (house - 1) / (HOUSES_PER_BLOCK - 1);
        }

        /// The position across the street. Odd and even house numbers are on opposite sides.
        double across() {
            return street + (house % 2 == 0 ? 0.062 : -0.062);
        }

        double column() {
            return isEastward ? along() : across();
        }

        double row() {
            return isEastward ? across() : along();
        }
    }

    private record Reached(Coordinate point, Coordinate from, double metres) {}

    private Streets(long seed) {
        grid = new Grid(seed);
        blocks = Block.all(seed, grid);
        homes = blocks.stream().flatMap(block -> block.buildings().stream()).toList();
        for (boolean isEastward : List.of(true, false)) {
            for (int street = 0; street < Grid.STREETS; street++) {
                for (int block = 0; block < Grid.STREETS - 1; block++) {
                    pave(isEastward, street, block);
                    for (int house = 1; house <= HOUSES_PER_BLOCK; house++) {
                        build(new Plot(isEastward, street, block, house));
                    }
                }
            }
        }
        stretches.forEach(stretch -> connect(stretch.points()));
        blocks.forEach(block -> block.lanes().forEach(this::connect));
        estate().lines().forEach(this::connect);
    }

    static Streets of(long seed) {
        return new Streets(seed);
    }

    private void pave(boolean isEastward, int street, int block) {
        var name = (isEastward ? EASTWARD : NORTHWARD).get(street);
        var points = IntStream.rangeClosed(0, SEGMENTS)
                .mapToDouble(point -> block + (double) point / SEGMENTS)
                .mapToObj(along -> isEastward ? grid.at(along, street) : grid.at(street, along))
                .toList();
        if (!River.isNear(isEastward ? block + 0.5 : street, isEastward ? street : block + 0.5, River.WATER)) {
            stretches.add(new Stretch(name, false, points));
            return;
        }
        stretches.add(new Stretch(name, false, points.subList(0, 3)));
        stretches.add(new Stretch(name, false, points.subList(4, 7)));
        if (isEastward || !WITHOUT_BRIDGE.contains(street)) {
            stretches.add(new Stretch(name, true, points.subList(2, 5)));
        }
    }

    private void build(Plot plot) {
        double column = plot.column();
        double row = plot.row();
        boolean isGate = plot.isEastward() && Math.abs(plot.along() - plot.block() - 0.5) < 0.05;
        if (isGate
                || River.isNear(column, row, River.BANK + 0.06)
                || Block.use((int) Math.floor(column), (int) Math.floor(row)) == Block.Use.PARK) {
            return;
        }
        int number = plot.block() * HOUSES_PER_BLOCK + plot.house();
        var street = (plot.isEastward() ? EASTWARD : NORTHWARD).get(plot.street());
        houses.put(
                plot,
                new Building(
                        number,
                        Address.onStreet(street, number, grid.at(column, row)),
                        plot.isEastward()
                                ? grid.rectangle(column, row, 0.08, 0.038)
                                : grid.rectangle(column, row, 0.038, 0.08)));
    }

    private void connect(List<Coordinate> line) {
        for (int i = 1; i < line.size(); i++) {
            neighbours.computeIfAbsent(line.get(i - 1), _ -> new ArrayList<>()).add(line.get(i));
            neighbours.computeIfAbsent(line.get(i), _ -> new ArrayList<>()).add(line.get(i - 1));
        }
    }

    /// A random house on a street.
    public Address house(SeededRandom random) {
        Plot plot = plot(random);
        Building house = houses.get(plot);
        return house != null ? house.address() : nearest(houses.values(), plot);
    }

    /// A random building of an estate.
    public Address home(SeededRandom random) {
        return nearest(homes, plot(random));
    }

    /// The building of an estate that is nearest to a place.
    public Address homeNear(Coordinate place) {
        return nearest(homes, building -> building.address().point(), place).address();
    }

    private static Plot plot(SeededRandom random) {
        return new Plot(
                random.chance(0.5),
                random.between(0, Grid.STREETS - 1),
                random.between(0, Grid.STREETS - 2),
                random.between(1, HOUSES_PER_BLOCK));
    }

    private Address nearest(Collection<Building> buildings, Plot plot) {
        return nearest(buildings, building -> building.address().point(), grid.at(plot.column(), plot.row()))
                .address();
    }

    private static <T> T nearest(Collection<T> things, Function<T, Coordinate> pointOf, Coordinate place) {
        double shrink = Math.cos(Math.toRadians(place.latitude()));
        return things.stream()
                .min(Comparator.comparingDouble(thing -> {
                    Coordinate point = pointOf.apply(thing);
                    double north = point.latitude() - place.latitude();
                    double east = (point.longitude() - place.longitude()) * shrink;
                    return north * north + east * east;
                }))
                .orElseThrow();
    }

    /// The shortest route along streets and lanes. A place off the streets is connected in a straight line to the
    /// nearest street point.
    public Route between(Coordinate from, Coordinate to) {
        if (from.metresTo(to) <= YARD_METRES) {
            return new Route(List.of(from, to));
        }
        Coordinate start = nearest(neighbours.keySet(), point -> point, from);
        Coordinate end = nearest(neighbours.keySet(), point -> point, to);
        // Dijkstra's search from the end, so that the way is read off in riding order.
        var next = new HashMap<Coordinate, Coordinate>();
        var open = new PriorityQueue<>(Comparator.comparingDouble(Reached::metres));
        open.add(new Reached(end, end, 0));
        while (!open.isEmpty() && !next.containsKey(start)) {
            Reached here = open.remove();
            if (next.putIfAbsent(here.point(), here.from()) == null) {
                for (Coordinate beside : neighbours.getOrDefault(here.point(), List.of())) {
                    open.add(new Reached(beside, here.point(), here.metres() + beside.metresTo(here.point())));
                }
            }
        }
        var corners = new ArrayList<>(List.of(from));
        for (Coordinate point = start; !point.equals(end); point = next.getOrDefault(point, end)) {
            corners.add(point);
        }
        corners.addAll(List.of(end, to));
        return new Route(corners);
    }

    /// An estate's name, and where its main lane begins.
    public record Gate(Name estate, Coordinate point) {}

    /// The gates of the estates, nearest to a place first.
    public List<Gate> gatesNear(Coordinate place) {
        return blocks.stream()
                .filter(block -> !block.lanes().isEmpty())
                .map(block -> new Gate(
                        new Name(block.name().zh(), block.name().en()),
                        block.lanes().getFirst().getFirst()))
                .sorted(Comparator.comparingDouble(gate -> gate.point().metresTo(place)))
                .toList();
    }

    /// The estate beyond the northernmost street.
    public Estate estate() {
        return new Estate(grid.at(Grid.STREETS / 2.0, Grid.STREETS - 1));
    }

    public Coordinate centre() {
        return grid.at(Grid.STREETS / 2.0, Grid.STREETS / 2.0);
    }

    Grid grid() {
        return grid;
    }

    List<Block> blocks() {
        return blocks;
    }

    List<Stretch> stretches() {
        return stretches;
    }

    Collection<Building> houses() {
        return houses.values();
    }
}

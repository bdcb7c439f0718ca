package io.yike.demo.city.district;

import io.yike.osm.Earth;
import io.yike.travel.Coordinate;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/// A new housing estate on a road out of the district, beyond the delivery range of its stores.
///
/// @param gate where the road leaves the district
public record Estate(Coordinate gate) {

    static final PlaceName NAME = new PlaceName("北门新村", "North Gate");

    private static final int FIRST_STREET = 2_100;
    private static final int STREETS = 4;
    private static final int BETWEEN_STREETS = 200;
    private static final int HALF_A_STREET = 400;

    /// The point this many metres north and east of the gate.
    public Coordinate at(double north, double east) {
        return new Coordinate(
                gate.latitude() + north / Earth.METRES_PER_DEGREE,
                gate.longitude() + east / (Earth.METRES_PER_DEGREE * Math.cos(Math.toRadians(gate.latitude()))));
    }

    public Coordinate middle() {
        return at(FIRST_STREET + BETWEEN_STREETS, 0);
    }

    /// The estate's buildings, four on each street.
    public List<Address> houses() {
        return IntStream.range(0, STREETS)
                .boxed()
                .flatMap(street -> IntStream.of(-300, -100, 100, 300)
                        .mapToObj(east -> Address.inEstate(
                                NAME,
                                4 * street + (east + 500) / 200,
                                at(FIRST_STREET + street * BETWEEN_STREETS, east))))
                .toList();
    }

    List<Coordinate> outline() {
        int south = FIRST_STREET - 60;
        int north = FIRST_STREET + (STREETS - 1) * BETWEEN_STREETS + 90;
        int side = HALF_A_STREET + 40;
        return List.of(at(south, -side), at(south, side), at(north, side), at(north, -side));
    }

    /// The access road, the streets and the paths that connect them.
    List<List<Coordinate>> lines() {
        var lines = new ArrayList<List<Coordinate>>();
        var road = new ArrayList<>(List.of(gate, at(FIRST_STREET / 2.0, 0)));
        for (int street = 0; street < STREETS; street++) {
            double north = FIRST_STREET + street * BETWEEN_STREETS;
            road.add(at(north, 0));
            lines.add(IntStream.rangeClosed(-2, 2)
                    .mapToObj(part -> at(north, part * HALF_A_STREET / 2.0))
                    .toList());
        }
        lines.addFirst(road);
        for (int side : List.of(-HALF_A_STREET, HALF_A_STREET)) {
            lines.add(IntStream.range(0, STREETS)
                    .mapToObj(street -> at(FIRST_STREET + street * BETWEEN_STREETS, side))
                    .toList());
        }
        return lines;
    }
}

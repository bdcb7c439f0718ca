package io.yike.city.skills;

import io.yike.osm.Earth;
import io.yike.travel.Coordinate;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.locationtech.jts.geom.Envelope;
import org.locationtech.jts.index.hprtree.HPRtree;

/// Finds the things near a position. Immutable.
final class PointIndex<T> {

    private final HPRtree tree = new HPRtree();

    PointIndex(Stream<T> things, Function<T, Coordinate> position) {
        things.forEach(thing -> {
            Coordinate at = position.apply(thing);
            tree.insert(new Envelope(at.longitude(), at.longitude(), at.latitude(), at.latitude()), thing);
        });
        tree.build();
    }

    /// Returns everything within the distance, and possibly some things beyond it.
    @SuppressWarnings("unchecked") // JTS has no generic types.
    List<T> around(Coordinate centre, double metres) {
        double north = metres / Earth.METRES_PER_DEGREE;
        Envelope box = new Envelope(centre.longitude(), centre.longitude(), centre.latitude(), centre.latitude());
        box.expandBy(metres / Earth.metresPerDegreeEast(Math.min(90, Math.abs(centre.latitude()) + north)), north);
        return tree.query(box);
    }
}

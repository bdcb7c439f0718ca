package io.yike.store.registering.domain;

import io.yike.travel.Coordinate;
import io.yike.travel.Polygons;
import java.util.List;

/// A store's delivery area.
public sealed interface Reach {

    /// Whether `destination` is inside the delivery area of a store at `store`.
    boolean covers(Coordinate store, Coordinate destination);

    /// Returns an upper bound on the distance from the store to any point of its delivery area.
    double farthestMetres(Coordinate store);

    /// A delivery area of all points within this straight-line distance of the store.
    record Radius(int metres) implements Reach {

        public Radius {
            if (metres <= 0) {
                throw new IllegalArgumentException("metres must be above 0, not " + metres);
            }
        }

        @Override
        public boolean covers(Coordinate store, Coordinate destination) {
            return store.metresTo(destination) <= metres;
        }

        @Override
        public double farthestMetres(Coordinate store) {
            return metres;
        }
    }

    /// A delivery area bounded by its corners, joined in order by straight lines in latitude and longitude. It does not
    /// cross the 180th meridian.
    record Polygon(List<Coordinate> corners) implements Reach {

        private static final double WIDEST_METRES = 40_000;

        public Polygon {
            corners = List.copyOf(corners);
            if (corners.size() < 3) {
                throw new IllegalArgumentException("A polygon needs at least three vertices");
            }
        }

        @Override
        public boolean covers(Coordinate store, Coordinate destination) {
            return Polygons.covers(corners, destination);
        }

        /// Returns the distance to the farthest corner plus a margin, because the edges are not quite straight
        /// on the globe.
        @Override
        public double farthestMetres(Coordinate store) {
            double farthest = 0;
            for (Coordinate corner : corners) {
                farthest = Math.max(farthest, store.metresTo(corner));
            }
            return farthest * 1.01 + 10;
        }

        /// Whether the polygon is at most 40 km wide, encloses an area and has no crossing edges.
        public boolean isUsable() {
            double south = 90;
            double west = 180;
            double north = -90;
            double east = -180;
            for (Coordinate corner : corners) {
                south = Math.min(south, corner.latitude());
                north = Math.max(north, corner.latitude());
                west = Math.min(west, corner.longitude());
                east = Math.max(east, corner.longitude());
            }
            return new Coordinate(south, west).metresTo(new Coordinate(north, east)) <= WIDEST_METRES
                    && Polygons.isSimple(corners);
        }
    }
}

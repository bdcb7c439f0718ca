package io.yike.benchmarks.store;

import com.google.common.geometry.S1Angle;
import com.google.common.geometry.S2ClosestPointQuery;
import com.google.common.geometry.S2LatLng;
import com.google.common.geometry.S2Point;
import com.google.common.geometry.S2PointIndex;
import io.yike.osm.Earth;
import io.yike.store.ranking.IndexedStore;
import io.yike.store.ranking.RankingRequest;
import io.yike.travel.Coordinate;
import java.util.List;

/// A baseline that uses the nearest-point search of Google's S2 library.
final class S2Nearest extends NearestFirst {

    private final S2ClosestPointQuery<Integer> query;

    S2Nearest(NationwideStores nation, List<IndexedStore> outlets) {
        super(nation, outlets);
        S2PointIndex<Integer> index = new S2PointIndex<>();
        for (int i = 0; i < outlets.size(); i++) {
            index.add(point(outlets.get(i).store().profile().point()), i);
        }
        this.query = new S2ClosestPointQuery<>(index);
        query.setMaxDistance(S1Angle.radians(NationwideStores.LONGEST_REACH_METRES / Earth.RADIUS_METRES));
    }

    @Override
    int[] nearest(RankingRequest request, int limit) {
        query.setMaxPoints(limit);
        return query.findClosestPoints(point(request.destination())).stream()
                .mapToInt(found -> found.entry().data())
                .toArray();
    }

    private static S2Point point(Coordinate place) {
        return S2LatLng.fromDegrees(place.latitude(), place.longitude()).toPoint();
    }
}

package io.yike.city.reach;

import io.yike.city.siting.Catchment;
import io.yike.travel.Coordinate;
import java.util.ArrayList;
import java.util.List;

/// The length of the walk between two places.
///
/// @param isEstimated whether it was estimated from the straight line
public record WalkLength(int metres, boolean isEstimated) {

    /// Returns the walk to each destination: along the streets where they have a route, and else an estimate.
    public static List<WalkLength> of(WalkModel model, Coordinate from, List<Coordinate> destinations) {
        List<WalkLength> walks = new ArrayList<>(destinations.stream()
                .map(to -> new WalkLength((int) Math.round(from.metresTo(to) * StraightLineModel.DETOUR), true))
                .toList());
        if (!model.isEstimate()) {
            Catchment reached = Catchments.of(model, destinations).around(from, Catchments.FARTHEST_METRES);
            for (int i = 0; i < reached.points().length; i++) {
                walks.set(reached.points()[i], new WalkLength(reached.metres()[i], false));
            }
        }
        return walks;
    }
}

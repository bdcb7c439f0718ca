package io.yike.city.reach;

import io.yike.travel.Coordinate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The walking distance from each place to the nearest outlet of each category. One search per category starts from all
/// its outlets at once, so the cost does not depend on the number of outlets or places.
public final class GapMap {

    private final WalkModel walkModel;
    private final List<Coordinate> places;
    private final int[] toEdge;
    private final List<CategoryOutlets> supplies;
    private final int[][] walks;

    private GapMap(
            WalkModel walkModel, List<Coordinate> places, int[] toEdge, List<CategoryOutlets> supplies, int[][] walks) {
        this.walkModel = walkModel;
        this.places = places;
        this.toEdge = toEdge;
        this.supplies = supplies;
        this.walks = walks;
    }

    public static GapMap of(WalkModel walkModel, List<Coordinate> places, List<CategoryOutlets> supplies) {
        return of(walkModel, places, supplies, null);
    }

    /// Builds a map, reusing the distances of unchanged categories. Usually only one category has changed.
    ///
    /// @param previous an earlier map, or null
    public static GapMap of(
            WalkModel walkModel, List<Coordinate> places, List<CategoryOutlets> supplies, @Nullable GapMap previous) {
        GapMap reusable = previous != null && previous.walkModel.equals(walkModel) && previous.places.equals(places)
                ? previous
                : null;
        Catchments catchments = null;
        int[][] walks = new int[supplies.size()][];
        for (int i = 0; i < walks.length; i++) {
            List<Coordinate> outlets = supplies.get(i).outlets();
            int[] categoryWalks = reusable == null ? null : reusable.walksTo(outlets);
            if (categoryWalks == null) {
                catchments = catchments == null ? Catchments.of(walkModel, places) : catchments;
                categoryWalks = catchments.toNearest(outlets);
            }
            walks[i] = categoryWalks;
        }
        int[] toEdge = reusable == null
                ? (catchments == null ? Catchments.of(walkModel, places) : catchments).toEdge()
                : reusable.toEdge;
        return new GapMap(walkModel, places, toEdge, List.copyOf(supplies), walks);
    }

    /// Returns the metres from each place to these outlets; null if this map has not computed them.
    int @Nullable [] walksTo(List<Coordinate> outlets) {
        for (int i = 0; i < walks.length; i++) {
            if (supplies.get(i).outlets().equals(outlets)) {
                return walks[i];
            }
        }
        return null;
    }

    /// Returns the metres from a place to the nearest known outlet of a category; −1 if there is none.
    public int metres(int place, int supply) {
        return walks[supply][place];
    }

    /// Returns the longest acceptable walk to a category, in metres.
    public int limit(int supply) {
        return supplies.get(supply).metres();
    }

    public WalkBand band(int place, int supply) {
        return walk(place, supply).verdict() == Walk.Verdict.UNKNOWN
                ? WalkBand.UNKNOWN
                : WalkBand.of(metres(place, supply), limit(supply));
    }

    /// Returns the walk from a place to a category. Both arguments are list indexes.
    public Walk walk(int place, int supply) {
        return Walk.of(walks[supply][place], toEdge[place], supplies.get(supply).metres());
    }
}

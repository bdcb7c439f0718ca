package io.yike.city.siting;

import java.util.stream.IntStream;

/// The points within a walk of a site.
///
/// @param points their indexes
/// @param metres the walk from each point, in the same order
@SuppressWarnings(
        "ArrayRecordComponent") // The large arrays are shared without copying, and the records are never compared.
public record Catchment(int[] points, int[] metres) {

    public Catchment {
        if (points.length != metres.length) {
            throw new IllegalArgumentException(points.length + " points, but " + metres.length + " walks");
        }
    }

    /// A condition on a point and its walk.
    @FunctionalInterface
    public interface Condition {
        boolean test(int point, int metres);
    }

    /// Returns the points that meet a condition.
    public Catchment only(Condition condition) {
        int[] kept = IntStream.range(0, points.length)
                .filter(i -> condition.test(points[i], metres[i]))
                .toArray();
        return new Catchment(
                IntStream.of(kept).map(i -> points[i]).toArray(),
                IntStream.of(kept).map(i -> metres[i]).toArray());
    }
}

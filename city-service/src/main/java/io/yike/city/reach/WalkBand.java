package io.yike.city.reach;

/// A walk compared with its limit, shortest first.
public enum WalkBand {
    /// At most half of the limit.
    NEAR,
    WITHIN,
    /// Over the limit, and at most 1.5 times as long.
    BEYOND,
    FAR,
    UNKNOWN;

    /// Classifies a walk whose reach is known.
    ///
    /// @param metres −1 if there is no outlet
    public static WalkBand of(int metres, int limit) {
        if (metres < 0 || 2 * metres > 3 * limit) {
            return FAR;
        }
        if (metres > limit) {
            return BEYOND;
        }
        return 2 * metres > limit ? WITHIN : NEAR;
    }
}

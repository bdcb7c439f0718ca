package io.yike.city.gaps;

/// Decides whether a category has so few outlets that its data is probably incomplete.
///
/// China's 8,132 circles had 168 million residents in 2025, about 20,000 each, and a circle is the area within a walk
/// of 15 minutes. Covering it takes one outlet at that limit, and nine at a limit of 5 minutes. A real shortage rarely
/// leaves less than a third of that number, but a map without shops does.
final class ThinData {

    private static final double PEOPLE_PER_CIRCLE = 20_000;
    private static final double CIRCLE_MINUTES = 15;
    private static final double MIN_SHARE = 1.0 / 3;

    private ThinData() {}

    /// Whether the outlets are implausibly few.
    ///
    /// @param minutes the category's walking limit in the rulebook
    static boolean isThin(int outlets, long people, int minutes) {
        return outlets < MIN_SHARE * people / PEOPLE_PER_CIRCLE * Math.pow(CIRCLE_MINUTES / minutes, 2);
    }
}

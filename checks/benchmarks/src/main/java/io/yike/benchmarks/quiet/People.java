package io.yike.benchmarks.quiet;

import java.util.List;

/// How many couriers work, and how attentive they and the clerks are.
///
/// @param missedShare the share of the offers that a courier misses
/// @param slowestAnswerMinutes the longest time that a clerk takes to answer an offer
record People(int couriers, List<Shift> shifts, double missedShare, double slowestAnswerMinutes) {

    static final People SLOW = new People(1, List.of(new Shift(20, 60), new Shift(90, 130)), 1.0 / 3, 5);
    static final People PROMPT = new People(12, List.of(new Shift(0, 240)), 0, 0.5);

    /// A courier's working time, in minutes of the day.
    record Shift(double from, double until) {}

    /// Whether a courier is on shift at this minute, and still is when an order placed then can be packed.
    boolean canServeOrderAt(double minute) {
        return shifts.stream()
                .anyMatch(shift -> shift.from() <= minute && minute + District.PACKING_MINUTES <= shift.until());
    }
}

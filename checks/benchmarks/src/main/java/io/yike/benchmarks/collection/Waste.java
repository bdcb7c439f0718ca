package io.yike.benchmarks.collection;

import io.yike.recycling.collecting.domain.DueBin;
import io.yike.recycling.schedules.domain.Schedule;

/// The materials. Each point has one bin of each, and each truck takes one.
enum Waste {
    PAPER(0, 60, 2, 40),
    PACKAGING(1, 30, 2, 40),
    GLASS(2, 300, 12, 25);

    static final int BIN_LITRES = 2_500;

    /// What both planners expect in a bin, as recycling-service does without a reading.
    static final int EXPECTED_LITRES = BIN_LITRES * DueBin.ASSUMED_FILL_PERCENT / 100;

    /// Its index in arrays, and its bit among a truck's skills.
    final int index;

    final int gramsPerLitre;
    private final int workingDaysPerVisit;
    private final int binsPerCrew;

    Waste(int index, int gramsPerLitre, int workingDaysPerVisit, int binsPerCrew) {
        this.index = index;
        this.gramsPerLitre = gramsPerLitre;
        this.workingDaysPerVisit = workingDaysPerVisit;
        this.binsPerCrew = binsPerCrew;
    }

    Schedule schedule() {
        return workingDaysPerVisit < 6
                ? new Schedule.TimesAWeek(6 / workingDaysPerVisit)
                : new Schedule.EveryWeeks(workingDaysPerVisit / 6);
    }

    int crews(Town town) {
        return Math.ceilDiv(town.points.size(), workingDaysPerVisit * binsPerCrew);
    }

    int expectedGrams() {
        return EXPECTED_LITRES * gramsPerLitre;
    }
}

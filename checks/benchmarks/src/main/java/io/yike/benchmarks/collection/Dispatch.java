package io.yike.benchmarks.collection;

import java.util.List;
import java.util.OptionalInt;
import java.util.Set;

/// Decides where the trucks go.
interface Dispatch {

    /// A bin that is due.
    record Due(Waste waste, int point, int daysLate) {}

    /// Plans the day.
    ///
    /// @param due the simulation removes each bin that it empties
    void startDay(List<Truck> trucks, Set<Due> due);

    /// Returns the truck's next point. Without one, it unloads, or goes home if it is empty.
    OptionalInt next(Truck truck);

    void brokeDown(Truck truck);
}

package io.yike.recycling.collecting;

import io.yike.payments.Money;
import io.yike.recycling.collecting.domain.BinProblem;
import io.yike.recycling.collecting.domain.Stop;
import io.yike.recycling.pickups.CrewReport;
import io.yike.recycling.pickups.QuotePickup;
import io.yike.recycling.pickups.domain.CrewOutcome;
import io.yike.recycling.pickups.domain.PickupState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A crew's report on a stop.
///
/// @param grams the weight loaded at a recycling point
/// @param isEstimate whether the crew accepted the expected weight, and did not measure it
/// @param items what it collected of a pickup
/// @param problem what it found at a point; null if it named none
public record StopReport(
        Stop.StopOutcome outcome,
        @Nullable Long grams,
        boolean isEstimate,
        Items items,
        @Nullable BinProblem problem,
        @Nullable String reason,
        List<UUID> photoIds) {

    public StopReport {
        photoIds = List.copyOf(photoIds);
    }

    /// The part of a report that is about a pickup.
    ///
    /// @param refusedLines the numbers of the lines of which the crew collected nothing
    /// @param quantities the collected items by line number
    /// @param extras items that were collected without being booked
    /// @param cash what the resident paid; null if it was the amount due at the door
    public record Items(
            Set<Integer> refusedLines,
            Map<Integer, Integer> quantities,
            List<QuotePickup.RequestedItem> extras,
            @Nullable Money cash) {}

    /// Returns the problem at a point. A visit that left waste behind always has one.
    Optional<BinProblem> findProblem() {
        return Optional.ofNullable(problem).or(() -> switch (outcome) {
            case COLLECTED -> Optional.empty();
            case NO_ACCESS -> Optional.of(BinProblem.ACCESS_BLOCKED);
            case PARTLY, REFUSED -> Optional.of(BinProblem.OTHER);
        });
    }

    /// Returns the weight loaded at a point.
    long loadedGrams() {
        return outcome.loads() && grams != null ? grams : 0;
    }

    public CrewReport forPickup() {
        String why = reason == null ? "" : reason;
        return new CrewReport(
                switch (outcome) {
                    case COLLECTED -> new CrewOutcome.Everything();
                    case PARTLY -> new CrewOutcome.Part(items.refusedLines(), items.quantities(), why);
                    case REFUSED -> new CrewOutcome.Nothing(PickupState.NotCollectedReason.REFUSED, why);
                    case NO_ACCESS -> new CrewOutcome.Nothing(PickupState.NotCollectedReason.NO_ACCESS, why);
                },
                items.extras(),
                items.cash());
    }
}

package io.yike.store.ranking;

import io.yike.payments.Money;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A store that was evaluated for an order, with its distance and times.
///
/// @param distanceMetres in a straight line
/// @param courierSeconds time until a courier (for a pickup: the buyer) reaches the store; null if the store was
///     skipped before this was computed
/// @param travel null without a travel time, and for decisions of earlier releases
/// @param promiseSeconds max(preparation, courier), and for a delivery also the travel and the handover
/// @param passedOver why the store was skipped; null for the other verdicts
/// @param goods the store's price for the pieces that it has; null if its stock was not checked or lacks a required
///     piece
/// @param missing the pieces that it lacks, by SKU; only for lines that may be reduced or dropped
public record Candidate(
        UUID storeId,
        String name,
        int distanceMetres,
        int preparationSeconds,
        @Nullable Integer courierSeconds,
        @Nullable Integer travelSeconds,
        @Nullable TravelDetails travel,
        @Nullable Integer promiseSeconds,
        Verdict verdict,
        @Nullable PassedOverReason passedOver,
        @Nullable Money goods,
        SortedMap<String, Integer> missing) {

    public Candidate {
        missing = Collections.unmodifiableSortedMap(missing);
    }

    public enum Verdict {
        OFFERED,
        ELIGIBLE,
        PASSED_OVER
    }

    public boolean isEligible() {
        return verdict == Verdict.ELIGIBLE;
    }

    /// Whether the store is eligible and has every requested piece.
    public boolean hasAllItems() {
        return isEligible() && missing.isEmpty();
    }

    public int missingPieces() {
        return totalPieces(missing);
    }

    static int totalPieces(Map<String, Integer> missing) {
        int pieces = 0;
        for (int quantity : missing.values()) {
            pieces += quantity;
        }
        return pieces;
    }

    public Candidate offered() {
        return with(Verdict.OFFERED, null);
    }

    public Candidate passedOver(PassedOverReason reason) {
        return with(Verdict.PASSED_OVER, reason);
    }

    private Candidate with(Verdict changed, @Nullable PassedOverReason reason) {
        return new Candidate(
                storeId,
                name,
                distanceMetres,
                preparationSeconds,
                courierSeconds,
                travelSeconds,
                travel,
                promiseSeconds,
                changed,
                reason,
                goods,
                missing);
    }

    /// Returns the time from when the bag and its carrier are both ready until the promise. It is 0 for a pickup.
    public int deliverySeconds() {
        return Objects.requireNonNull(promiseSeconds)
                - Math.max(preparationSeconds, Objects.requireNonNull(courierSeconds));
    }
}

package io.yike.order.ordering.domain;

import io.yike.payments.Money;
import io.yike.travel.Coordinate;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A store has the order: what is in the bag, for how much, and until when.
///
/// @param goodsTotal what the buyer pays for what is in the bag
/// @param storeTotal what the store gets for it; where the store's prices count, what the buyer pays
/// @param expectedReadyAt when the store expects to have packed it
/// @param promiseAt when it is promised to be there
/// @param shownPromiseAt when it was to be there while the store was asked; null where the buyer was shown nothing
/// @param load what it takes to carry the bag; null where nothing is known of it
/// @param changedAt when the store last took something out or replaced it; null if it never did
/// @param agreedAt the time that the buyer agreed to before this store was asked; null if there is none
/// @param number the order's short number; null for orders of earlier releases
/// @param ageRestricted true if the order has alcohol or tobacco, and otherwise null
/// @param unattended true at a vending machine or a micro-market, and otherwise null
/// @param dispensingUntil the end of the time for dispensing; null until the code is entered there
public record Acceptance(
        UUID storeId,
        @Nullable String storeName,
        Coordinate storePoint,
        List<Filled> lines,
        Money goodsTotal,
        Money storeTotal,
        Instant expectedReadyAt,
        Instant promiseAt,
        @Nullable Instant shownPromiseAt,
        Instant acceptedAt,
        @Nullable BagLoad load,
        @Nullable Instant changedAt,
        @Nullable Instant agreedAt,
        @Nullable Integer number,
        @Nullable Boolean ageRestricted,
        @Nullable Boolean unattended,
        @Nullable Instant dispensingUntil) {

    public Acceptance {
        lines = List.copyOf(lines);
    }

    public boolean isAgeRestricted() {
        return Boolean.TRUE.equals(ageRestricted);
    }

    public boolean hasNoStaff() {
        return Boolean.TRUE.equals(unattended);
    }

    Acceptance dispensing(Instant until) {
        return new Acceptance(
                storeId,
                storeName,
                storePoint,
                lines,
                goodsTotal,
                storeTotal,
                expectedReadyAt,
                promiseAt,
                shownPromiseAt,
                acceptedAt,
                load,
                changedAt,
                agreedAt,
                number,
                ageRestricted,
                unattended,
                until);
    }

    /// The promise that the buyer can rely on: no store puts it off by promising something else.
    public Instant firstPromiseAt() {
        return shownPromiseAt != null && shownPromiseAt.isBefore(promiseAt) ? shownPromiseAt : promiseAt;
    }

    /// Returns the time by which cancellations and delays are measured: the store's first promise, or an
    /// earlier time that the buyer had agreed to.
    public Instant agreedPromiseAt() {
        return agreedAt != null && agreedAt.isBefore(firstPromiseAt()) ? agreedAt : firstPromiseAt();
    }
}

package io.yike.order.ordering.domain;

import io.yike.payments.Money;
import io.yike.travel.Coordinate;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A store's acceptance of an order: the goods that it supplies, their price, and the promised times.
///
/// @param goodsTotal what the buyer pays for the supplied goods
/// @param storeTotal what the store gets for them; equal to `goodsTotal` if the buyer pays store prices
/// @param expectedReadyAt when the store expects to have packed the order
/// @param promiseAt the promised arrival time
/// @param shownPromiseAt the arrival time that was shown during the offer; null if the buyer was shown none
/// @param load the weight and volume of the bag; null if unknown
/// @param changedAt when the store last removed or replaced goods; null if it never did
/// @param agreedAt the arrival time that the buyer agreed to before this store got its offer; null if there is none
/// @param number the order's short number; null for orders of earlier releases
/// @param ageRestricted true if the order has alcohol or tobacco, and otherwise null
/// @param unattended true at a vending machine or a micro-market, and otherwise null
/// @param dispensingUntil the end of the time for dispensing; null until the code is entered there
/// @param ownDelivery null if only couriers deliver
/// @param automatic true if no person accepted the order, and otherwise null
public record Acceptance(
        UUID storeId,
        @Nullable String storeName,
        @Nullable String storeSecondName,
        Coordinate storePoint,
        List<FilledLine> lines,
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
        @Nullable Instant dispensingUntil,
        @Nullable OwnDelivery ownDelivery,
        @Nullable Boolean automatic) {

    public Acceptance {
        lines = List.copyOf(lines);
    }

    public boolean isAgeRestricted() {
        return Boolean.TRUE.equals(ageRestricted);
    }

    public boolean isAtUnattendedStore() {
        return Boolean.TRUE.equals(unattended);
    }

    /// Whether the store has reduced or dropped a line.
    public boolean isIncomplete() {
        return lines.stream()
                .map(FilledLine::outcome)
                .anyMatch(outcome ->
                        outcome == FilledLine.LineOutcome.REDUCED || outcome == FilledLine.LineOutcome.DROPPED);
    }

    Acceptance dispensing(Instant until) {
        return new Acceptance(
                storeId,
                storeName,
                storeSecondName,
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
                until,
                ownDelivery,
                automatic);
    }

    /// Returns a copy with new times, which replace every earlier promise.
    Acceptance due(Instant nextReadyAt, Instant nextPromiseAt, Instant nextAgreedAt) {
        return new Acceptance(
                storeId,
                storeName,
                storeSecondName,
                storePoint,
                lines,
                goodsTotal,
                storeTotal,
                nextReadyAt,
                nextPromiseAt,
                null,
                acceptedAt,
                load,
                changedAt,
                nextAgreedAt,
                number,
                ageRestricted,
                unattended,
                dispensingUntil,
                ownDelivery,
                automatic);
    }

    /// Returns the earlier of the offer's and the acceptance's promise, so that a store cannot postpone it by
    /// accepting.
    public Instant firstPromiseAt() {
        return shownPromiseAt != null && shownPromiseAt.isBefore(promiseAt) ? shownPromiseAt : promiseAt;
    }

    /// Returns the time by which cancellations and delays are measured: the store's first promise, or an
    /// earlier time that the buyer had agreed to.
    public Instant agreedPromiseAt() {
        return agreedAt != null && agreedAt.isBefore(firstPromiseAt()) ? agreedAt : firstPromiseAt();
    }
}

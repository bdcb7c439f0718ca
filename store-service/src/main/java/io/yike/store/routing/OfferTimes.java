package io.yike.store.routing;

import io.yike.store.StoreSettings;
import io.yike.store.ranking.Candidate;
import io.yike.store.ranking.RankingRequest;
import io.yike.store.registering.domain.Availability;
import io.yike.store.registering.domain.Store;
import io.yike.store.routing.domain.Offer;
import io.yike.store.routing.domain.RoutedOrder;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Decides when an order is offered to a store, and how long the store has to respond.
///
/// @param lead how long before preparation must begin an order for a time window is offered
/// @param lastStoreWait how long the last store has to respond; zero for no longer than the others
record OfferTimes(Duration lead, Duration answerWithin, Duration lastStoreWait) {

    /// The times after an offer at which the last store is reminded, as multiples of `answerWithin`.
    private static final List<Integer> REMINDERS = List.of(1, 3, 6);

    static OfferTimes of(StoreSettings settings) {
        return new OfferTimes(settings.windowLead(), settings.answerWithin(), settings.lastStoreWait());
    }

    /// Whether the last store has more time to respond than the others.
    boolean waitsForLastStore() {
        return lastStoreWait.compareTo(answerWithin) > 0;
    }

    /// Returns the time of an open offer's next reminder, or else its expiry.
    Instant nextDeadline(Offer offer, Instant now) {
        Instant expiresAt = Objects.requireNonNull(offer.expiresAt());
        if (!offer.terms().lastStore() || !waitsForLastStore()) {
            return expiresAt;
        }
        return REMINDERS.stream()
                .map(multiple -> offer.terms().offeredAt().plus(answerWithin.multipliedBy(multiple)))
                .filter(at -> at.isAfter(now) && at.isBefore(expiresAt))
                .findFirst()
                .orElse(expiresAt);
    }

    /// Returns when to offer an order for a time window; null for an order that is due as soon as possible. The
    /// offer waits for the store to open, because it would expire unseen before that.
    @Nullable Instant offerAt(RoutedOrder order, Candidate candidate, Store store) {
        Instant preparation = preparationFrom(order, candidate);
        if (preparation == null) {
            return null;
        }
        Instant at = preparation.minus(lead);
        while (at.isBefore(preparation) && !takesOffersAt(store, at)) {
            at = at.truncatedTo(ChronoUnit.MINUTES).plus(1, ChronoUnit.MINUTES);
        }
        return at;
    }

    /// Returns the store's deadline to respond. A store that the buyer named has until preparation must begin,
    /// because no other store is waiting.
    Instant answerBy(RoutedOrder order, Candidate candidate, boolean isLastStore, Instant now) {
        Instant usualDeadline = now.plus(isLastStore && waitsForLastStore() ? lastStoreWait : answerWithin);
        Instant preparation = order.onlyStoreId() == null ? null : preparationFrom(order, candidate);
        return preparation != null && preparation.isAfter(usualDeadline) ? preparation : usualDeadline;
    }

    /// Returns the last time at which an offer can still be answered, packed and delivered within the window.
    Instant lastOfferAt(RoutedOrder order, Candidate candidate) {
        RankingRequest.Window window = Objects.requireNonNull(order.window());
        return Objects.requireNonNull(preparationFrom(order, candidate))
                .plus(Duration.between(window.start(), window.end()))
                .minus(answerWithin);
    }

    /// Returns the time to pack an order that is accepted automatically. An order of a round is accepted when
    /// the round closes, and need not be ready before it is due to leave.
    static Duration preparation(RoutedOrder order, Offer offer, Store store) {
        Duration usualPreparation = store.profile().preparation();
        RankingRequest.Window window = order.window();
        if (order.roundId() == null || window == null) {
            return usualPreparation;
        }
        Duration untilDue = Duration.between(
                offer.terms().offeredAt(),
                window.start().minusSeconds(offer.terms().travelSeconds()));
        return untilDue.compareTo(usualPreparation) > 0 ? untilDue : usualPreparation;
    }

    /// Whether the store is within its hours and neither busy, paused nor closed at that time.
    private static boolean takesOffersAt(Store store, Instant at) {
        return store.isWithinHoursAt(at) && store.availability().stateAt(at) == Availability.State.OPEN;
    }

    /// Returns when packing must begin to meet the start of the window; null without a window.
    static @Nullable Instant preparationFrom(RoutedOrder order, Candidate candidate) {
        RankingRequest.Window window = order.window();
        if (window == null) {
            return null;
        }
        int travel = order.fulfilment() == RankingRequest.Fulfilment.PICKUP
                ? 0
                : Objects.requireNonNull(candidate.travelSeconds());
        return window.start().minusSeconds((long) candidate.preparationSeconds() + travel);
    }
}

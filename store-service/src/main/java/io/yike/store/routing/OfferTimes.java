package io.yike.store.routing;

import io.yike.store.ranking.Candidate;
import io.yike.store.ranking.Wanted;
import io.yike.store.registering.domain.Availability;
import io.yike.store.registering.domain.Store;
import io.yike.store.routing.domain.Offer;
import io.yike.store.routing.domain.RoutedOrder;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Decides when an order is offered to a store, and how long the store has to respond.
///
/// @param lead how long before preparation must begin an order for a time window is offered
record OfferTimes(Duration lead, Duration answerWithin) {

    /// Returns null for an order that is due as soon as possible. The offer waits for the store to open, because
    /// it would expire unseen before that.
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

    /// A store that the buyer named has until preparation must begin, because no other store waits for its turn.
    Instant answerBy(RoutedOrder order, Candidate candidate, Instant now) {
        Instant usual = now.plus(answerWithin);
        Instant preparation = order.onlyStoreId() == null ? null : preparationFrom(order, candidate);
        return preparation != null && preparation.isAfter(usual) ? preparation : usual;
    }

    /// Returns the time to pack an order that is accepted automatically. An order of a round is accepted when
    /// the round closes, and need not be ready before it is due to leave.
    static Duration preparation(RoutedOrder order, Offer offer, Store store) {
        Duration usual = store.profile().preparation();
        Wanted.Window window = order.window();
        if (order.roundId() == null || window == null) {
            return usual;
        }
        Duration untilDue = Duration.between(offer.offeredAt(), window.start().minusSeconds(offer.travelSeconds()));
        return untilDue.compareTo(usual) > 0 ? untilDue : usual;
    }

    /// A store that is still busy, paused or closed when the offer is due would lose the order.
    private static boolean takesOffersAt(Store store, Instant at) {
        return store.keepsHoursAt(at) && store.availability().stateAt(at) == Availability.State.OPEN;
    }

    private static @Nullable Instant preparationFrom(RoutedOrder order, Candidate candidate) {
        Wanted.Window window = order.window();
        if (window == null) {
            return null;
        }
        int travel =
                order.fulfilment() == Wanted.Fulfilment.PICKUP ? 0 : Objects.requireNonNull(candidate.travelSeconds());
        return window.start().minusSeconds((long) candidate.preparationSeconds() + travel);
    }
}

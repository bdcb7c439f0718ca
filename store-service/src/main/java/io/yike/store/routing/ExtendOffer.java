package io.yike.store.routing;

import io.yike.store.StoreSettings;
import io.yike.store.ranking.Candidate;
import io.yike.store.ranking.RankingRequest.Window;
import io.yike.store.routing.Routings.LockedOffer;
import io.yike.store.routing.domain.AnswerOutcome;
import io.yike.store.routing.domain.AnswerRefusal;
import io.yike.store.routing.domain.Offer;
import io.yike.store.routing.domain.RoutingState.Offering;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/// Gives a store whose page is closed the time to open an alert. Repeating it has no further effect.
///
/// webhook-service requests this, because only it has the state of the store's alerts. Routing therefore waits for no
/// other service.
@Service
@Transactional
public class ExtendOffer {

    private final Routings routings;
    private final Candidates storedCandidates;
    private final OfferWatchers watchers;
    private final ActiveOffers activeOffers;
    private final StoreSettings settings;
    private final Clock clock;

    ExtendOffer(
            Routings routings,
            Candidates storedCandidates,
            OfferWatchers watchers,
            ActiveOffers activeOffers,
            StoreSettings settings,
            Clock clock) {
        this.routings = routings;
        this.storedCandidates = storedCandidates;
        this.watchers = watchers;
        this.activeOffers = activeOffers;
        this.settings = settings;
        this.clock = clock;
    }

    /// Returns the offer, which is unchanged unless it is open and has time to spare. Its deadline stays set to the
    /// former time, and then moves itself.
    public AnswerOutcome extend(UUID offerId) {
        LockedOffer locked = routings.lockOffer(offerId).orElse(null);
        if (locked == null) {
            return new AnswerOutcome.Rejected(AnswerRefusal.NO_SUCH_OFFER);
        }
        Offer offer = locked.offer();
        Instant now = clock.instant();
        if (offer.state() != Offer.State.OPEN
                || !(locked.routing().state() instanceof Offering offering)
                || offer.hasExpired(now)
                || watchers.isWatching(offer.storeId(), now)) {
            return locked.applied(offer);
        }
        Instant until = latestAnswer(locked, offering);
        if (!until.isAfter(Objects.requireNonNull(offer.expiresAt()))) {
            return locked.applied(offer);
        }
        Offer extended = offer.extendedTo(until);
        routings.saveExpiry(extended);
        routings.save(locked.routing(), List.of(), List.of(RoutingEvents.offerExtended(extended)), now);
        activeOffers.evictAfterCommit(offer.storeId());
        return locked.applied(extended);
    }

    /// The order must still arrive within its window or the longest promise, also if the next store must take it.
    private Instant latestAnswer(LockedOffer locked, Offering offering) {
        Offer offer = locked.offer();
        Candidate candidate = storedCandidates.list(offer.orderId()).stream()
                .filter(each -> each.storeId().equals(offer.storeId()))
                .findFirst()
                .orElseThrow();
        Window window = locked.routing().order().window();
        Instant lastStart = window == null
                ? offer.terms()
                        .offeredAt()
                        .plus(settings.longestPromise())
                        .minus(Duration.between(offer.terms().offeredAt(), offer.promiseAt()))
                : window.end()
                        .minusSeconds((long) candidate.preparationSeconds()
                                + offer.terms().travelSeconds());
        Duration forNextStore = offer.terms().lastStore() ? Duration.ZERO : settings.answerWithin();
        return Collections.min(List.of(
                offer.terms().offeredAt().plus(settings.answerAlertWithin()),
                lastStart.minus(forNextStore),
                offering.routeUntil().minus(forNextStore)));
    }
}

package io.yike.recycling.pickups;

import io.yike.kit.deadline.Deadlines;
import io.yike.payments.Money;
import io.yike.recycling.RecyclingSettings;
import io.yike.recycling.credit.Credits;
import io.yike.recycling.pickups.domain.Actor;
import io.yike.recycling.pickups.domain.CancelTerms;
import io.yike.recycling.pickups.domain.Pickup;
import io.yike.recycling.pickups.domain.Pickup.Decision;
import io.yike.recycling.pickups.domain.PickupChange;
import io.yike.recycling.pickups.domain.PickupEvent;
import io.yike.recycling.pickups.domain.PickupRefusal;
import io.yike.recycling.pickups.domain.PickupState;
import java.time.Clock;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Cancels a pickup, but only on the terms that the caller has seen. A cancellation by staff is free.
@Component
public class CancelPickup {

    private final Pickups pickups;
    private final Credits credits;
    private final SettlePickup settlePickup;
    private final Deadlines deadlines;
    private final PickupChanges changes;
    private final RecyclingSettings settings;
    private final Clock clock;

    CancelPickup(
            Pickups pickups,
            Credits credits,
            SettlePickup settlePickup,
            Deadlines deadlines,
            PickupChanges changes,
            RecyclingSettings settings,
            Clock clock) {
        this.pickups = pickups;
        this.credits = credits;
        this.settlePickup = settlePickup;
        this.deadlines = deadlines;
        this.changes = changes;
        this.settings = settings;
        this.clock = clock;
    }

    /// Returns the terms of a cancellation at this moment.
    public CancelTerms terms(Pickup pickup, Actor actor) {
        return pickup.cancelTerms(actor, settings.pickups().rules(), clock.instant());
    }

    /// Saves a cancelled pickup, and clears its deadlines.
    void saveCancelled(Pickup cancelled, PickupEvent.Cancelled event, Instant now) {
        pickups.save(cancelled, event, now);
        deadlines.clear(PickupTimeout.KIND, cancelled.id().toString());
        deadlines.clear(PickupReminder.KIND, cancelled.id().toString());
    }

    /// Cancels a pickup and settles its payment.
    ///
    /// @param shownRefund the refund that the caller has seen; null to accept the current terms
    @Transactional
    public PickupAnswer cancel(UUID pickupId, @Nullable Money shownRefund, Actor actor, @Nullable String reason) {
        Instant now = clock.instant();
        Pickup pickup = pickups.findLocked(pickupId).orElseThrow();
        return switch (pickup.cancel(actor, settings.pickups().rules(), now)) {
            case Decision.Ignored _ -> new PickupAnswer.Granted(pickup);
            case Decision.Denied(PickupRefusal why) -> PickupAnswer.denied(why);
            case Decision.Changed(Pickup cancelled) -> {
                CancelTerms terms = pickup.cancelTerms(actor, settings.pickups().rules(), now);
                if (shownRefund != null && !terms.refund().equals(shownRefund)) {
                    yield PickupAnswer.denied(PickupRefusal.TERMS_CHANGED);
                }
                if (terms.refund().isPositive()) {
                    credits.lock(pickup.residentId());
                }
                settlePickup.settle(cancelled, terms.fee());
                // The resident is notified of an operator's cancellation, but a mere hold was never a booking.
                boolean isReported = actor.isStaff() && !(pickup.state() instanceof PickupState.Held);
                saveCancelled(
                        cancelled,
                        new PickupEvent.Cancelled(
                                terms.refund(), terms.fee(), PickupState.Cancellation.ASKED, isReported),
                        now);
                changes.add(pickupId, PickupChange.Kind.CANCELLED, actor, reason);
                yield new PickupAnswer.Granted(cancelled);
            }
        };
    }
}

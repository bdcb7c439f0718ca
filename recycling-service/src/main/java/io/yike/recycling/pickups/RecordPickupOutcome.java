package io.yike.recycling.pickups;

import io.yike.kit.deadline.Deadlines;
import io.yike.payments.Money;
import io.yike.recycling.RecyclingSettings;
import io.yike.recycling.credit.BookCredit;
import io.yike.recycling.credit.Credits;
import io.yike.recycling.pickups.domain.CrewOutcome;
import io.yike.recycling.pickups.domain.Pickup;
import io.yike.recycling.pickups.domain.Pickup.Decision;
import io.yike.recycling.pickups.domain.PickupEvent;
import io.yike.recycling.pickups.domain.PickupRefusal;
import io.yike.recycling.pickups.domain.PickupState;
import io.yike.recycling.pickups.domain.Visit;
import java.time.Instant;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Records what became of a pickup, and settles it in the same transaction: what was taken is charged and
/// credited, what was left behind is not. Nobody at home in the slot costs the price; what a crew would not take, or
/// came too late for, and what nobody came for, is paid back.
@Component
public class RecordPickupOutcome {

    private final Pickups pickups;
    private final Credits credits;
    private final BookCredit bookCredit;
    private final SettlePickup settlePickup;
    private final Deadlines deadlines;
    private final RecyclingSettings settings;

    RecordPickupOutcome(
            Pickups pickups,
            Credits credits,
            BookCredit bookCredit,
            SettlePickup settlePickup,
            Deadlines deadlines,
            RecyclingSettings settings) {
        this.pickups = pickups;
        this.credits = credits;
        this.bookCredit = bookCredit;
        this.settlePickup = settlePickup;
        this.deadlines = deadlines;
        this.settings = settings;
    }

    /// Records it.
    ///
    /// @param by who was paid at the door: a party of the ledger
    @Transactional
    public PickupAnswer record(UUID pickupId, CrewOutcome outcome, Visit visit, String by) {
        Pickup pickup = pickups.findLocked(pickupId).orElseThrow();
        if (outcome instanceof CrewOutcome.Part(Set<Integer> refusedLines, String _)) {
            Set<Integer> lines =
                    pickup.lines().stream().map(line -> line.number()).collect(Collectors.toSet());
            if (!lines.containsAll(refusedLines)) {
                return PickupAnswer.denied(PickupRefusal.LINE_UNKNOWN);
            }
            if (refusedLines.containsAll(lines)) {
                return PickupAnswer.denied(PickupRefusal.LINES_ALL_REFUSED);
            }
        }
        return switch (pickup.crewWasThere(outcome, visit, settings.pickups().rules())) {
            case Decision.Ignored _ -> new PickupAnswer.Granted(pickup);
            case Decision.Denied(PickupRefusal why) -> PickupAnswer.denied(why);
            case Decision.Changed(Pickup ended) -> {
                settle(ended, by, visit.came(), visit.ended());
                yield new PickupAnswer.Granted(ended);
            }
        };
    }

    /// Settles one that has just ended.
    ///
    /// @param came when a crew was there, if one was
    void settle(Pickup ended, String by, Instant came, Instant at) {
        credits.lock(ended.residentId());
        switch (ended.state()) {
            case PickupState.Collected _ -> {
                Money due = ended.due();
                Money earned = ended.earned();
                settlePickup.settleCollected(ended, due, by);
                bookCredit.tradeIn(ended.id(), ended.residentId(), earned);
                pickups.save(ended, new PickupEvent.Collected(due, earned), at);
            }
            case PickupState.NotCollected notCollected -> {
                Money back = ended.refund(notCollected.reason(), came);
                settlePickup.settle(ended, ended.paid().minus(back));
                pickups.save(ended, new PickupEvent.NotCollected(notCollected.reason(), back), at);
            }
            case PickupState.Held _,
                    PickupState.Booked _,
                    PickupState.Missed _,
                    PickupState.Cancelled _,
                    PickupState.Expired _ ->
                throw new IllegalStateException("The pickup's state is not the result of a crew outcome");
        }
        deadlines.clear(PickupTimesOut.KIND, ended.id().toString());
        deadlines.clear(PickupIsNear.KIND, ended.id().toString());
    }
}

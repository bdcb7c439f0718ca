package io.yike.recycling.pickups;

import io.yike.kit.id.Ids;
import io.yike.payments.Money;
import io.yike.recycling.credit.CreditLedger;
import io.yike.recycling.credit.Credits;
import io.yike.recycling.pickups.domain.Actor;
import io.yike.recycling.pickups.domain.Charges;
import io.yike.recycling.pickups.domain.Line;
import io.yike.recycling.pickups.domain.Pickup;
import io.yike.recycling.pickups.domain.PickupChange;
import io.yike.recycling.pickups.domain.PickupEvent;
import io.yike.recycling.pickups.domain.PickupRefusal;
import io.yike.recycling.pickups.domain.PickupState;
import io.yike.recycling.pickups.domain.Slot;
import java.time.Clock;
import java.time.Instant;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Replaces the outcome of a pickup that has ended. The resident gets back what was charged too much, and is never
/// charged more afterwards: only cash that the crew took is added. The final state stays, so items that were collected
/// after all are recorded on a new pickup.
///
/// Clients have seen that state, and custody entries are hashed. The ledger and the chain of custody therefore get
/// reversing entries, and nothing in them is edited.
@Component
public class CorrectPickupOutcome {

    private final Pickups pickups;
    private final PickupCharges charges;
    private final PickupChanges changes;
    private final Slots slots;
    private final RecordPickupOutcome recordOutcome;
    private final RebookPickup rebookPickup;
    private final RefundPickup refundPickup;
    private final Credits credits;
    private final CreditLedger creditLedger;
    private final Ids ids;
    private final Clock clock;

    CorrectPickupOutcome(
            Pickups pickups,
            PickupCharges charges,
            PickupChanges changes,
            Slots slots,
            RecordPickupOutcome recordOutcome,
            RebookPickup rebookPickup,
            RefundPickup refundPickup,
            Credits credits,
            CreditLedger creditLedger,
            Ids ids,
            Clock clock) {
        this.pickups = pickups;
        this.charges = charges;
        this.changes = changes;
        this.slots = slots;
        this.recordOutcome = recordOutcome;
        this.rebookPickup = rebookPickup;
        this.refundPickup = refundPickup;
        this.credits = credits;
        this.creditLedger = creditLedger;
        this.ids = ids;
        this.clock = clock;
    }

    /// Corrects the outcome, and returns the pickup that now holds it.
    ///
    /// @param collector the ledger party that took any cash
    @Transactional
    public PickupAnswer correct(
            UUID pickupId, CrewReport report, String collector, Actor actor, @Nullable String reason) {
        Pickup before = pickups.findLocked(pickupId).orElseThrow();
        if (before.state().endedAt() == null || before.state() instanceof PickupState.Expired) {
            return PickupAnswer.denied(PickupRefusal.PICKUP_NOT_ENDED);
        }
        if (pickups.links(pickupId).replacedById() != null) {
            return PickupAnswer.denied(PickupRefusal.ALREADY_REBOOKED);
        }
        PickupAnswer prepared = recordOutcome.prepare(before, report);
        if (!(prepared instanceof PickupAnswer.Granted(Pickup booked))) {
            return prepared;
        }
        credits.lock(before.residentId());
        boolean wasCollected = before.state() instanceof PickupState.Collected;
        if (!wasCollected && report.outcome().collects()) {
            return rebookPickup
                    .refusalToReplace(before)
                    .map(PickupAnswer::denied)
                    .orElseGet(() -> collectAfterAll(before, booked, report, collector, actor, reason));
        }
        Charges charged = charges.of(pickupId);
        Pickup after = wasCollected ? booked.withLines(report.outcome().applyTo(booked.lines())) : before;
        boolean hasSameItems = after.acceptedLines().equals(before.acceptedLines());
        Money cash = hasSameItems && report.cash() == null ? charged.cash() : report.cashFor(after);
        boolean isUnchanged = wasCollected
                ? hasSameItems && cash.equals(charged.cash())
                : before.matchesRecordedOutcome(report.outcome())
                        || charged.net().isZero();
        if (isUnchanged) {
            return new PickupAnswer.Granted(before);
        }
        UUID changeId = addChange(before, actor, reason);
        creditLedger.correctCash(
                before.id(),
                changeId,
                Objects.requireNonNullElse(charged.collector(), collector),
                cash.minus(charged.cash()));
        if (wasCollected) {
            // The city bears trade-in credit that the resident has already spent.
            Money difference = after.earned().minus(charged.tradeIn());
            creditLedger.correctTradeIn(
                    changeId,
                    before.residentId(),
                    difference.max(credits.balance(before.residentId()).negated()));
            refundPickup.refundReplaced(after);
        }
        Money refunded = refundPickup.refundExcess(after, wasCollected ? after.due() : after.zero(), changeId);
        pickups.save(after, new PickupEvent.Corrected(PickupChange.Kind.CORRECTED, refunded), clock.instant());
        return new PickupAnswer.Granted(after);
    }

    /// Records the collection on a new pickup. It costs only what was to be paid at the door. A payment in advance
    /// either was kept and counts, or was returned and is not taken again.
    private PickupAnswer collectAfterAll(
            Pickup before, Pickup booked, CrewReport report, String collector, Actor actor, @Nullable String reason) {
        Instant now = clock.instant();
        Money price = booked.price().minus(booked.paid());
        Slot slot = slots.findLocked(before.slotId()).orElseThrow();
        Pickup replacement = before.replacement(ids.next(), slot, booked.lines(), price, now);
        addChange(before, actor, reason);
        pickups.save(before, new PickupEvent.Corrected(PickupChange.Kind.CORRECTED, before.zero()), now);
        rebookPickup.add(replacement, false, now);
        Pickup collected = replacement.withNextSequence().collected(report.outcome(), now);
        recordOutcome.settleCollected(collected, report.cashFor(collected), collector, now);
        return new PickupAnswer.Granted(collected);
    }

    private UUID addChange(Pickup before, Actor actor, @Nullable String reason) {
        int pieces = before.state() instanceof PickupState.Collected
                ? before.acceptedLines().stream().mapToInt(Line::quantity).sum()
                : 0;
        return changes.add(
                before.id(),
                PickupChange.Kind.CORRECTED,
                actor,
                reason,
                new PickupChange.Previous(null, before.outcomeCode(), pieces));
    }
}

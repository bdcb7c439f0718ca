package io.yike.recycling.pickups;

import io.yike.kit.id.Ids;
import io.yike.payments.Money;
import io.yike.recycling.credit.Credits;
import io.yike.recycling.pickups.domain.Actor;
import io.yike.recycling.pickups.domain.Line;
import io.yike.recycling.pickups.domain.Pickup;
import io.yike.recycling.pickups.domain.PickupChange;
import io.yike.recycling.pickups.domain.PickupEvent;
import io.yike.recycling.pickups.domain.PickupRefusal;
import io.yike.recycling.pickups.domain.PickupState;
import io.yike.recycling.pickups.domain.Slot;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Books another visit for the items that an ended pickup did not collect. The ended pickup stays as it is, and the new
/// one names it. The resident does not pay twice for the same items.
@Component
public class RebookPickup {

    private final Pickups pickups;
    private final PickupCharges charges;
    private final PickupChanges changes;
    private final Slots slots;
    private final PickupCoverage coverage;
    private final ConfirmPickup confirmPickup;
    private final Credits credits;
    private final Ids ids;
    private final Clock clock;

    RebookPickup(
            Pickups pickups,
            PickupCharges charges,
            PickupChanges changes,
            Slots slots,
            PickupCoverage coverage,
            ConfirmPickup confirmPickup,
            Credits credits,
            Ids ids,
            Clock clock) {
        this.pickups = pickups;
        this.charges = charges;
        this.changes = changes;
        this.slots = slots;
        this.coverage = coverage;
        this.confirmPickup = confirmPickup;
        this.credits = credits;
        this.ids = ids;
        this.clock = clock;
    }

    /// An operator's request for another visit.
    ///
    /// @param isFree whether the unpaid rest of the price is waived
    /// @param exceedsCapacity whether the capacity of the slot is raised if it is full
    public record Request(UUID slotId, boolean isFree, boolean exceedsCapacity, String reason) {}

    @Transactional
    public PickupAnswer rebook(UUID pickupId, Request request, Actor actor) {
        Instant now = clock.instant();
        Pickup ended = pickups.findLocked(pickupId).orElseThrow();
        credits.lock(ended.residentId());
        boolean wasCollected = ended.state() instanceof PickupState.Collected;
        List<Line> items = itemsToCollect(ended);
        Optional<Slot> slot = slots.findLocked(request.slotId());
        Optional<PickupRefusal> refusal = refusalToReplace(ended)
                .or(() -> items.isEmpty() ? Optional.of(PickupRefusal.NOTHING_LEFT_BEHIND) : Optional.empty())
                .or(() -> Slot.refusalForStaff(slot, now, request.exceedsCapacity()));
        if (refusal.isPresent()) {
            return PickupAnswer.denied(refusal.get());
        }
        Money settled = wasCollected ? ended.due() : charges.of(pickupId).net();
        Money price =
                request.isFree() ? ended.zero() : ended.price().minus(settled).max(ended.zero());
        Pickup replacement = ended.replacement(ids.next(), slot.orElseThrow(), items, price, now);
        Optional<PickupRefusal> unserved = coverage.refusal(replacement);
        if (unserved.isPresent()) {
            return PickupAnswer.denied(unserved.get());
        }
        changes.add(pickupId, PickupChange.Kind.REBOOKED, actor, request.reason());
        add(replacement, true, now);
        return new PickupAnswer.Granted(replacement.withNextSequence());
    }

    /// Returns the items that are still with the resident.
    static List<Line> itemsToCollect(Pickup pickup) {
        return pickup.state() instanceof PickupState.Collected
                ? pickup.lines().stream().filter(line -> line.refused() != null).toList()
                : pickup.bookedLines();
    }

    /// Returns why no new pickup can take up this one's work; empty if one can.
    Optional<PickupRefusal> refusalToReplace(Pickup pickup) {
        if (pickup.state().endedAt() == null || pickup.state() instanceof PickupState.Expired) {
            return Optional.of(PickupRefusal.PICKUP_NOT_ENDED);
        }
        if (pickups.links(pickup.id()).replacedById() != null) {
            return Optional.of(PickupRefusal.ALREADY_REBOOKED);
        }
        return pickups.isErased(pickup.id()) || credits.isClosed(pickup.residentId())
                ? Optional.of(PickupRefusal.ADDRESS_ERASED)
                : Optional.empty();
    }

    /// Stores a replacement, and makes room for it in its slot.
    ///
    /// @param announces whether the resident is notified of the new visit
    void add(Pickup replacement, boolean announces, Instant now) {
        slots.makeRoom(replacement.slotId());
        pickups.add(replacement);
        confirmPickup.saveScheduled(replacement, new PickupEvent.Booked(announces), now);
    }
}

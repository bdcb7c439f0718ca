package io.yike.recycling.pickups;

import io.yike.kit.page.Capped;
import io.yike.recycling.RecyclingSettings;
import io.yike.recycling.pickups.domain.Actor;
import io.yike.recycling.pickups.domain.Pickup;
import io.yike.recycling.pickups.domain.PickupNeeds;
import io.yike.recycling.pickups.domain.PickupRefusal;
import io.yike.recycling.pickups.domain.Slot;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.springframework.stereotype.Component;

/// Lists slots by the rules that a booking is checked with, so that a slot on offer is not refused.
@Component
public class SuitableSlots {

    private final Slots slots;
    private final PickupCoverage coverage;
    private final RecyclingSettings settings;
    private final Clock clock;

    SuitableSlots(Slots slots, PickupCoverage coverage, RecyclingSettings settings, Clock clock) {
        this.slots = slots;
        this.coverage = coverage;
        this.settings = settings;
        this.clock = clock;
    }

    /// The upcoming slots in which no crew can do a pickup.
    ///
    /// @param refusal present if no other time would help either
    public record Unserved(List<UUID> slotIds, Optional<PickupRefusal> refusal) {}

    public Unserved unserved(PickupNeeds needs) {
        return new Unserved(
                slots.listAfter(clock.instant(), Slots.MAX_LISTED).stream()
                        .filter(coverage.servedSlots().apply(needs).negate())
                        .map(Slot::id)
                        .toList(),
                coverage.refusalAtAnyTime(needs));
    }

    /// Lists the slots to which the actor can move the pickup or book it again, including full ones.
    public Capped<Slot> listFor(Pickup pickup, Actor actor) {
        Instant now = clock.instant();
        Instant after = actor.isStaff() ? now : now.plus(settings.pickups().lead());
        Capped<Slot> upcoming = Capped.of(Slots.MAX_LISTED, limit -> slots.listAfter(after, limit));
        List<Slot> suitable = upcoming.items().stream()
                .filter(slot -> !slot.closed())
                .filter(slot -> pickup.state().endedAt() != null || !slot.id().equals(pickup.slotId()))
                .filter(coverage.servedSlots().apply(PickupNeeds.of(pickup, RebookPickup.itemsToCollect(pickup))))
                .toList();
        return new Capped<>(suitable, upcoming.isCut());
    }
}

package io.yike.recycling.pickups;

import io.yike.kit.id.Ids;
import io.yike.recycling.RecyclingSettings;
import io.yike.recycling.credit.Credits;
import io.yike.recycling.pickups.domain.Actor;
import io.yike.recycling.pickups.domain.Pickup;
import io.yike.recycling.pickups.domain.PickupNeeds;
import io.yike.recycling.pickups.domain.PickupRefusal;
import io.yike.recycling.pickups.domain.PickupState;
import io.yike.recycling.pickups.domain.Slot;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Cancels slots, for example on a holiday or in a storm. It closes them, and moves or cancels all their pickups in
/// one transaction. The residents pay nothing for it and are notified. A repeated call finds nothing left to do.
@Component
public class CancelSlots {

    private static final int MAX_CANDIDATE_SLOTS = 1000;

    private final Slots slots;
    private final Pickups pickups;
    private final PickupCoverage coverage;
    private final AmendPickup amendPickup;
    private final CancelPickup cancelPickup;
    private final Credits credits;
    private final RecyclingSettings settings;
    private final Ids ids;
    private final Clock clock;

    CancelSlots(
            Slots slots,
            Pickups pickups,
            PickupCoverage coverage,
            AmendPickup amendPickup,
            CancelPickup cancelPickup,
            Credits credits,
            RecyclingSettings settings,
            Ids ids,
            Clock clock) {
        this.slots = slots;
        this.pickups = pickups;
        this.coverage = coverage;
        this.amendPickup = amendPickup;
        this.cancelPickup = cancelPickup;
        this.credits = credits;
        this.settings = settings;
        this.ids = ids;
        this.clock = clock;
    }

    /// What happens to the booked pickups. Unconfirmed ones are always cancelled.
    public sealed interface Remedy {

        record Cancel() implements Remedy {}

        /// Moves each to the same hours on that day. The slots are opened or enlarged as needed.
        record MoveTo(LocalDate day) implements Remedy {}

        /// Moves each to the first later day with a free place, at the same hour if possible, and else cancels it.
        record MoveToNextFree() implements Remedy {}
    }

    /// A pickup as it was before the cancellation.
    ///
    /// @param target its new slot; null if it is cancelled
    public record Affected(Pickup pickup, @Nullable Slot target) {}

    /// The result of the request.
    public sealed interface Answer {

        record Planned(List<Affected> pickups) implements Answer {}

        record Denied(PickupRefusal why) implements Answer {}
    }

    /// Returns the ids of the slots that start on a day, in the city's time zone.
    public List<UUID> slotsOn(LocalDate day) {
        return listOn(day).stream().map(Slot::id).toList();
    }

    /// Returns what [#cancel] would do now.
    public Answer preview(List<UUID> slotIds, Remedy remedy) {
        return plan(slotIds, remedy, false);
    }

    /// Cancels the slots. To cancel several days, pass all their slots at once, so that no pickup moves twice.
    ///
    /// @param actor an operator, or [Actor#SYSTEM]
    @Transactional
    public Answer cancel(List<UUID> slotIds, Remedy remedy, Actor actor, @Nullable String reason) {
        slots.lockSchedule();
        pickups.listActiveIn(slotIds, true).stream()
                .map(Pickup::residentId)
                .distinct()
                .sorted()
                .forEach(credits::lock);
        // From here on, no pickup can enter the slots.
        slotIds.stream().sorted().forEach(slots::findLocked);
        Answer answer = plan(slotIds, remedy, true);
        if (answer instanceof Answer.Planned(List<Affected> affected)) {
            slotIds.forEach(slotId -> slots.close(slotId, clock.instant()));
            affected.forEach(each -> apply(each, actor, reason));
        }
        return answer;
    }

    private void apply(Affected affected, Actor actor, @Nullable String reason) {
        Slot target = affected.target();
        if (target == null) {
            cancelPickup.cancel(affected.pickup().id(), null, actor, reason);
            return;
        }
        if (slots.findLocked(target.id()).isEmpty()) {
            slots.add(target);
        }
        amendPickup.move(affected.pickup(), target, actor, reason);
    }

    private Answer plan(List<UUID> slotIds, Remedy remedy, boolean locks) {
        List<Slot> sources = slots.findAll(slotIds);
        if (sources.size() < Set.copyOf(slotIds).size()) {
            return new Answer.Denied(PickupRefusal.SLOT_UNKNOWN);
        }
        List<Pickup> active = pickups.listActiveIn(slotIds, locks);
        return switch (remedy) {
            case Remedy.Cancel _ -> affect(active, _ -> Optional.empty());
            case Remedy.MoveTo(LocalDate day) -> planMove(sources, active, day);
            case Remedy.MoveToNextFree _ -> planNextFree(slotIds, active);
        };
    }

    private static Answer affect(List<Pickup> active, Function<Pickup, Optional<Slot>> target) {
        List<Affected> affected = new ArrayList<>();
        for (Pickup pickup : active) {
            affected.add(new Affected(
                    pickup,
                    pickup.state() instanceof PickupState.Held
                            ? null
                            : target.apply(pickup).orElse(null)));
        }
        return new Answer.Planned(affected);
    }

    private Answer planMove(List<Slot> sources, List<Pickup> active, LocalDate day) {
        Instant now = clock.instant();
        if (day.isBefore(dayOf(now))) {
            return new Answer.Denied(PickupRefusal.SLOT_TOO_SOON);
        }
        if (day.isAfter(dayOf(now.plus(settings.pickups().farthestSlot())))) {
            return new Answer.Denied(PickupRefusal.SLOT_TOO_FAR);
        }
        List<Slot> candidates = new ArrayList<>(listOn(day));
        Set<UUID> sourceIds = sources.stream().map(Slot::id).collect(Collectors.toSet());
        Set<UUID> occupied = active.stream().map(Pickup::slotId).collect(Collectors.toSet());
        Map<UUID, Slot> targets = new HashMap<>();
        for (Slot source :
                sources.stream().filter(slot -> occupied.contains(slot.id())).toList()) {
            Instant start = day.atTime(source.start().atZone(settings.zone()).toLocalTime())
                    .atZone(settings.zone())
                    .toInstant();
            Instant end = start.plus(Duration.between(source.start(), source.end()));
            if (!start.isAfter(now)) {
                return new Answer.Denied(PickupRefusal.SLOT_TOO_SOON);
            }
            Predicate<Slot> hasSameHours =
                    slot -> slot.start().equals(start) && slot.end().equals(end);
            if (candidates.stream().noneMatch(hasSameHours)) {
                candidates.add(new Slot(ids.next(), start, end, source.capacity(), 0, false));
            }
            Optional<Slot> target = candidates.stream()
                    .filter(hasSameHours)
                    .filter(slot -> !slot.closed() && !sourceIds.contains(slot.id()))
                    .findFirst();
            if (target.isEmpty()) {
                return new Answer.Denied(PickupRefusal.SLOT_CLOSED);
            }
            targets.put(source.id(), target.get());
        }
        return affect(active, pickup -> Optional.ofNullable(targets.get(pickup.slotId())));
    }

    private Answer planNextFree(List<UUID> sourceIds, List<Pickup> active) {
        List<Slot> candidates =
                slots.listFreeAfter(clock.instant().plus(settings.pickups().lead()), MAX_CANDIDATE_SLOTS).stream()
                        .filter(slot -> !sourceIds.contains(slot.id()))
                        .toList();
        Function<PickupNeeds, Predicate<Slot>> served = coverage.servedSlots();
        Map<UUID, Integer> given = new HashMap<>();
        return affect(active, pickup -> {
            Optional<Slot> target = candidates.stream()
                    .filter(slot -> dayOf(slot.start()).isAfter(dayOf(pickup.start())))
                    .filter(slot -> slot.free() > given.getOrDefault(slot.id(), 0))
                    .sorted(Comparator.comparing((Slot slot) -> dayOf(slot.start()))
                            .thenComparing(slot -> Duration.between(
                                            pickup.start()
                                                    .atZone(settings.zone())
                                                    .toLocalTime(),
                                            slot.start().atZone(settings.zone()).toLocalTime())
                                    .abs()))
                    .filter(served.apply(PickupNeeds.of(pickup)))
                    .findFirst();
            target.ifPresent(slot -> given.merge(slot.id(), 1, Integer::sum));
            return target;
        });
    }

    private List<Slot> listOn(LocalDate day) {
        return slots.listStarting(
                day.atStartOfDay(settings.zone()).toInstant(),
                day.plusDays(1).atStartOfDay(settings.zone()).toInstant());
    }

    private LocalDate dayOf(Instant at) {
        return LocalDate.ofInstant(at, settings.zone());
    }
}

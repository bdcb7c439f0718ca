package io.yike.recycling.pickups;

import io.yike.kit.id.Ids;
import io.yike.kit.time.Span;
import io.yike.recycling.RecyclingSettings;
import io.yike.recycling.pickups.domain.Slot;
import io.yike.recycling.pickups.domain.WeeklyPattern;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Opens and closes slots.
@Component
public class OpenSlot {

    private static final Duration SHORTEST = Duration.ofMinutes(30);
    private static final Duration LONGEST = Duration.ofHours(24);

    private final Slots slots;
    private final RecyclingSettings settings;
    private final Ids ids;
    private final Clock clock;

    OpenSlot(Slots slots, RecyclingSettings settings, Ids ids, Clock clock) {
        this.slots = slots;
        this.settings = settings;
        this.ids = ids;
        this.clock = clock;
    }

    /// What became of it.
    public sealed interface Answer {
        record Opened(Slot slot) implements Answer {}

        record Denied(SlotFault reason) implements Answer {}
    }

    /// Why a slot is not opened.
    public enum SlotFault {
        SLOT_IN_PAST,
        SLOT_TOO_SHORT,
        SLOT_TOO_FAR
    }

    @Transactional
    public Answer open(Instant start, Instant end, int capacity) {
        Instant now = clock.instant();
        if (!start.isAfter(now)) {
            return new Answer.Denied(SlotFault.SLOT_IN_PAST);
        }
        if (start.isAfter(now.plus(settings.pickups().farthestSlot()))) {
            return new Answer.Denied(SlotFault.SLOT_TOO_FAR);
        }
        Duration lasts = Duration.between(start, end);
        if (lasts.compareTo(SHORTEST) < 0 || lasts.compareTo(LONGEST) > 0) {
            return new Answer.Denied(SlotFault.SLOT_TOO_SHORT);
        }
        Slot slot = new Slot(ids.next(), start, end, capacity, 0, false);
        slots.add(slot);
        return new Answer.Opened(slot);
    }

    /// The result of opening a weekly pattern.
    public sealed interface WeeklyAnswer {
        /// The new slots, without those that existed already.
        record Opened(List<Slot> slots) implements WeeklyAnswer {}

        record Denied(SlotFault reason) implements WeeklyAnswer {}
    }

    /// Opens the pattern's slots that do not exist yet: all of them or none.
    @Transactional
    public WeeklyAnswer openWeekly(WeeklyPattern pattern, int weeks, int capacity) {
        if (pattern.length().compareTo(SHORTEST) < 0) {
            return new WeeklyAnswer.Denied(SlotFault.SLOT_TOO_SHORT);
        }
        slots.lockSchedule();
        Instant now = clock.instant();
        Instant farthest = now.plus(settings.pickups().farthestSlot());
        List<Span> windows = pattern.windows(now, weeks, settings.zone());
        if (windows.stream().anyMatch(window -> window.start().isAfter(farthest))) {
            return new WeeklyAnswer.Denied(SlotFault.SLOT_TOO_FAR);
        }
        List<Slot> opened = windows.stream()
                .filter(window -> !slots.exists(window.start(), window.end()))
                .map(window -> new Slot(ids.next(), window.start(), window.end(), capacity, 0, false))
                .toList();
        opened.forEach(slots::add);
        return new WeeklyAnswer.Opened(opened);
    }

    /// The result of editing a slot.
    public sealed interface EditAnswer {
        record Edited(Slot slot) implements EditAnswer {}

        record NotFound() implements EditAnswer {}

        record CapacityBelowBooked() implements EditAnswer {}
    }

    @Transactional
    public EditAnswer edit(UUID slotId, int capacity, boolean closed) {
        Optional<Slot> slot = slots.findLocked(slotId);
        if (slot.isEmpty()) {
            return new EditAnswer.NotFound();
        }
        if (capacity < slot.get().taken()) {
            return new EditAnswer.CapacityBelowBooked();
        }
        slots.setCapacity(slotId, capacity);
        if (closed) {
            slots.close(slotId, clock.instant());
        } else {
            slots.reopen(slotId);
        }
        return new EditAnswer.Edited(slots.find(slotId).orElseThrow());
    }

    /// Empty if there is none.
    @Transactional
    public Optional<Slot> close(UUID slotId) {
        if (slots.findLocked(slotId).isEmpty()) {
            return Optional.empty();
        }
        slots.close(slotId, clock.instant());
        return slots.find(slotId);
    }
}

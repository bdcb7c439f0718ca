package io.yike.recycling.pickups.adapter;

import io.yike.contracts.recycling.model.NewPickupSlotJson;
import io.yike.contracts.recycling.model.PickupSlotEditJson;
import io.yike.contracts.recycling.model.PickupSlotJson;
import io.yike.contracts.recycling.model.PickupSlotListJson;
import io.yike.contracts.recycling.model.WeeklyPickupSlotsJson;
import io.yike.kit.http.FixedFields;
import io.yike.kit.idempotency.Idempotency;
import io.yike.kit.page.Capped;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.recycling.RecyclingSettings;
import io.yike.recycling.pickups.OpenSlot;
import io.yike.recycling.pickups.Slots;
import io.yike.recycling.pickups.domain.Slot;
import io.yike.recycling.pickups.domain.WeeklyPattern;
import io.yike.recycling.pickups.wire.PickupWire;
import io.yike.recycling.wire.Access;
import io.yike.recycling.wire.Wire;
import java.net.URI;
import java.time.Clock;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Component;

/// The API operations for the time slots of pickups.
@Component
class SlotEndpoints {

    private final Slots slots;
    private final OpenSlot openSlot;
    private final RecyclingSettings settings;
    private final Idempotency idempotency;
    private final CurrentCaller currentCaller;
    private final Clock clock;

    SlotEndpoints(
            Slots slots,
            OpenSlot openSlot,
            RecyclingSettings settings,
            Idempotency idempotency,
            CurrentCaller currentCaller,
            Clock clock) {
        this.slots = slots;
        this.openSlot = openSlot;
        this.settings = settings;
        this.idempotency = idempotency;
        this.currentCaller = currentCaller;
        this.clock = clock;
    }

    ResponseEntity<PickupSlotJson> open(String idempotencyKey, NewPickupSlotJson request) {
        currentCaller.get().require(Role.OPERATOR);
        return idempotency.once("openPickupSlot", idempotencyKey, request, PickupSlotJson.class, () -> {
            var outcome = openSlot.open(
                    request.getWindow().getStart().toInstant(),
                    request.getWindow().getEnd().toInstant(),
                    request.getCapacity());
            return switch (outcome) {
                case OpenSlot.Answer.Opened(Slot slot) ->
                    ResponseEntity.created(URI.create("/v1/pickup-slots")).body(json(slot));
                case OpenSlot.Answer.Denied(OpenSlot.SlotFault reason) ->
                    throw PickupWire.refusal(reason, "window.start", "window.end");
            };
        });
    }

    ResponseEntity<PickupSlotListJson> list() {
        var listed = Capped.of(Slots.MAX_LISTED, limit -> slots.listAfter(clock.instant(), limit));
        return ResponseEntity.ok(new PickupSlotListJson(listed.map(this::json)).truncated(listed.truncated()));
    }

    ResponseEntity<PickupSlotJson> close(UUID slotId) {
        currentCaller.get().require(Role.OPERATOR);
        return ResponseEntity.ok(json(openSlot.close(slotId).orElseThrow(Access::notFound)));
    }

    ResponseEntity<PickupSlotListJson> openWeekly(WeeklyPickupSlotsJson request) {
        currentCaller.get().require(Role.OPERATOR);
        var pattern = new WeeklyPattern(
                request.getDays().stream().map(Wire::day).collect(Collectors.toUnmodifiableSet()),
                Wire.opening("start", request.getStart(), request.getEnd()));
        return switch (openSlot.openWeekly(pattern, request.getWeeks(), request.getCapacity())) {
            case OpenSlot.WeeklyAnswer.Opened(List<Slot> opened) ->
                ResponseEntity.ok(
                        new PickupSlotListJson(opened.stream().map(this::json).toList()));
            case OpenSlot.WeeklyAnswer.Denied(OpenSlot.SlotFault reason) ->
                throw PickupWire.refusal(reason, "weeks", "end");
        };
    }

    ResponseEntity<PickupSlotJson> edit(UUID slotId, PickupSlotEditJson request) {
        currentCaller.get().require(Role.OPERATOR);
        slots.find(slotId).ifPresent(slot -> FixedFields.requireUnchanged(json(slot), "window"));
        return switch (openSlot.edit(slotId, request.getCapacity(), request.getClosed())) {
            case OpenSlot.EditAnswer.Edited(Slot slot) -> ResponseEntity.ok(json(slot));
            case OpenSlot.EditAnswer.NotFound _ -> throw Access.notFound();
            case OpenSlot.EditAnswer.CapacityBelowBooked _ ->
                throw Wire.conflict("capacity_below_booked", "The slot has more pickups than the new capacity");
        };
    }

    private PickupSlotJson json(Slot slot) {
        return PickupWire.json(
                slot, settings.pickups().lead(), settings.pickups().rules());
    }
}

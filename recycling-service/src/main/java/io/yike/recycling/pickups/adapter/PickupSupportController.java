package io.yike.recycling.pickups.adapter;

import io.yike.contracts.recycling.api.PickupSupportApi;
import io.yike.contracts.recycling.model.PickupChangeJson;
import io.yike.contracts.recycling.model.PickupChangeListJson;
import io.yike.contracts.recycling.model.PickupPageJson;
import io.yike.contracts.recycling.model.PickupRebookingJson;
import io.yike.contracts.recycling.model.PickupSearchJson;
import io.yike.contracts.recycling.model.PickupSlotListJson;
import io.yike.contracts.recycling.model.RecyclingPickupJson;
import io.yike.contracts.recycling.model.SlotCancellationJson;
import io.yike.contracts.recycling.model.SlotCancellationResultJson;
import io.yike.kit.idempotency.Idempotency;
import io.yike.kit.problem.Stripped;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.kit.wire.WireValues;
import io.yike.payments.Money;
import io.yike.recycling.pickups.CancelSlots;
import io.yike.recycling.pickups.PickupChanges;
import io.yike.recycling.pickups.Pickups;
import io.yike.recycling.pickups.RebookPickup;
import io.yike.recycling.pickups.domain.Actor;
import io.yike.recycling.pickups.domain.Pickup;
import io.yike.recycling.pickups.domain.PickupChange;
import io.yike.recycling.pickups.domain.PickupRefusal;
import io.yike.recycling.pickups.wire.PickupWire;
import io.yike.recycling.wire.Wire;
import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
class PickupSupportController implements PickupSupportApi {

    private static final int MAX_FOUND = 50;
    private static final String UUID_PATTERN = "(?i)[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}";

    private final Pickups pickups;
    private final PickupChanges changes;
    private final RebookPickup rebookPickup;
    private final CancelSlots cancelSlots;
    private final PickupAccess access;
    private final PickupViews views;
    private final Idempotency idempotency;
    private final CurrentCaller currentCaller;

    PickupSupportController(
            Pickups pickups,
            PickupChanges changes,
            RebookPickup rebookPickup,
            CancelSlots cancelSlots,
            PickupAccess access,
            PickupViews views,
            Idempotency idempotency,
            CurrentCaller currentCaller) {
        this.pickups = pickups;
        this.changes = changes;
        this.rebookPickup = rebookPickup;
        this.cancelSlots = cancelSlots;
        this.access = access;
        this.views = views;
        this.idempotency = idempotency;
        this.currentCaller = currentCaller;
    }

    @Override
    public ResponseEntity<PickupSlotListJson> listSlotsForPickup(UUID pickupId) {
        return ResponseEntity.ok(views.slotsFor(access.readable(pickupId), access.actor()));
    }

    @Override
    public ResponseEntity<PickupPageJson> searchPickups(PickupSearchJson request) {
        currentCaller.get().require(Role.OPERATOR);
        String text = Stripped.text(request.getText(), "text");
        List<Pickup> found = text.matches(UUID_PATTERN)
                ? pickups.find(UUID.fromString(text)).stream().toList()
                : pickups.search(text, MAX_FOUND);
        return ResponseEntity.ok(new PickupPageJson(views.json(found)));
    }

    @Override
    public ResponseEntity<PickupChangeListJson> listPickupChanges(UUID pickupId) {
        boolean showsLogins = access.actor().kind() == Actor.Kind.OPERATOR;
        return ResponseEntity.ok(new PickupChangeListJson(changes.list(access.readable(pickupId)).stream()
                .map(PickupSupportController::json)
                .map(change -> showsLogins ? change : change.actor(change.getBy()))
                .toList()));
    }

    private static PickupChangeJson json(PickupChanges.Listed listed) {
        PickupChange change = listed.change();
        Money refunded = listed.refunded();
        return new PickupChangeJson(
                        change.id(),
                        WireValues.wireValue(change.kind()),
                        WireValues.wireValue(change.actor().kind()),
                        change.actor().subject(),
                        WireValues.time(change.at()))
                .reason(change.reason())
                .previousStart(WireValues.timeOrNull(change.previous().start()))
                .previousOutcome(change.previous().outcome())
                .previousPieces(change.previous().pieces())
                .refunded(refunded == null ? null : Wire.money(refunded));
    }

    @Override
    public ResponseEntity<RecyclingPickupJson> rebookPickup(
            String idempotencyKey, UUID pickupId, PickupRebookingJson request) {
        UUID endedId = access.forOperator(pickupId).id();
        var rebooking = new RebookPickup.Request(
                request.getSlotId(),
                Boolean.TRUE.equals(request.getFree()),
                Boolean.TRUE.equals(request.getExceedCapacity()),
                Stripped.text(request.getReason(), "reason"));
        return idempotency.once(
                "rebookPickup", idempotencyKey, List.of(pickupId, request), RecyclingPickupJson.class, () -> {
                    Pickup booked = PickupWire.pickupOrThrow(rebookPickup.rebook(endedId, rebooking, access.actor()));
                    return ResponseEntity.status(201).body(views.json(booked));
                });
    }

    @Override
    public ResponseEntity<SlotCancellationResultJson> cancelPickupSlots(SlotCancellationJson request) {
        currentCaller.get().require(Role.OPERATOR);
        LocalDate date = request.getDate();
        List<UUID> named = Objects.requireNonNullElse(request.getSlotIds(), List.of());
        if ((date == null) == named.isEmpty()) {
            throw Wire.unprocessable("slots_required", "Give either a date or slots", "date");
        }
        List<UUID> slotIds = date == null ? named.stream().distinct().toList() : cancelSlots.slotsOn(date);
        CancelSlots.Answer answer = Boolean.TRUE.equals(request.getPreview())
                ? cancelSlots.preview(slotIds, remedy(request))
                : cancelSlots.cancel(slotIds, remedy(request), access.actor(), PickupWire.reason(request.getReason()));
        return switch (answer) {
            case CancelSlots.Answer.Planned(List<CancelSlots.Affected> affected) ->
                ResponseEntity.ok(new SlotCancellationResultJson(
                        slotIds,
                        affected.stream()
                                .map(each -> PickupWire.affected(each.pickup(), each.target()))
                                .toList()));
            case CancelSlots.Answer.Denied(PickupRefusal why) -> throw PickupWire.refusal(why, null);
        };
    }

    private static CancelSlots.Remedy remedy(SlotCancellationJson request) {
        return switch (request.getRemedy()) {
            case CANCEL -> new CancelSlots.Remedy.Cancel();
            case MOVE_TO_NEXT_FREE -> new CancelSlots.Remedy.MoveToNextFree();
            case MOVE_TO_DATE -> {
                LocalDate day = request.getToDate();
                if (day == null) {
                    throw Wire.unprocessable("to_date_required", "The new day is required", "toDate");
                }
                yield new CancelSlots.Remedy.MoveTo(day);
            }
        };
    }
}

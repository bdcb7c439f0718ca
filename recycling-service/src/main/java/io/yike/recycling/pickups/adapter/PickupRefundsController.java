package io.yike.recycling.pickups.adapter;

import io.yike.contracts.common.model.AdjustmentJson;
import io.yike.contracts.common.model.AdjustmentListJson;
import io.yike.contracts.common.model.NewAdjustmentJson;
import io.yike.contracts.common.model.RefundItemJson;
import io.yike.contracts.common.model.RefundPreviewJson;
import io.yike.contracts.recycling.api.PickupRefundsApi;
import io.yike.contracts.recycling.model.PickupRefundRequestJson;
import io.yike.contracts.recycling.model.RecyclingPickupJson;
import io.yike.kit.idempotency.Idempotency;
import io.yike.payments.Money;
import io.yike.payments.RefundRefusal;
import io.yike.payments.ledger.AdjustmentEndpoints;
import io.yike.payments.refund.RefundChoice;
import io.yike.payments.refund.RefundPreview;
import io.yike.payments.refund.RefundProblems;
import io.yike.recycling.RecyclingSettings;
import io.yike.recycling.pickups.AdjustPickup;
import io.yike.recycling.pickups.Pickups;
import io.yike.recycling.pickups.RefundPickup;
import io.yike.recycling.pickups.domain.Pickup;
import io.yike.recycling.wire.Wire;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
class PickupRefundsController implements PickupRefundsApi {

    private final Pickups pickups;
    private final RefundPickup refundPickup;
    private final AdjustPickup adjustPickup;
    private final AdjustmentEndpoints adjustments;
    private final PickupAccess access;
    private final PickupViews views;
    private final RecyclingSettings settings;
    private final Idempotency idempotency;

    PickupRefundsController(
            Pickups pickups,
            RefundPickup refundPickup,
            AdjustPickup adjustPickup,
            AdjustmentEndpoints adjustments,
            PickupAccess access,
            PickupViews views,
            RecyclingSettings settings,
            Idempotency idempotency) {
        this.pickups = pickups;
        this.refundPickup = refundPickup;
        this.adjustPickup = adjustPickup;
        this.adjustments = adjustments;
        this.access = access;
        this.views = views;
        this.settings = settings;
        this.idempotency = idempotency;
    }

    @Override
    public ResponseEntity<RefundPreviewJson> previewPickupRefund(UUID pickupId, PickupRefundRequestJson request) {
        RefundPreview preview = previewOrThrow(refundPickup.plan(access.forOperator(pickupId), refund(request)));
        return ResponseEntity.ok(preview.view());
    }

    @Override
    public ResponseEntity<RecyclingPickupJson> refundPickup(
            String idempotencyKey, UUID pickupId, PickupRefundRequestJson request) {
        UUID existingId = access.forOperator(pickupId).id();
        return idempotency.once(
                "refundPickup", idempotencyKey, List.of(pickupId, request), RecyclingPickupJson.class, () -> {
                    previewOrThrow(refundPickup.refund(existingId, refund(request), access.actor()));
                    return ResponseEntity.status(201)
                            .body(views.json(pickups.find(existingId).orElseThrow()));
                });
    }

    private static RefundPickup.Request refund(PickupRefundRequestJson request) {
        List<RefundItemJson> items = Objects.requireNonNullElse(request.getItems(), List.of());
        var amount = request.getAmount();
        return new RefundPickup.Request(
                items.stream()
                        .map(item -> new RefundChoice.Ticked(item.getItemId(), item.getQuantity()))
                        .toList(),
                amount == null ? null : new Money(amount.getAmount(), amount.getCurrency()),
                request.getReason().getValue(),
                request.getBearer());
    }

    private static RefundPreview previewOrThrow(RefundPickup.Answer answer) {
        return switch (answer) {
            case RefundPickup.Answer.Planned planned -> planned.preview();
            case RefundPickup.Answer.Denied(RefundRefusal why) -> throw RefundProblems.of(why);
        };
    }

    @Override
    public ResponseEntity<AdjustmentJson> adjustPickup(
            String idempotencyKey, UUID pickupId, NewAdjustmentJson request) {
        UUID existingId = access.forOperator(pickupId).id();
        return adjustments.post("adjustPickup", idempotencyKey, existingId, request, () -> {
            Pickup pickup = pickups.findLocked(existingId).orElseThrow();
            if (request.getFrom().equals(AdjustPickup.clearingAccount(pickup))
                    && !adjustPickup.canPay(pickup, request.getAmount().getAmount())) {
                throw Wire.conflict("credit_insufficient", "The resident's credit is less than the amount");
            }
            return subject(
                    pickup,
                    () -> adjustPickup.afterPosting(
                            pickup,
                            request.getFrom(),
                            request.getTo(),
                            request.getAmount().getAmount(),
                            access.actor(),
                            request.getReason()));
        });
    }

    @Override
    public ResponseEntity<AdjustmentListJson> listPickupAdjustments(UUID pickupId) {
        return adjustments.list(pickupId, () -> subject(access.forOperator(pickupId), () -> {}));
    }

    private AdjustmentEndpoints.Subject subject(Pickup pickup, Runnable afterPosting) {
        return new AdjustmentEndpoints.Subject(
                adjustPickup.accounts(pickup), pickup.price().currency(), settings.zone(), _ -> afterPosting.run());
    }
}

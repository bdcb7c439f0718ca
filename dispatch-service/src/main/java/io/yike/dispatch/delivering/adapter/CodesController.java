package io.yike.dispatch.delivering.adapter;

import io.yike.contracts.dispatch.api.CodesApi;
import io.yike.contracts.dispatch.model.HandOverCodeJson;
import io.yike.contracts.dispatch.model.ReissuedCodeJson;
import io.yike.dispatch.couriers.Couriers;
import io.yike.dispatch.delivering.ChangeDelivery;
import io.yike.dispatch.delivering.Codes;
import io.yike.dispatch.delivering.DeliveryAccess;
import io.yike.dispatch.delivering.domain.Decision;
import io.yike.dispatch.delivering.domain.Delivery;
import io.yike.dispatch.delivering.domain.DeliveryState.Returning;
import io.yike.dispatch.delivering.domain.HandOverCode;
import io.yike.dispatch.wire.Access;
import io.yike.kit.idempotency.Idempotency;
import java.time.Clock;
import java.util.UUID;
import java.util.function.Function;
import org.springframework.http.CacheControl;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
class CodesController implements CodesApi {

    /// order-service simulates the deliveries of test orders, and gives them ids that no real delivery has.
    private static final String TEST_DELIVERY_PREFIX = "5a9d0000-";

    private static final HandOverCode TEST_CODE = HandOverCode.of("000000");

    private final DeliveryAccess access;
    private final ChangeDelivery changeDelivery;
    private final Codes codes;
    private final Couriers couriers;
    private final Idempotency idempotency;
    private final Clock clock;

    CodesController(
            DeliveryAccess access,
            ChangeDelivery changeDelivery,
            Codes codes,
            Couriers couriers,
            Idempotency idempotency,
            Clock clock) {
        this.access = access;
        this.changeDelivery = changeDelivery;
        this.codes = codes;
        this.couriers = couriers;
        this.idempotency = idempotency;
        this.clock = clock;
    }

    /// The part of the request that must match when its idempotency key is reused.
    private record Reissue(UUID deliveryId) {}

    @Override
    public ResponseEntity<HandOverCodeJson> getBagCode(UUID deliveryId) {
        return ResponseEntity.ok()
                .cacheControl(CacheControl.noStore())
                .body(toJson(access.requireBagCodeAccess(deliveryId).bagCode()));
    }

    @Override
    public ResponseEntity<HandOverCodeJson> getRecipientCode(UUID deliveryId) {
        HandOverCodeJson code = deliveryId.toString().startsWith(TEST_DELIVERY_PREFIX) && access.mayPlaceTestOrders()
                ? toJson(TEST_CODE)
                : recipientCode(access.requireBuyerAccess(deliveryId));
        return ResponseEntity.ok().cacheControl(CacheControl.noStore()).body(code);
    }

    /// A returning bag is no longer tracked, but its recipient can still call the courier back.
    private HandOverCodeJson recipientCode(Delivery delivery) {
        HandOverCodeJson json = toJson(delivery.recipientCode());
        if (delivery.state() instanceof Returning returning && !delivery.isHandledByStore()) {
            couriers.find(returning.assignment().courierId()).ifPresent(courier -> json.courierPhone(courier.phone()));
        }
        return json;
    }

    @Override
    public ResponseEntity<HandOverCodeJson> reissueBagCode(String idempotencyKey, UUID deliveryId) {
        Delivery unlockedDelivery = access.requireStoreAccess(deliveryId);
        // The stored idempotent response must not contain the code, so it is read separately.
        idempotency.once("reissueBagCode", idempotencyKey, new Reissue(deliveryId), Void.class, () -> {
            change(unlockedDelivery, delivery -> delivery.reissueBagCode(codes.next()));
            return ResponseEntity.ok().build();
        });
        return getBagCode(deliveryId);
    }

    @Override
    public ResponseEntity<ReissuedCodeJson> reissueRecipientCode(String idempotencyKey, UUID deliveryId) {
        Delivery unlockedDelivery = access.requireStoreAccess(deliveryId);
        return idempotency.once(
                "reissueRecipientCode", idempotencyKey, new Reissue(deliveryId), ReissuedCodeJson.class, () -> {
                    change(unlockedDelivery, delivery -> delivery.reissueRecipientCode(codes.next()));
                    return ResponseEntity.ok(new ReissuedCodeJson(false, 0));
                });
    }

    private void change(Delivery unlockedDelivery, Function<Delivery, Decision> command) {
        Decision decision = changeDelivery
                .change(unlockedDelivery.id(), access.actor(unlockedDelivery), clock.instant(), command)
                .orElseThrow(Access::notFound);
        if (decision instanceof Decision.NotPossible refused) {
            throw Refusals.problem(refused.refusal(), "deliveryId");
        }
    }

    private static HandOverCodeJson toJson(HandOverCode code) {
        return new HandOverCodeJson(code.digits(), code.locked(), code.wrongTries());
    }
}

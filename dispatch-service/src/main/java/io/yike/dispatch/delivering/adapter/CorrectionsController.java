package io.yike.dispatch.delivering.adapter;

import io.yike.contracts.dispatch.api.CorrectionsApi;
import io.yike.contracts.dispatch.model.DeliveryJson;
import io.yike.contracts.dispatch.model.PaymentCorrectionJson;
import io.yike.contracts.dispatch.model.StepUndoJson;
import io.yike.dispatch.delivering.ActOnDelivery;
import io.yike.dispatch.delivering.ChangeDelivery;
import io.yike.dispatch.delivering.Codes;
import io.yike.dispatch.delivering.Deliveries;
import io.yike.dispatch.delivering.DeliveryAccess;
import io.yike.dispatch.delivering.SendBagAgain;
import io.yike.dispatch.delivering.domain.Collection;
import io.yike.dispatch.delivering.domain.Corrections;
import io.yike.dispatch.delivering.domain.Decision;
import io.yike.dispatch.delivering.domain.Delivery;
import io.yike.dispatch.delivering.domain.DeliveryStatus;
import io.yike.dispatch.wire.Access;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.wire.WireValues;
import java.time.Clock;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

/// Lets a carrier, a store or an operator put a delivery right that did not go to plan.
@RestController
class CorrectionsController implements CorrectionsApi {

    private static final String OPERATOR = "operator";

    private final ActOnDelivery actOnDelivery;
    private final DeliveryAccess access;
    private final Deliveries deliveries;
    private final ChangeDelivery changeDelivery;
    private final SendBagAgain sendBagAgain;
    private final DeliveryViews views;
    private final Codes codes;
    private final Clock clock;

    CorrectionsController(
            ActOnDelivery actOnDelivery,
            DeliveryAccess access,
            Deliveries deliveries,
            ChangeDelivery changeDelivery,
            SendBagAgain sendBagAgain,
            DeliveryViews views,
            Codes codes,
            Clock clock) {
        this.actOnDelivery = actOnDelivery;
        this.access = access;
        this.deliveries = deliveries;
        this.changeDelivery = changeDelivery;
        this.sendBagAgain = sendBagAgain;
        this.views = views;
        this.codes = codes;
        this.clock = clock;
    }

    @Override
    public ResponseEntity<DeliveryJson> undoDeliveryStep(UUID deliveryId, StepUndoJson body) {
        DeliveryStatus step =
                WireValues.constant(DeliveryStatus.class, body.getState().getValue());
        OffsetDateTime takenAt = body.getChangedAt();
        return correct(
                deliveryId,
                body.getNote(),
                (delivery, request) -> takenAt != null && delivery.corrections().wasRepeated(step, takenAt.toInstant())
                        ? new Decision.Ignored("the step was taken again")
                        : delivery.corrections().undo(step, steps(deliveryId), codes.next(), request));
    }

    private Corrections.Steps steps(UUID deliveryId) {
        Instant pickedUpAt = null;
        Deliveries.Change last = null;
        for (Deliveries.Change change : deliveries.history(deliveryId)) {
            if (last == null || change.state() != last.state()) {
                if (change.state() == DeliveryStatus.PICKED_UP && change.reason() == null) {
                    pickedUpAt = change.at();
                }
                last = change;
            }
        }
        return new Corrections.Steps(pickedUpAt, last != null && last.actor().equals(OPERATOR));
    }

    @Override
    public ResponseEntity<DeliveryJson> correctDeliveryPayment(UUID deliveryId, PaymentCorrectionJson body) {
        Collection.Method method =
                WireValues.constant(Collection.Method.class, body.getMethod().getValue());
        return correct(
                deliveryId,
                body.getNote(),
                (delivery, request) -> delivery.corrections().correctPayment(method, request));
    }

    @Override
    public ResponseEntity<DeliveryJson> sendBagAgain(UUID deliveryId) {
        access.requireStoreAccess(deliveryId);
        return respond(
                () -> deliveries.findLocked(deliveryId).orElseThrow(Access::notFound),
                locked -> sendBagAgain.send(locked, access.actor(locked), access.isOperator(), clock.instant()));
    }

    private ResponseEntity<DeliveryJson> correct(
            UUID deliveryId, @Nullable String note, BiFunction<Delivery, Corrections.Request, Decision> command) {
        return respond(() -> access.lockWithCourierAccess(deliveryId), locked -> {
            if (access.isOperator() && (note == null || note.isBlank())) {
                throw new ProblemException(Problem.malformed("note", "required", "An operator must give a reason"));
            }
            var request = new Corrections.Request(access.isOperator(), note, clock.instant());
            return changeDelivery.change(
                    locked, access.actor(locked), request.at(), delivery -> command.apply(delivery, request));
        });
    }

    private ResponseEntity<DeliveryJson> respond(Supplier<Delivery> lock, Function<Delivery, Decision> change) {
        return ResponseEntity.ok(views.of(Refusals.resultOf(actOnDelivery.changeOrRollBack(lock, change))));
    }
}

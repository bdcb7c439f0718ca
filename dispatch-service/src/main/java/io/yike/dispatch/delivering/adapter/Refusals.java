package io.yike.dispatch.delivering.adapter;

import io.yike.dispatch.delivering.ActOnDelivery;
import io.yike.dispatch.delivering.domain.Decision;
import io.yike.dispatch.delivering.domain.Delivery;
import io.yike.dispatch.delivering.domain.DeliveryRefusal;
import io.yike.kit.problem.FieldProblem;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.wire.WireValues;
import java.time.Duration;
import java.time.Instant;

/// Converts the refusals of delivery commands to HTTP problems.
final class Refusals {

    private Refusals() {}

    /// Returns the delivery after a change that was not refused.
    static Delivery resultOf(ActOnDelivery.Step step) {
        return switch (step.decision()) {
            case Decision.Changed changed -> changed.delivery();
            case Decision.Ignored _ -> step.before();
            case Decision.NotPossible refused -> throw problem(refused.refusal(), "deliveryId");
        };
    }

    /// Returns the HTTP problem for a refused command.
    ///
    /// @param codeField the request field that holds the hand-over code
    static ProblemException problem(DeliveryRefusal refusal, String codeField) {
        String code = WireValues.wireValue(refusal);
        return new ProblemException(
                switch (refusal) {
                    case DELIVERY_STATE -> Problem.conflict(code, "The delivery's state does not allow this action");
                    case CORRECTION_TOO_LATE -> Problem.conflict(code, "Only an operator can correct this step now");
                    case CANNOT_SEND_AGAIN -> Problem.conflict(code, "The goods are damaged, or the order has ended");
                    case CODE_LOCKED -> Problem.conflict(code, "The code is locked");
                    case NOT_ARRIVED -> Problem.conflict(code, "The courier has not arrived at the drop-off");
                    case TOO_EARLY -> Problem.conflict(code, "It is too early for this action");
                    case NOT_SEEN_AT_DOOR ->
                        Problem.conflict(code, "No reported position is at the door; an operator will decide");
                    case HAPPENED_AT_INVALID -> unprocessable(code, "The reported time is not valid", "happenedAt");
                    case PHOTO_OR_CALL_REQUIRED ->
                        unprocessable(code, "A photo or a call from the door is required", "photoId");
                    case WRONG_CODE -> unprocessable(code, "The code is wrong", codeField);
                    case CELL_NOT_OPENED -> unprocessable(code, "The cell was not opened", "proof");
                    case CODE_REQUIRED -> unprocessable(code, "The code is missing", codeField);
                    case PHOTO_REQUIRED -> unprocessable(code, "A photo is required", "photoId");
                    case PHOTO_UNKNOWN -> unprocessable(code, "The delivery has no such photo", "photoId");
                    case LEAVING_AT_DOOR_NOT_CHOSEN ->
                        unprocessable(code, "The bag may not be left at the door", "proof");
                    case LEAVE_AT_DOOR_CHOSEN ->
                        unprocessable(code, "The buyer chose to have the bag left at the door", "reason");
                    case MUST_BE_COLLECTED -> unprocessable(code, "The amount due must be collected", "collected");
                    case AGE_NOT_CHECKED -> unprocessable(code, "The recipient's age must be checked", "ageChecked");
                    case NOTHING_TO_COLLECT -> unprocessable(code, "No payment is due", "collected");
                });
    }

    /// Creates the problem for an action that is too early, with the time from which it can be retried.
    static ProblemException tooEarly(Instant from, Instant now) {
        Problem problem = problem(DeliveryRefusal.TOO_EARLY, "reason").problem();
        return new ProblemException(new Problem(
                problem.status(),
                problem.code(),
                problem.title(),
                "Possible from " + from,
                problem.fields(),
                Duration.between(now, from)));
    }

    private static Problem unprocessable(String code, String title, String field) {
        return Problem.unprocessable(code, title, new FieldProblem(field, code, null));
    }
}

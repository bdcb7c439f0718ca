package io.yike.order.ordering;

import io.yike.kit.event.EventOutcome;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.wire.WireValues;
import io.yike.order.ordering.domain.Decision;
import io.yike.order.ordering.domain.OrderRefusal;
import java.util.Optional;

/// Converts an order's decision to the outcome of an event or to an HTTP problem.
public final class Decisions {

    private Decisions() {}

    /// Returns the outcome for an event consumer. A refusal is final, so the event is ignored and not retried.
    public static EventOutcome outcome(Optional<Decision> decision) {
        return decision.map(Decisions::outcome).orElseGet(() -> EventOutcome.early("order unknown"));
    }

    private static EventOutcome outcome(Decision decision) {
        return switch (decision) {
            case Decision.Changed _ -> EventOutcome.applied();
            case Decision.Ignored(String why) -> EventOutcome.ignored(why);
            case Decision.Early(String why) -> EventOutcome.early(why);
            case Decision.Forbidden(OrderRefusal refusal) -> EventOutcome.ignored(WireValues.wireValue(refusal));
        };
    }

    /// Returns the 409 problem for a request that the order's state does not allow.
    public static ProblemException problem(OrderRefusal refusal) {
        String title = switch (refusal) {
            case ORDER_FINAL -> "The order has ended";
            case NOT_A_PICKUP_ORDER -> "This is a delivery order, not a pickup order";
            case NOT_BROUGHT -> "This is a pickup order, not a delivery order";
            case ON_ITS_WAY -> "The courier has the bag";
            case COURIER_ASSIGNED -> "A courier or the store has taken the delivery";
            case NOT_ACCEPTED_YET -> "No store has accepted the order yet";
            case NOT_READY -> "The store has not packed the order yet";
            case CANNOT_PASS_ON -> "The order can only be cancelled";
            case TERMS_CHANGED -> "The amount exceeds the agreed maximum";
        };
        return new ProblemException(Problem.conflict(WireValues.wireValue(refusal), title));
    }
}

package io.yike.order.ordering.adapter;

import io.yike.kit.event.EventOutcome;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.wire.WireValues;
import io.yike.order.ordering.domain.Decision;
import io.yike.order.ordering.domain.OrderRefusal;
import java.util.Optional;

/// What an order's decision is to whoever asked for it.
final class Decisions {

    private Decisions() {}

    /// To a message, for which a refusal is the end and not a failure.
    static EventOutcome outcome(Optional<Decision> decision) {
        return decision.map(Decisions::outcome).orElseGet(() -> EventOutcome.early("order unknown"));
    }

    private static EventOutcome outcome(Decision decision) {
        return switch (decision) {
            case Decision.Changed _ -> EventOutcome.applied();
            case Decision.Ignored(String why) -> EventOutcome.ignored(why);
            case Decision.Early(String why) -> EventOutcome.early(why);
            case Decision.Forbidden(OrderRefusal refusal) -> EventOutcome.ignored(WireValues.word(refusal));
        };
    }

    /// To a request: a conflict with the order's state.
    static ProblemException problem(OrderRefusal refusal) {
        String title = switch (refusal) {
            case ORDER_FINAL -> "The order has ended";
            case NOT_A_PICKUP_ORDER -> "This is a delivery order, not a pickup order";
            case NOT_BROUGHT -> "This is a pickup order, not a delivery order";
            case ON_ITS_WAY -> "The courier has the bag";
            case NOT_ACCEPTED_YET -> "No store has accepted the order yet";
            case NOT_READY -> "The store has not packed the order yet";
            case TERMS_CHANGED -> "The amount exceeds the agreed maximum";
        };
        return new ProblemException(Problem.conflict(WireValues.word(refusal), title));
    }
}

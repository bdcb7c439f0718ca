package io.yike.payments.refund;

import io.yike.kit.problem.FieldProblem;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.wire.WireValues;
import io.yike.payments.RefundRefusal;

/// The API's responses to refused refunds.
public final class RefundProblems {

    private RefundProblems() {}

    public static ProblemException of(RefundRefusal refusal) {
        String code = WireValues.wireValue(refusal);
        return new ProblemException(
                switch (refusal) {
                    case NOTHING_TO_REFUND -> Problem.conflict(code, "There is nothing to refund");
                    case REFUND_IN_PROGRESS -> Problem.conflict(code, "Another refund is still pending");
                    case REFUND_TOO_LATE -> Problem.conflict(code, "The time for refunds is over; ask an operator");
                    case REFUND_TOO_LARGE -> invalid(code, "The amount exceeds the refundable amount", "amount.amount");
                    case CURRENCY_MISMATCH -> invalid(code, "The payment was in another currency", "amount.currency");
                    case ITEM_UNKNOWN -> invalid(code, "An item was not charged, or is named twice", "items");
                    case ITEM_REFUNDED -> invalid(code, "Fewer pieces of an item are left to refund", "items");
                    case BEARER_NOT_POSSIBLE -> invalid(code, "The caller cannot charge this party", "bearer");
                });
    }

    private static Problem invalid(String code, String title, String field) {
        return Problem.unprocessable(code, title, new FieldProblem(field, code, null));
    }
}

package io.yike.order.coupons;

import io.yike.kit.problem.FieldProblem;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.wire.WireValues;
import io.yike.order.coupons.domain.CouponRefusal;
import io.yike.order.wire.Wire;
import io.yike.payments.Money;

/// Converts the refusals of coupons to HTTP problems.
public final class CouponProblems {

    private CouponProblems() {}

    /// Returns a 422 problem. The code of its field is the reason.
    public static ProblemException refused(CouponRefusal refusal, String field) {
        var reason = new FieldProblem(field, WireValues.wireValue(refusal), null);
        return switch (refusal) {
            case UNKNOWN -> Wire.refused("coupon_unknown", "No such coupon, or its code has expired", field);
            case USED -> notUsable(reason, "It has been used");
            case EXPIRED -> notUsable(reason, "It has expired");
            case WRONG_STORE -> notUsable(reason, "The store does not take part in the campaign");
            case STORE_LIMIT_REACHED -> notUsable(reason, "The store has taken as many coupons as the campaign allows");
            case PROGRAMME -> notPossible(reason, "An order under a programme takes no coupon");
            case AGE_RESTRICTED -> notPossible(reason, "A voucher does not apply to goods with an age limit");
            case OWN_STAFF -> notPossible(reason, "A store's own staff cannot use a voucher there");
        };
    }

    static ProblemException belowMinimum(Money missing, String field) {
        String code = "below_coupon_minimum";
        return new ProblemException(Problem.unprocessable(
                        code, "The goods cost less than the coupon's minimum", new FieldProblem(field, code, null))
                .withDetail(
                        "The missing amount is " + missing.amount() + " " + missing.currency() + " in minor units"));
    }

    private static ProblemException notUsable(FieldProblem reason, String detail) {
        return new ProblemException(Problem.unprocessable("coupon_not_usable", "The coupon cannot be used", reason)
                .withDetail(detail));
    }

    private static ProblemException notPossible(FieldProblem reason, String detail) {
        return new ProblemException(
                Problem.unprocessable("coupon_not_possible", "The coupon does not apply to this order", reason)
                        .withDetail(detail));
    }
}

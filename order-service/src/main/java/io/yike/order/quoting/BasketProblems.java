package io.yike.order.quoting;

import io.yike.kit.problem.ProblemException;
import io.yike.kit.wire.WireValues;
import io.yike.order.quoting.domain.BasketRefusal;
import io.yike.order.quoting.domain.BasketRules;
import io.yike.order.quoting.domain.RequestedBasket;
import io.yike.order.wire.Wire;

/// Converts the refusals of baskets to HTTP problems.
public final class BasketProblems {

    private BasketProblems() {}

    /// Returns the valid basket.
    ///
    /// @throws ProblemException 422 with the code of the broken rule
    public static RequestedBasket requireValid(BasketRules.Verdict verdict) {
        return switch (verdict) {
            case BasketRules.Verdict.Valid(RequestedBasket requested) -> requested;
            case BasketRules.Verdict.Invalid(BasketRefusal refusal) -> throw refused(refusal);
        };
    }

    /// Returns the 422 problem whose code is the name of the broken rule.
    public static ProblemException refused(BasketRefusal refusal) {
        return Wire.refused(WireValues.wireValue(refusal.rule()), title(refusal.rule()), refusal.field());
    }

    private static String title(BasketRefusal.Rule rule) {
        return switch (rule) {
            case DUPLICATE_SKU -> "An item appears on more than one line";
            case UNLISTED_NOT_POSSIBLE -> "Unlisted goods need a counter order without a weight, coupon or programme";
            case DECLARED_VALUE_TOO_LARGE -> "The declared value is above the city's limit";
            case PRICE_REQUIRED -> "A platform must set its prices";
            case PRICE_UNKNOWN -> "No store has a price for the basket";
            case CURRENCY_MISMATCH -> "The price is not in the city's currency";
            case AMOUNT_TOO_LARGE -> "The total of the goods is too large";
            case PLATFORM_ONLY -> "Only a platform can set this field";
            case DISCOUNT_TOO_LARGE -> "The discount exceeds the total of the goods";
            case NOTHING_TO_PAY -> "The goods cost nothing";
            case STORE_REQUIRED -> "A counter order requires a store";
            case STORE_NOT_POSSIBLE ->
                "A counter order takes storeId, and a routed one either onlyStoreId or exceptStoreIds";
            case DESTINATION_REQUIRED -> "A destination is required";
            case WINDOW_NOT_POSSIBLE -> "A counter order cannot have a time window";
            case WINDOW_IN_THE_PAST -> "The window has passed";
            case WINDOW_TOO_FAR_AHEAD -> "The window is too far ahead";
            case WINDOW_TOO_SHORT -> "The window is too short";
            case WINDOW_TOO_LONG -> "The window is too long";
            case SLOT_FULL -> "The time slot is sold out; choose another";
            case NO_COURIER -> "No courier is on shift; order a pickup, or a later slot if there is one";
            case OUTSIDE_DELIVERY_HOURS -> "Couriers do not deliver at that time; order a pickup or another slot";
            case BELOW_MINIMUM_ORDER -> "The goods cost less than the minimum order for a delivery";
        };
    }
}

package io.yike.order.quoting.domain;

/// Why a basket can be neither quoted nor ordered.
///
/// @param field the path of the offending request field
public record BasketRefusal(Rule rule, String field) {

    public enum Rule {
        /// An item appears on two lines, although the store has one price for it.
        DUPLICATE_SKU,
        UNLISTED_NOT_POSSIBLE,
        DECLARED_VALUE_TOO_LARGE,
        /// A platform must set the price of every line.
        PRICE_REQUIRED,
        /// The buyer gave no price, and no store has one.
        PRICE_UNKNOWN,
        /// A price is not in the city's currency.
        CURRENCY_MISMATCH,
        AMOUNT_TOO_LARGE,
        /// Only a platform may set line totals, discounts and limits on the store's price.
        PLATFORM_ONLY,
        /// The discount exceeds the total of the goods.
        DISCOUNT_TOO_LARGE,
        NOTHING_TO_PAY,
        /// A counter order must name its store.
        STORE_REQUIRED,
        /// `storeId` is for counter orders, and `onlyStoreId` or else `exceptStoreIds` for routed ones.
        STORE_NOT_POSSIBLE,
        DESTINATION_REQUIRED,
        /// A counter order cannot have a time window.
        WINDOW_NOT_POSSIBLE,
        WINDOW_IN_THE_PAST,
        WINDOW_TOO_FAR_AHEAD,
        /// The window ends before it starts, or too little of it lies in the future.
        WINDOW_TOO_SHORT,
        WINDOW_TOO_LONG,
        /// The store has sold all places in the time slot.
        SLOT_FULL,
        /// No courier is on shift, and the store does not deliver.
        NO_COURIER,
        OUTSIDE_DELIVERY_HOURS,
        BELOW_MINIMUM_ORDER
    }
}

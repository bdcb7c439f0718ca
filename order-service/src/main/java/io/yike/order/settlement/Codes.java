package io.yike.order.settlement;

import io.yike.payments.ledger.Adjustment;
import io.yike.payments.paidfirst.CheckoutJournals;
import java.util.List;
import java.util.stream.Stream;

/// The codes of ledger entries. They are part of the API.
public final class Codes {

    /// The store's price of the goods, or its part of a cancellation fee.
    public static final String GOODS = "goods";

    /// The share of refunded goods that the store or the seller gives back.
    public static final String REFUND = "refund";

    public static final String COMMISSION = "commission";
    public static final String COMMISSION_REFUND = "commission_refund";

    /// The seller's price before any coupon, less the store's price.
    public static final String MARGIN = "margin";

    public static final String COUPON = "coupon";
    public static final String COUPON_REFUND = "coupon_refund";

    /// Paid to the store by the party that bears a refund of goods, or that has ruined or lost them.
    public static final String COMPENSATION = "compensation";

    /// The carrier's pay.
    public static final String DELIVERY_FEE = "delivery_fee";

    /// What a fleet owes its courier.
    public static final String COURIER_PAY = "courier_pay";

    /// The part of the buyer's delivery fee that stays with the seller.
    public static final String DELIVERY_CHARGE = "delivery_charge";

    /// The cost of a trip for an order that was not completed.
    public static final String DELIVERY_COST = "delivery_cost";

    /// The part of the carrier's pay that the buyer did not pay.
    public static final String FREE_DELIVERY = "free_delivery";

    public static final String DELIVERY_REFUND = "delivery_refund";

    /// The buyer's money, owed by the party that holds it.
    public static final String PAYMENT_HELD = "payment_held";

    /// Owed by the buyer because the provider refused the capture, or borne by a store whose own customer never paid.
    public static final String PAYMENT_LOST = "payment_lost";

    /// A cash refund. It is first credited to the account `refunds_due`, and then to the party that paid the
    /// buyer.
    public static final String REFUND_DUE = "refund_due";

    /// The codes of earnings and costs, as opposed to movements of money.
    static final List<String> EARNINGS = List.of(
            GOODS,
            REFUND,
            COMMISSION,
            COMMISSION_REFUND,
            MARGIN,
            COUPON,
            COUPON_REFUND,
            COMPENSATION,
            DELIVERY_FEE,
            COURIER_PAY,
            DELIVERY_CHARGE,
            DELIVERY_COST,
            FREE_DELIVERY,
            DELIVERY_REFUND,
            CheckoutJournals.PROVIDER_FEE);

    /// The codes that add up to what a party has earned. The CSV's released columns have no chargebacks and
    /// adjustments.
    static final List<String> EARNED = Stream.concat(
                    EARNINGS.stream(), Stream.of(CheckoutJournals.CHARGEBACK, Adjustment.CODE))
            .toList();

    static final List<String> MOVEMENTS = List.of(
            PAYMENT_HELD,
            PAYMENT_LOST,
            REFUND_DUE,
            "payout",
            "cash_hand_in",
            "payment_received",
            CheckoutJournals.REPAYMENT_BY_HAND);

    /// The codes whose entries sum to the negative of the cash that a courier or fleet holds.
    static final List<String> CASH = List.of(PAYMENT_HELD, "cash_hand_in");

    private Codes() {}
}

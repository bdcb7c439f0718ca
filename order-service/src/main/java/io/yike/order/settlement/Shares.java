package io.yike.order.settlement;

import io.yike.payments.Money;
import io.yike.payments.ledger.Entry;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Divides an order's money among the parties. The entries that each method returns sum to zero.
public final class Shares {

    private static final long BASIS_POINTS = 10_000;

    private final String currency;
    private final List<Entry> entries = new ArrayList<>();

    private Shares(Money sample) {
        this.currency = sample.currency();
    }

    /// Returns the entries of an ended order. The holder owes the buyer's money. If the order is charged in full,
    /// the store is owed its price less commission, the carrier its pay, and the seller the rest, which can be
    /// negative. A cancellation fee goes to the store, up to the price of its goods, and carries no commission.
    public static List<Entry> of(EndedOrder order) {
        long paid = order.paid().amount();
        boolean inFull = order.inFull();
        long toStore = inFull
                ? order.storeTotal().amount()
                : Math.min(order.storeTotal().amount(), paid);
        long fee = inFull ? order.deliveryFee().amount() : 0;
        long coupon = inFull ? order.coupon().amount() : 0;
        long commission = inFull ? commission(toStore, order.commissionBasisPoints()) : 0;
        Trip trip = order.trip();
        long feeLeft = fee - (trip == null ? 0 : trip.carrierPay().amount());
        String store = Parties.store(order.storeId());

        Shares shares = new Shares(order.paid());
        shares.add(order.holder(), order.isLost() ? Codes.PAYMENT_LOST : Codes.PAYMENT_HELD, -paid);
        shares.add(store, Codes.GOODS, toStore);
        shares.move(store, Parties.CITY, Codes.COMMISSION, commission);
        if (trip != null) {
            shares.pay(trip);
        }
        shares.add(order.seller(), Codes.MARGIN, paid - fee + coupon - toStore);
        shares.add(order.couponPayer(), Codes.COUPON, -coupon);
        shares.add(order.seller(), feeLeft < 0 ? Codes.FREE_DELIVERY : Codes.DELIVERY_CHARGE, feeLeft);
        return shares.list();
    }

    /// Returns the entries of a trip for an order that was not completed. The account `bearer` pays the carrier.
    public static List<Entry> ofTrip(Trip trip, String bearer) {
        Shares shares = new Shares(trip.carrierPay());
        shares.pay(trip);
        shares.add(bearer, Codes.DELIVERY_COST, -trip.carrierPay().amount());
        return shares.list();
    }

    /// Money was collected at the door although it was no longer due. It pays the buyer's debt, and the rest
    /// is due back to the buyer.
    ///
    /// @param debtor owed `debt` for the order, which can be zero
    public static List<Entry> ofLateCollection(Money collected, String holder, String debtor, Money debt) {
        long paid = collected.min(debt).amount();
        Shares shares = new Shares(collected);
        shares.add(holder, Codes.PAYMENT_HELD, -collected.amount());
        shares.add(debtor, Codes.PAYMENT_HELD, paid);
        shares.add(Parties.REFUNDS_DUE, Codes.REFUND_DUE, collected.amount() - paid);
        return shares.list();
    }

    /// Returns the entries that move a trip's cash from the card terminals to its carrier, or back.
    static List<Entry> ofPaymentCorrection(Trip trip, boolean isCash) {
        Money cash = isCash ? trip.cash() : trip.cash().negated();
        Money none = Money.zero(cash.currency());
        Shares shares = new Shares(cash);
        shares.move(trip.carrier(), Parties.CARD_TERMINAL, Codes.PAYMENT_HELD, cash.amount());
        shares.pay(new Trip(trip.courierId(), trip.fleetId(), none, none, cash));
        return shares.list();
    }

    /// Returns the entries that turn money which the holder will never pay into the buyer's debt.
    public static List<Entry> ofUnpaid(Money amount, String holder, String debtor) {
        Shares shares = new Shares(amount);
        shares.add(holder, Codes.PAYMENT_HELD, amount.amount());
        shares.add(debtor, Codes.PAYMENT_LOST, -amount.amount());
        return shares.list();
    }

    /// Returns the entries for a cash refund that `payer` has paid to the buyer.
    public static List<Entry> ofCashRefundPaid(Money amount, String payer) {
        Shares shares = new Shares(amount);
        shares.move(Parties.REFUNDS_DUE, payer, Codes.REFUND_DUE, amount.amount());
        return shares.list();
    }

    /// A refund. For the goods, each party gives back the same fraction of what it has left, so the last refund
    /// leaves exactly nothing. If another party is at fault, it compensates the store. The carrier keeps its
    /// pay: a refunded delivery fee comes from what the seller has left of it, and then from the party at fault
    /// or the city.
    ///
    /// @param posted the order's entries so far
    /// @param source the account that the buyer's money comes from, credited under `code`
    public static List<Entry> ofRefund(Reversal refund, List<Entry> posted, String source, String code) {
        String store = refund.store();
        String seller = refund.seller();
        String atFault = refund.atFault();
        long amount = refund.amount().amount();
        long goodsLeft =
                Math.max(0, refund.goodsPaid().amount() + sum(posted, null, Codes.REFUND, Codes.COUPON_REFUND));
        long feeLeft = Math.max(0, refund.feePaid().amount() + sum(posted, null, Codes.DELIVERY_REFUND));
        long fee = Objects.requireNonNullElse(
                refund.fee(), Reversal.feePart(amount, refund.ofDelivery(), goodsLeft, feeLeft));
        long goods = amount - fee;

        long storeLeft = storeLeft(posted, store);
        Money storePrice = refund.storePrice();
        long ofStore =
                storePrice == null ? proRata(storeLeft, goods, goodsLeft) : Math.min(storePrice.amount(), storeLeft);
        long commission = proRata(-sum(posted, store, Codes.COMMISSION, Codes.COMMISSION_REFUND), ofStore, storeLeft);
        String couponPayer = posted.stream()
                .filter(entry -> entry.code().equals(Codes.COUPON))
                .map(Entry::party)
                .findFirst()
                .orElse(seller);
        long couponLeft = couponLeft(posted);
        long coupon = goodsLeft == 0 ? proRata(couponLeft, ofStore, storeLeft) : proRata(couponLeft, goods, goodsLeft);
        if (storePrice != null && seller.equals(Parties.CITY)) {
            // At store prices, the subsidy or voucher of these goods is what the store got beyond the buyer's money.
            coupon = Math.clamp(ofStore - goods, 0, couponLeft);
        }
        long feeOfSeller = Math.clamp(
                sum(posted, seller, Codes.DELIVERY_CHARGE, Codes.DELIVERY_COST, Codes.DELIVERY_REFUND), 0, fee);

        Shares shares = new Shares(refund.amount());
        shares.add(source, code, amount);
        shares.add(store, Codes.REFUND, -ofStore);
        shares.move(Parties.CITY, store, Codes.COMMISSION_REFUND, commission);
        shares.add(seller, Codes.REFUND, ofStore - goods - coupon);
        shares.add(couponPayer, Codes.COUPON_REFUND, coupon);
        if (atFault != null && !atFault.equals(store)) {
            shares.move(atFault, store, Codes.COMPENSATION, ofStore - commission);
        }
        shares.add(seller, Codes.DELIVERY_REFUND, -feeOfSeller);
        shares.add(Objects.requireNonNullElse(atFault, Parties.CITY), Codes.DELIVERY_REFUND, feeOfSeller - fee);
        return shares.list();
    }

    /// The city's share of the store's price of some goods.
    public static long commission(long goods, int basisPoints) {
        return proRata(goods, basisPoints, BASIS_POINTS);
    }

    /// Returns the entries by which a carrier pays the store for goods. A negative amount gives some of it back.
    public static List<Entry> ofCompensation(Money amount, String carrier, String store) {
        Shares shares = new Shares(amount);
        shares.move(carrier, store, Codes.COMPENSATION, amount.amount());
        return shares.list();
    }

    /// The store's price of the goods that it has not given back.
    public static long storeLeft(List<Entry> posted, String store) {
        return Math.max(0, sum(posted, store, Codes.GOODS, Codes.REFUND));
    }

    /// What an order's coupon or subsidy costs its payer after refunds.
    public static long couponLeft(List<Entry> posted) {
        return -sum(posted, null, Codes.COUPON, Codes.COUPON_REFUND);
    }

    /// The fraction `part / whole` of an amount, rounded half up, and never more than the amount.
    public static long proRata(long amount, long part, long whole) {
        return whole <= 0
                ? 0
                : BigDecimal.valueOf(amount)
                        .multiply(BigDecimal.valueOf(Math.min(part, whole)))
                        .divide(BigDecimal.valueOf(whole), 0, RoundingMode.HALF_UP)
                        .longValueExact();
    }

    /// Sums entries with these codes, of one party or of all.
    private static long sum(List<Entry> entries, @Nullable String party, String... codes) {
        Set<String> includedCodes = Set.of(codes);
        return entries.stream()
                .filter(entry -> includedCodes.contains(entry.code()) && (party == null || party.equals(entry.party())))
                .mapToLong(entry -> entry.amount().amount())
                .sum();
    }

    /// Credits the carrier, and records what a fleet and its courier owe each other.
    private void pay(Trip trip) {
        add(trip.carrier(), Codes.DELIVERY_FEE, trip.carrierPay().amount());
        if (trip.fleetId() != null) {
            String courier = Parties.ofFleetCourier(trip.carrier(), trip.courier());
            String payroll = Parties.payroll(trip.carrier());
            move(payroll, courier, Codes.COURIER_PAY, trip.courierPay().amount());
            move(courier, payroll, Codes.PAYMENT_HELD, trip.cash().amount());
        }
    }

    private void move(String from, String to, String code, long amount) {
        add(from, code, -amount);
        add(to, code, amount);
    }

    private void add(String party, String code, long amount) {
        if (amount != 0) {
            entries.add(new Entry(party, code, new Money(amount, currency)));
        }
    }

    private List<Entry> list() {
        return List.copyOf(entries);
    }
}

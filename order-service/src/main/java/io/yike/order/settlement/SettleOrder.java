package io.yike.order.settlement;

import io.yike.contracts.event.AccountOrderAdjusted;
import io.yike.kit.id.Ids;
import io.yike.order.OrderSettings;
import io.yike.payments.Money;
import io.yike.payments.ledger.Entry;
import io.yike.payments.ledger.Journal;
import io.yike.payments.ledger.Ledger;
import io.yike.payments.ledger.Posting;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import org.springframework.stereotype.Component;

/// Posts the amounts owed for an ended order to the ledger, in the transaction that determines them. There
/// is one posting per order and kind: the ledger ignores an identical second posting and rejects a
/// different one.
@Component
public class SettleOrder {

    /// The prefix of the kind of a refund posting.
    public static final String REFUND = "refund";

    static final String TRIP = "trip";
    static final String PREPAYMENT = "prepayment";
    static final String GOODS_LOST = "goods_lost";
    static final String GOODS_CHECKED = "goods_checked";
    static final String PAYMENT_CHANGE = "payment_change";
    private static final String LATE_COLLECTION = "late_collection";

    private final Ledger ledger;
    private final CashRefunds cashRefunds;
    private final AccountEvents accountEvents;
    private final OrderSettings settings;
    private final Ids ids;

    SettleOrder(Ledger ledger, CashRefunds cashRefunds, AccountEvents accountEvents, OrderSettings settings, Ids ids) {
        this.ledger = ledger;
        this.cashRefunds = cashRefunds;
        this.accountEvents = accountEvents;
        this.settings = settings;
        this.ids = ids;
    }

    /// Posts an ended order, and returns the journal if it is new.
    public Optional<Journal> settle(EndedOrder order) {
        return post(order.orderId(), order.kind().name().toLowerCase(Locale.ROOT), Shares.of(order), order.at());
    }

    /// Posts the trip of an order that was not completed, unless a carrier was already paid. Earlier releases
    /// paid the carrier when the order was cancelled.
    public void tripEnded(UUID orderId, Trip trip, String bearer, Instant at) {
        Map<String, List<Entry>> journals = ledger.entries(orderId.toString());
        if (!journals.containsKey(TRIP)
                && journals.entrySet().stream()
                        .filter(journal -> !journal.getKey().startsWith(TRIP))
                        .flatMap(journal -> journal.getValue().stream())
                        .noneMatch(entry -> entry.code().equals(Codes.DELIVERY_FEE))) {
            post(orderId, TRIP, Shares.ofTrip(trip, bearer), at);
        }
    }

    /// Posts a trip after which the bag went out again. An order can have several.
    public void tripRepeated(UUID orderId, UUID deliveryId, Trip trip, String bearer, Instant at) {
        post(orderId, kind(TRIP, deliveryId), Shares.ofTrip(trip, bearer), at);
    }

    /// Posts that a courier took the trip's cash by card after all, or the reverse.
    public void paymentCorrected(UUID orderId, Trip trip, boolean isCash, Instant at) {
        post(orderId, kind(PAYMENT_CHANGE, ids.next()), Shares.ofPaymentCorrection(trip, isCash), at);
    }

    /// Posts money that was collected at the door although it was no longer due. What exceeds the debt becomes
    /// a cash refund.
    ///
    /// @param debt the amount that `debtor` still owed for the order, possibly zero
    /// @return the new cash refund, if there is one
    public Optional<CashRefund> collectedLate(
            UUID orderId, Money collected, String holder, String debtor, Money debt, Instant at) {
        if (ledger.entries(orderId.toString()).containsKey(LATE_COLLECTION)) {
            return Optional.empty();
        }
        post(orderId, LATE_COLLECTION, Shares.ofLateCollection(collected, holder, debtor, debt), at);
        return collected.isGreaterThan(debt)
                ? Optional.of(cashRefunds.add(ids.next(), orderId, collected.minus(debt), true, at))
                : Optional.empty();
    }

    /// Posts the amount that the buyer paid in advance but is not charged. It becomes a refund that the holder of
    /// the money pays by hand.
    ///
    /// @param rest the overpaid amount; possibly zero
    /// @return the new cash refund, if there is one
    public Optional<CashRefund> prepaidTooMuch(UUID orderId, Money rest, String holder, Instant at) {
        if (rest.isPositive()) {
            post(orderId, PREPAYMENT, Shares.ofLateCollection(rest, holder, holder, Money.zero(rest.currency())), at);
            return Optional.of(cashRefunds.add(ids.next(), orderId, rest, true, at));
        }
        return Optional.empty();
    }

    /// Posts an amount that the order was settled with but that the holder will never pay.
    public void unpaid(UUID orderId, Money amount, String holder, String debtor, Instant at) {
        post(orderId, "unpaid", Shares.ofUnpaid(amount, holder, debtor), at);
    }

    /// Posts a refund, unless it is already posted.
    ///
    /// @param source the account that the buyer's money comes from, credited under `code`
    /// @return the journal, if it is new
    public Optional<Journal> refunded(
            UUID orderId, UUID refundId, Reversal refund, String source, String code, Instant at) {
        Map<String, List<Entry>> journals = ledger.entries(orderId.toString());
        String kind = kind(REFUND, refundId);
        return journals.containsKey(kind)
                ? Optional.empty()
                : post(orderId, kind, Shares.ofRefund(refund, all(journals), source, code), at);
    }

    /// Posts a refund of money that was paid at the door. It stays due until [#cashRefundPaid].
    ///
    /// @param onPosted receives the journal, if it is new
    public CashRefund cashRefundDue(
            UUID orderId, UUID refundId, Reversal refund, Instant at, Consumer<Journal> onPosted) {
        refunded(orderId, refundId, refund, Parties.REFUNDS_DUE, Codes.REFUND_DUE, at)
                .ifPresent(onPosted);
        return cashRefunds.add(refundId, orderId, refund.amount(), false, at);
    }

    /// Posts the payment of a cash refund, in person or as credit.
    public void cashRefundPaid(CashRefund refund, String payer, Instant at) {
        cashRefunds.settle(refund.id(), payer, at);
        post(refund.orderId(), kind("refund_paid", refund.id()), Shares.ofCashRefundPaid(refund.amount(), payer), at);
    }

    /// Posts what a carrier at fault owes the store for a bag that came back, or the difference to what is posted.
    ///
    /// @param isChecked whether the store has checked the goods, so that `owed` is final
    public void goodsLost(UUID orderId, Money owed, String carrier, String store, boolean isChecked, Instant at) {
        Map<String, List<Entry>> journals = ledger.entries(orderId.toString());
        String kind = isChecked ? GOODS_CHECKED : GOODS_LOST;
        if (!journals.containsKey(kind)) {
            Money difference = journals.getOrDefault(GOODS_LOST, List.of()).stream()
                    .filter(entry -> entry.party().equals(store))
                    .map(Entry::amount)
                    .reduce(owed, Money::minus);
            postCompensation(orderId, kind, Shares.ofCompensation(difference, carrier, store), at);
        }
    }

    /// What a party has paid a store for the goods of a refund.
    public record Compensation(UUID refundId, String payer, Money amount) {}

    /// Returns the compensations that these refunds have posted.
    public List<Compensation> compensations(UUID orderId, List<UUID> refundIds) {
        Map<String, List<Entry>> journals = ledger.entries(orderId.toString());
        return refundIds.stream()
                .flatMap(refundId -> journals.getOrDefault(kind(REFUND, refundId), List.of()).stream()
                        .filter(entry -> entry.code().equals(Codes.COMPENSATION)
                                && entry.amount().amount() < 0)
                        .map(entry -> new Compensation(
                                refundId, entry.party(), entry.amount().negated())))
                .toList();
    }

    /// Posts that a store returns compensations, because it can sell their goods again.
    public void compensationsReturned(UUID orderId, List<Compensation> returned, String store, Instant at) {
        List<Entry> entries = returned.stream()
                .flatMap(each -> Shares.ofCompensation(each.amount().negated(), each.payer(), store).stream())
                .toList();
        postCompensation(orderId, GOODS_CHECKED, entries, at);
    }

    private void postCompensation(UUID orderId, String kind, List<Entry> entries, Instant at) {
        post(orderId, kind, entries, at)
                .ifPresent(
                        journal -> accountEvents.publish(journal, AccountOrderAdjusted.Kind.COMPENSATION, null, null));
    }

    /// Returns all entries of an order.
    public List<Entry> entries(UUID orderId) {
        return all(ledger.entries(orderId.toString()));
    }

    /// Returns the order's coupon or subsidy after refunds, in minor units.
    public long coupon(UUID orderId) {
        return Shares.couponLeft(entries(orderId));
    }

    /// Returns the journal kind for a refund. It includes the refund's id, because an order can have several
    /// refunds.
    private static String kind(String prefix, UUID refundId) {
        return prefix + "_" + refundId.toString().replace("-", "");
    }

    private static List<Entry> all(Map<String, List<Entry>> journals) {
        return journals.values().stream().flatMap(List::stream).toList();
    }

    /// Posts a journal with these entries, if there are any. There are none if, for example, only a free gift
    /// remains in the order.
    ///
    /// @return the journal, if it is new
    private Optional<Journal> post(UUID orderId, String kind, List<Entry> entries, Instant at) {
        if (entries.isEmpty()) {
            return Optional.empty();
        }
        Journal journal = new Journal(
                ids.next(), orderId.toString(), kind, at.atZone(settings.zone()).toLocalDate(), at, entries);
        return ledger.post(journal) == Posting.POSTED ? Optional.of(journal) : Optional.empty();
    }
}

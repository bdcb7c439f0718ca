package io.yike.order.settling;

import io.yike.kit.id.Ids;
import io.yike.order.OrderSettings;
import io.yike.payments.Money;
import io.yike.payments.ledger.Entry;
import io.yike.payments.ledger.Journal;
import io.yike.payments.ledger.Ledger;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Posts the amounts owed for an ended order to the ledger, in the transaction that determines them. There
/// is one posting per order and kind: the ledger ignores an identical second posting and rejects a
/// different one.
@Component
public class SettleOrder {

    /// The prefix of the kind of a refund posting.
    public static final String REFUND = "refund";

    private final Ledger ledger;
    private final OrderSettings settings;
    private final Ids ids;

    SettleOrder(Ledger ledger, OrderSettings settings, Ids ids) {
        this.ledger = ledger;
        this.settings = settings;
        this.ids = ids;
    }

    public void settle(EndedOrder order) {
        post(order.orderId(), order.kind().name().toLowerCase(Locale.ROOT), Shares.of(order), order.at());
    }

    /// Posts money that was collected at the door although the order was already cancelled.
    ///
    /// @param debt the amount that `debtor` still owed for the order, possibly zero
    public void collectedLate(
            UUID orderId, Money collected, String carrier, String debtor, Money debt, String seller, Instant at) {
        post(orderId, "late_collection", Shares.ofLateCollection(collected, carrier, debtor, debt, seller), at);
    }

    /// Posts an amount that the order was settled with but that the holder will never pay.
    public void unpaid(UUID orderId, Money amount, String holder, String debtor, Instant at) {
        post(orderId, "unpaid", Shares.ofUnpaid(amount, holder, debtor), at);
    }

    /// Posts a refund to the buyer.
    ///
    /// @param holder the party that held the money and returned it; null if `seller` returns it
    /// @param bearer the party that bears the cost
    public void refunded(
            UUID orderId,
            UUID refundId,
            Money amount,
            @Nullable String holder,
            String bearer,
            String seller,
            Instant at) {
        post(orderId, refundKind(refundId), Shares.ofRefund(amount, holder, bearer, seller), at);
    }

    /// Includes the refund's id, because an order can have several refunds.
    private static String refundKind(UUID refundId) {
        return REFUND + "_" + refundId.toString().replace("-", "");
    }

    /// Posts nothing if no party is owed anything, for example when only a free gift remains in the order.
    private void post(UUID orderId, String kind, List<Share> shares, Instant at) {
        if (shares.isEmpty()) {
            return;
        }
        List<Entry> entries = shares.stream()
                .map(share -> new Entry(share.party(), share.code(), share.amount()))
                .toList();
        ledger.post(new Journal(
                ids.next(), orderId.toString(), kind, at.atZone(settings.zone()).toLocalDate(), at, entries));
    }
}

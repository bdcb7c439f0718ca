package io.yike.payments.refund;

import io.yike.contracts.common.model.MoneyJson;
import io.yike.contracts.common.model.RefundBearerJson;
import io.yike.contracts.common.model.RefundPreviewJson;
import io.yike.contracts.common.model.RefundShareJson;
import io.yike.contracts.common.model.RefundableItemJson;
import io.yike.kit.wire.WireValues;
import io.yike.payments.Money;
import io.yike.payments.ledger.Entry;
import io.yike.payments.ledger.PartyAccounts;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// What a refund would do, for the dialog in which staff confirm it.
///
/// @param refundable the most that can be refunded
/// @param items all items, after the earlier refunds
/// @param bearer the bearer that `shares` is for: the requested one, or else the usual one for the reason
/// @param bearers the bearers that the caller may choose
/// @param shares the entries that the refund would post, without the one that credits the payer
/// @param settlesClaim whether the refund would grant the payer's open claim
public record RefundPreview(
        Money refundable,
        List<RefundableItem> items,
        Money amount,
        Destination to,
        String bearer,
        List<Bearer> bearers,
        List<Entry> shares,
        boolean settlesClaim) {

    /// Where the payer gets the money.
    public enum Destination {
        ORIGINAL_PAYMENT,
        CREDIT,
        CASH,
        /// The amount is not charged yet, and never will be.
        WAIVED,
        /// The payer has not paid, and owes less.
        DEBT,
        /// The city pays it out by hand.
        ACCOUNT
    }

    /// A party that can bear a refund.
    ///
    /// @param role its role, such as `store`, `facility` or `city`
    /// @param party as the API names it
    public record Bearer(String role, String party) {}

    /// Returns the API's view.
    public RefundPreviewJson view() {
        return new RefundPreviewJson()
                .refundable(money(refundable.amount()))
                .items(items.stream()
                        .filter(RefundableItem::isLeft)
                        .map(this::itemView)
                        .toList())
                .amount(money(amount.amount()))
                .to(WireValues.wireValue(to))
                .bearer(bearer)
                .bearers(bearers.stream()
                        .map(each -> new RefundBearerJson(each.role(), each.party()))
                        .toList())
                .shares(shareViews())
                .settlesClaim(settlesClaim);
    }

    private RefundableItemJson itemView(RefundableItem item) {
        return new RefundableItemJson(item.id(), item.quantityLeft(), money(item.priceLeft()))
                .name(item.name())
                .secondName(item.secondName());
    }

    private List<RefundShareJson> shareViews() {
        Map<String, Long> costs = new TreeMap<>();
        shares.forEach(entry ->
                costs.merge(PartyAccounts.party(entry.party()), -entry.amount().amount(), Long::sum));
        return costs.entrySet().stream()
                .filter(share -> share.getValue() != 0)
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .map(share -> new RefundShareJson(share.getKey(), money(share.getValue())))
                .toList();
    }

    private MoneyJson money(long minorUnits) {
        return new MoneyJson(minorUnits, amount.currency());
    }
}

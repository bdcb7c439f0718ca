package io.yike.order.settlement;

import io.yike.payments.ledger.AccountTotals;
import io.yike.payments.ledger.Transfer;
import java.util.Map;

/// An account's balance in minor units, with the cash apart from the rest.
///
/// @param net positive if owed to the party
/// @param cashHeld what a courier or fleet has yet to hand in; a store's takings are set off against its sales
/// @param withheld the part of a store's balance that is not paid out before its buyers have paid
record Balance(long net, long cashHeld, long withheld) {

    /// Creates a balance. Withholding never turns it into a debt.
    ///
    /// @param awaited by account, as [Debts#awaitedBy] returns it
    static Balance of(String account, AccountTotals totals, Map<String, Long> awaited) {
        return new Balance(
                totals.net(),
                Parties.isCarrier(account) ? -totals.amount(Codes.CASH) : 0,
                Math.clamp(totals.net(), 0, awaited.getOrDefault(account, 0L)));
    }

    /// The next payout, or the party's debt if negative.
    long payable() {
        return net + cashHeld - withheld;
    }

    boolean isSettled() {
        return net == 0 && cashHeld == 0;
    }

    /// The largest transfer of this kind that can be recorded.
    long due(Transfer.Kind kind) {
        return switch (kind) {
            case PAYOUT -> payable();
            case CASH_HAND_IN -> cashHeld;
            case PAYMENT_RECEIVED -> -payable();
        };
    }
}

package io.yike.order.payees;

import io.yike.order.parties.HandoverListener;
import io.yike.order.settlement.Parties;
import io.yike.payments.checkout.Way;
import io.yike.payments.paidfirst.CheckoutOffer;
import io.yike.payments.paidfirst.Payee;
import io.yike.payments.payees.PayeeAccounts;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/// Determines how stores can be paid directly, from the city's payment methods and the stores' merchant accounts.
@Component
public class DirectPayments implements HandoverListener {

    private static final PayeeAccounts.Table TABLE = new PayeeAccounts.Table(
            "store_merchant",
            "store_id",
            "select id from orders where agreement #>> '{namedStore,id}' = :payeeId::text");

    private final CheckoutOffer offer;
    private final PayeeAccounts accounts;

    DirectPayments(CheckoutOffer offer, JdbcClient jdbc, TransactionTemplate transaction, Clock clock) {
        this.offer = offer;
        this.accounts = new PayeeAccounts(TABLE, jdbc, offer, transaction, clock);
    }

    /// Whether the checkouts of new orders pay their store.
    public boolean isEnabled() {
        return offer.paysStores();
    }

    /// Returns the payment methods by which the store can be paid now.
    public List<Way> paymentMethodsOf(UUID storeId) {
        return accounts.findWays(storeId).orElse(List.of());
    }

    /// Returns the store as the payee of a checkout, with the accounts that are confirmed now.
    ///
    /// @param share what the store is expected to owe for the order, in minor units
    public Payee payee(UUID storeId, String name, long share) {
        return accounts.findPayee(storeId, name, Parties.store(storeId), share)
                .orElseGet(() -> new Payee(name, Map.of(), Set.of()));
    }

    /// Stops payments to the former owner.
    @Override
    public void afterHandover(UUID storeId, Instant at) {
        accounts.withdrawConfirmations(storeId, at);
    }

    PayeeAccounts accounts() {
        return accounts;
    }
}

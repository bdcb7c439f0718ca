package io.yike.order.ordering;

import io.yike.order.ordering.PlacingRefusal.Rule;
import io.yike.order.ordering.domain.NamedStore;
import io.yike.order.payees.DirectPayments;
import io.yike.order.payees.PlatformPaymentTerms;
import io.yike.order.payments.domain.PaymentMethod;
import io.yike.order.quoting.domain.Kind;
import io.yike.order.quoting.domain.Quote;
import io.yike.order.quoting.domain.QuotedStore;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Decides which store a new order names, and whether a store or platform may receive its money.
@Component
class PayeeRules {

    private final PlatformPaymentTerms platforms;
    private final DirectPayments directPayments;

    PayeeRules(PlatformPaymentTerms platforms, DirectPayments directPayments) {
        this.platforms = platforms;
        this.directPayments = directPayments;
    }

    boolean mayTest(@Nullable UUID platformId) {
        return platforms.allowsTestOrders(platformId);
    }

    /// Returns the only store that may fulfil an order that was not refused, or null if any store may.
    @Nullable NamedStore namedStore(OrderDraft draft, Optional<Quote> quote) {
        QuotedStore quoted = quote.flatMap(Quote::findStore).orElse(null);
        boolean payee = paysStore(draft);
        return quoted != null && (payee || namesStore(draft, quoted))
                ? new NamedStore(
                        quoted.id(),
                        quoted.name(),
                        payee,
                        quoted.choice().except(),
                        draft.agreement().roundId(),
                        draft.agreement().meal())
                : draft.agreement().sourcing().namedStore();
    }

    /// Returns why the order cannot be paid as requested, or null if it can.
    @Nullable PlacingRefusal refusal(OrderDraft draft, Optional<Quote> quote) {
        if (draft.payBy() == PaymentMethod.PAID_ALREADY && !mayHoldBuyersMoney(draft)) {
            return new PlacingRefusal(Rule.PAID_ALREADY_NOT_ALLOWED, "payment.paidAlready");
        }
        if (!paysStore(draft)) {
            return null;
        }
        QuotedStore quoted = quote.flatMap(Quote::findStore).orElse(null);
        if (quoted == null) {
            return new PlacingRefusal(Rule.QUOTE_REQUIRED, "quoteId");
        }
        if (draft.basket().kind() == Kind.ROUTED && !namesStore(draft, quoted)) {
            return new PlacingRefusal(Rule.STORE_REQUIRED, "onlyStoreId");
        }
        return directPayments.paymentMethodsOf(quoted.id()).isEmpty()
                ? new PlacingRefusal(Rule.STORE_NOT_PAYABLE_ONLINE, "payment.checkout")
                : null;
    }

    /// Whether the order is tied to one store: it names one, or its quote named or excluded stores.
    private static boolean namesStore(OrderDraft draft, QuotedStore quoted) {
        return draft.agreement().onlyStoreId() != null || quoted.choice().tiesToOneStore();
    }

    private boolean paysStore(OrderDraft draft) {
        return draft.payBy() == PaymentMethod.CHECKOUT
                && draft.agreement().testRun() == null
                && directPayments.isEnabled();
    }

    /// Whether the buyer may place an order that is paid already. Any platform may do so for a test order, which
    /// moves no money.
    private boolean mayHoldBuyersMoney(OrderDraft draft) {
        return switch (draft.buyer().role()) {
            case STORE -> true;
            case PLATFORM ->
                draft.agreement().testRun() != null
                        || platforms.allowsPaidAlready(draft.buyer().id());
            case RESIDENT -> false;
        };
    }
}

package io.yike.order.ordering;

import io.yike.order.ordering.domain.Actor;
import io.yike.order.ordering.domain.CancelQuote;
import io.yike.order.ordering.domain.CancelReason;
import io.yike.order.ordering.domain.CancelTerms;
import io.yike.order.ordering.domain.Decision;
import io.yike.order.ordering.domain.Fault;
import io.yike.order.ordering.domain.Order;
import io.yike.order.quoting.BuyerTerms;
import io.yike.order.quoting.domain.CancellationRates;
import io.yike.payments.Money;
import java.time.Clock;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Calls an order off at the terms of its buyer. What is due is taken and the rest let go once this has been
/// committed.
@Component
public class CancelOrder {

    private final ChangeOrder changeOrder;
    private final BuyerTerms terms;
    private final Clock clock;

    CancelOrder(ChangeOrder changeOrder, BuyerTerms terms, Clock clock) {
        this.changeOrder = changeOrder;
        this.terms = terms;
        this.clock = clock;
    }

    /// Runs in the caller's transaction.
    ///
    /// @param feeAtMost what the caller agreed to pay; null for whatever it costs
    public Optional<Decision> cancel(
            UUID orderId, CancelReason reason, Fault fault, Actor actor, @Nullable Money feeAtMost) {
        return changeOrder.change(
                orderId, order -> order.cancel(reason, fault, actor, termsFor(order), feeAtMost, clock.instant()));
    }

    /// What calling it off would mean at this moment; nothing changes.
    public CancelQuote quote(Order order, Fault fault) {
        return termsFor(order).quote(order, fault, clock.instant());
    }

    /// The terms that the order was placed with.
    private CancelTerms termsFor(Order order) {
        CancellationRates rates =
                terms.keptRates(order.agreement().cancellation(), order.buyer().platformId());
        return new CancelTerms(rates.percentOfGoods(), rates.atMost(), rates.laterAtMost());
    }
}

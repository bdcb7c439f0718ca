package io.yike.order.refunds;

import io.yike.order.ordering.Refunds;
import io.yike.order.ordering.domain.Order;
import io.yike.order.ordering.domain.Refund;
import io.yike.order.ordering.domain.RefundReason;
import io.yike.order.settlement.RefundScope;
import io.yike.order.settlement.RefundScopes;
import io.yike.order.settlement.Resales;
import io.yike.order.settlement.Resales.Resale;
import io.yike.payments.Money;
import io.yike.payments.refund.RefundedItem;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// An order's refunds and resale.
///
/// @param refunds oldest first
/// @param scopes by refund; those of earlier releases have none
/// @param lines the numbers of the lines that each refund names
record RefundHistory(
        Order order,
        List<Refund> refunds,
        Map<UUID, RefundScope> scopes,
        Map<UUID, List<Integer>> lines,
        @Nullable Resale resale) {

    /// Reads histories.
    @Component
    static class Reader {

        private final Refunds refunds;
        private final RefundScopes scopes;
        private final RefundedLines refundedLines;
        private final Resales resales;

        Reader(Refunds refunds, RefundScopes scopes, RefundedLines refundedLines, Resales resales) {
            this.refunds = refunds;
            this.scopes = scopes;
            this.refundedLines = refundedLines;
            this.resales = resales;
        }

        RefundHistory of(Order order) {
            List<Refund> all = refunds.list(order.id(), Integer.MAX_VALUE).reversed();
            return new RefundHistory(
                    order,
                    all,
                    all.isEmpty() ? Map.of() : scopes.of(order.id()),
                    all.isEmpty() ? Map.of() : refundedLines.ofOrders(List.of(order.id())),
                    resales.find(order.id()).orElse(null));
        }
    }

    boolean hasPending() {
        return refunds.stream().anyMatch(refund -> refund.status() == Refund.Status.PENDING);
    }

    List<Integer> linesOf(UUID refundId) {
        return lines.getOrDefault(refundId, List.of());
    }

    List<RefundedItem> itemsOf(UUID refundId) {
        RefundScope scope = scopes.get(refundId);
        return scope == null ? List.of() : scope.items();
    }

    boolean forgivesDebt(Refund refund) {
        RefundScope scope = scopes.get(refund.id());
        return scope != null && scope.forgivesDebt();
    }

    /// What refunds have taken off the buyer's debt.
    Money forgiven() {
        return refunds.stream()
                .filter(this::forgivesDebt)
                .map(Refund::amount)
                .reduce(Money.zero(order.total().currency()), Money::plus);
    }

    /// What refunds and resaleable lines have taken off the buyer's debt.
    Money waived() {
        return resale != null && resale.refundId() == null ? resale.amount().plus(forgiven()) : forgiven();
    }

    /// Deducts the refunds in the same sequence as the ledger, including one that is pending.
    RemainingCharges remaining() {
        RemainingCharges charges = new RemainingCharges(order);
        Resale waiver = resale != null && resale.refundId() == null ? resale : null;
        Predicate<Refund> precedesWaiver =
                refund -> waiver == null || refund.requestedAt().isBefore(waiver.markedAt());
        refunds.stream().filter(precedesWaiver).forEach(refund -> deduct(refund, charges));
        if (waiver != null) {
            charges.deduct(waiver.amount().amount(), RefundReason.OTHER, waiver.lines());
        }
        refunds.stream().filter(precedesWaiver.negate()).forEach(refund -> deduct(refund, charges));
        return charges;
    }

    private void deduct(Refund refund, RemainingCharges charges) {
        if (refund.status() == Refund.Status.REFUSED) {
            return;
        }
        RefundScope scope = scopes.get(refund.id());
        if (scope == null) {
            charges.deduct(refund.amount().amount(), refund.reason(), linesOf(refund.id()));
        } else {
            charges.deduct(refund.amount().amount(), scope.fee(), scope.items());
        }
    }
}

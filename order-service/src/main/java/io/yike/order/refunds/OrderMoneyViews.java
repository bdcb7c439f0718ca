package io.yike.order.refunds;

import io.yike.contracts.order.model.IncludedTaxJson;
import io.yike.contracts.order.model.OrderChargeJson;
import io.yike.contracts.order.model.OrderMoneyJson;
import io.yike.contracts.order.model.OrderRepaymentJson;
import io.yike.contracts.order.model.OrderRepaymentJson.CauseEnum;
import io.yike.contracts.order.model.OrderRepaymentJson.ToEnum;
import io.yike.contracts.order.model.PaymentMethodJson;
import io.yike.contracts.order.model.RefundReasonJson;
import io.yike.contracts.order.model.RefundStatusJson;
import io.yike.contracts.order.model.RepaidItemJson;
import io.yike.kit.wire.WireValues;
import io.yike.order.ordering.OrderParties;
import io.yike.order.ordering.Orders;
import io.yike.order.ordering.domain.Charge;
import io.yike.order.ordering.domain.FilledLine;
import io.yike.order.ordering.domain.Line;
import io.yike.order.ordering.domain.Order;
import io.yike.order.ordering.domain.OrderState;
import io.yike.order.ordering.domain.Refund;
import io.yike.order.payments.Payments;
import io.yike.order.payments.domain.Payment;
import io.yike.order.payments.domain.PaymentMethod;
import io.yike.order.quoting.domain.Buyer;
import io.yike.order.settlement.CashRefund;
import io.yike.order.settlement.CashRefunds;
import io.yike.order.settlement.Debts;
import io.yike.order.settlement.Resales.Resale;
import io.yike.order.wire.Wire;
import io.yike.payments.Money;
import io.yike.payments.PaymentState;
import io.yike.payments.ledger.TaxLine;
import io.yike.payments.ledger.Taxes;
import io.yike.payments.paidfirst.CheckoutRefunds;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.annotation.Transactional;

/// Sums up what became of an order's money.
@Component
class OrderMoneyViews {

    private final Orders orders;
    private final Payments payments;
    private final RefundHistory.Reader histories;
    private final CashRefunds cashRefunds;
    private final Debts debts;
    private final Taxes taxes;
    private final MarkResaleable markResaleable;
    private final CheckoutRefunds checkoutRefunds;

    OrderMoneyViews(
            Orders orders,
            Payments payments,
            RefundHistory.Reader histories,
            CashRefunds cashRefunds,
            Debts debts,
            Taxes taxes,
            MarkResaleable markResaleable,
            CheckoutRefunds checkoutRefunds) {
        this.orders = orders;
        this.payments = payments;
        this.histories = histories;
        this.cashRefunds = cashRefunds;
        this.debts = debts;
        this.taxes = taxes;
        this.checkoutRefunds = checkoutRefunds;
        this.markResaleable = markResaleable;
    }

    /// Returns the summary of an order's money. It reads from one snapshot, unless the caller has a transaction
    /// and the order's lock.
    @Transactional(isolation = Isolation.REPEATABLE_READ)
    OrderMoneyJson view(UUID orderId) {
        Order order = orders.find(orderId).orElseThrow();
        Payment payment = payments.of(List.of(orderId)).get(orderId);
        RefundHistory history = histories.of(order);
        Resale resale = history.resale();
        // A refund that forgives a debt or only reverses a subsidy moves none of the buyer's money.
        List<Refund> granted = history.refunds().stream()
                .filter(refund -> refund.amount().isPositive() && !history.forgivesDebt(refund))
                .toList();
        List<CashRefund> inCash = cashRefunds.of(orderId);
        List<OrderRepaymentJson> repayments = repayments(order, granted, inCash, resale);
        repayments.forEach(repayment -> repayment
                .lines(history.linesOf(repayment.getRefundId()))
                .items(history.itemsOf(repayment.getRefundId()).stream()
                        .map(item -> new RepaidItemJson(
                                item.id(),
                                item.quantity(),
                                Wire.money(
                                        new Money(item.amount(), order.total().currency()))))
                        .toList()));
        if (payment != null && payment.method() == PaymentMethod.CHECKOUT) {
            List<UUID> owed = checkoutRefunds.owedRefundIds(orderId);
            repayments.stream()
                    .filter(repayment -> owed.contains(repayment.getRefundId()))
                    .forEach(repayment ->
                            repayment.status(RefundStatusJson.PENDING).settledAt(null));
        }

        Charge charge = Charge.of(order);
        Money none = Money.zero(order.total().currency());
        Money due = charge.total().minus(history.waived());
        Money captured =
                payment == null ? none : capturedAmount(payment.state(), none).min(due);
        Money unpaid = due.minus(captured);
        if (unpaid.isPositive() && order.buyer().role() == Buyer.Role.RESIDENT && !order.isTest()) {
            // The resident may have paid into their account since.
            unpaid = unpaid.min(new Money(debts.of(OrderParties.buyer(order), orderId), none.currency()));
        }
        Money taken = due.minus(unpaid);
        RemainingCharges remaining = history.remaining();
        Money paid = inCash.stream()
                .filter(CashRefund::overpayment)
                .map(CashRefund::amount)
                .reduce(taken, Money::plus);
        Money refunded = sum(repayments, RefundStatusJson.DONE, none);
        Money refundDue = sum(repayments, RefundStatusJson.PENDING, none);
        return new OrderMoneyJson(
                        orderId,
                        PaymentMethodJson.fromValue(
                                WireValues.wireValue(order.payBy().shown())),
                        order.state() instanceof OrderState.Ended,
                        Wire.money(paid),
                        Wire.money(paid.minus(refunded).minus(refundDue)),
                        Wire.money(refunded),
                        Wire.money(refundDue),
                        Wire.money(payment == null ? none : released(payment, none)),
                        Wire.money(unpaid),
                        remainingCharges(order, charge, remaining, resale),
                        repayments,
                        markResaleable.isPossible(history))
                .taxes(taxes(remaining, none.currency()))
                .feeTaxes(TaxLine.views(taxes.ofBuyersFees(orderId.toString())))
                .forgiven(history.forgiven().isZero() ? null : Wire.money(history.forgiven()))
                .debtPayable(unpaid.isPositive() && UnpaidOrders.isPayable(order, payment))
                .paidAlready(order.payBy() == PaymentMethod.PAID_ALREADY ? Boolean.TRUE : null);
    }

    private static List<IncludedTaxJson> taxes(RemainingCharges remaining, String currency) {
        return remaining.taxes().stream()
                .map(tax -> new IncludedTaxJson(
                        tax.rate(),
                        Wire.money(new Money(tax.gross(), currency)),
                        Wire.money(new Money(tax.tax(), currency))))
                .toList();
    }

    /// The resident who can take a refund as credit; null if the order has none. The refund of an order that was
    /// paid already may be under way outside this system, so credit could pay it twice.
    static @Nullable UUID creditRecipient(Order order) {
        if (order.payBy() == PaymentMethod.PAID_ALREADY) {
            return null;
        }
        Buyer buyer = order.buyer();
        return buyer.role() == Buyer.Role.RESIDENT ? buyer.id() : buyer.residentId();
    }

    /// Returns the captured amount. A capture in progress counts, as it does in the ledger.
    private static Money capturedAmount(PaymentState state, Money none) {
        return switch (state) {
            case PaymentState.Capturing capturing -> capturing.amount();
            case PaymentState.Captured captured -> captured.amount();
            case PaymentState.Refunding refunding -> refunding.captured();
            case PaymentState.Refunded refunded -> refunded.captured();
            default -> none;
        };
    }

    private static Money released(Payment payment, Money none) {
        Money taken = capturedAmount(payment.state(), none);
        boolean settled = taken.isPositive()
                || payment.state() instanceof PaymentState.Releasing
                || payment.state() instanceof PaymentState.Released;
        return settled && !payment.method().isRefundedByHand()
                ? payment.amount().minus(taken)
                : none;
    }

    private static Money sum(List<OrderRepaymentJson> repayments, RefundStatusJson status, Money none) {
        return new Money(
                repayments.stream()
                        .filter(repayment -> repayment.getStatus() == status)
                        .mapToLong(repayment -> repayment.getAmount().getAmount())
                        .sum(),
                none.currency());
    }

    private static List<OrderRepaymentJson> repayments(
            Order order, List<Refund> granted, List<CashRefund> inCash, @Nullable Resale resale) {
        Map<UUID, CashRefund> cashById = inCash.stream().collect(Collectors.toMap(CashRefund::id, cash -> cash));
        List<OrderRepaymentJson> repayments = new ArrayList<>();
        for (Refund refund : granted) {
            boolean ofResale = resale != null && refund.id().equals(resale.refundId());
            CashRefund cash = cashById.get(refund.id());
            repayments.add(new OrderRepaymentJson(
                            refund.id(),
                            ofResale ? CauseEnum.RESALE : CauseEnum.REFUND,
                            Wire.money(refund.amount()),
                            RefundStatusJson.fromValue(WireValues.wireValue(refund.status())),
                            destination(order, cash),
                            WireValues.time(refund.requestedAt()),
                            isCreditPossible(order, cash))
                    .reason(ofResale ? null : RefundReasonJson.fromValue(WireValues.wireValue(refund.reason())))
                    .settledAt(WireValues.timeOrNull(refund.settledAt())));
        }
        inCash.stream()
                .filter(CashRefund::overpayment)
                .forEach(cash -> repayments.add(new OrderRepaymentJson(
                                cash.id(),
                                CauseEnum.OVERPAYMENT,
                                Wire.money(cash.amount()),
                                cash.settledAt() == null ? RefundStatusJson.PENDING : RefundStatusJson.DONE,
                                destination(order, cash),
                                WireValues.time(cash.dueAt()),
                                isCreditPossible(order, cash))
                        .settledAt(WireValues.timeOrNull(cash.settledAt()))));
        repayments.sort(Comparator.comparing(OrderRepaymentJson::getRequestedAt));
        return repayments;
    }

    static ToEnum destination(Order order, @Nullable CashRefund cash) {
        boolean asCredit = cash != null
                && (cash.state() == CashRefund.State.CREDITING || cash.state() == CashRefund.State.CREDITED);
        if (asCredit || order.payBy() == PaymentMethod.CREDIT) {
            return ToEnum.CREDIT;
        }
        boolean inPerson =
                order.payBy() == PaymentMethod.PAID_ALREADY && order.placement().takenAt() != null;
        return order.payBy().isAtTheDoor() || inPerson ? ToEnum.CASH : ToEnum.ORIGINAL_PAYMENT;
    }

    private static boolean isCreditPossible(Order order, @Nullable CashRefund cash) {
        return cash != null && cash.state() == CashRefund.State.DUE && creditRecipient(order) != null;
    }

    /// Lists what the buyer is still charged for.
    private static List<OrderChargeJson> remainingCharges(
            Order order, Charge charge, RemainingCharges remaining, @Nullable Resale resale) {
        long goods = remaining.goods();
        long fee = remaining.fee();
        String currency = order.total().currency();
        List<OrderChargeJson> charges = new ArrayList<>();
        if (resale != null && goods == charge.goods().minus(resale.amount()).amount()) {
            for (Line line : order.lines()) {
                if (!resale.lines().contains(line.number())) {
                    Money price = MarkResaleable.sum(order, List.of(line.number()), FilledLine::total);
                    charges.add(new OrderChargeJson(OrderChargeJson.ReasonEnum.NOT_RESALEABLE, Wire.money(price))
                            .line(line.number()));
                }
            }
        } else {
            charges.add(new OrderChargeJson(
                    charge.inFull() ? OrderChargeJson.ReasonEnum.GOODS : OrderChargeJson.ReasonEnum.CANCELLATION_FEE,
                    Wire.money(new Money(goods, currency))));
        }
        charges.add(new OrderChargeJson(OrderChargeJson.ReasonEnum.DELIVERY_FEE, Wire.money(new Money(fee, currency))));
        charges.removeIf(kept -> kept.getAmount().getAmount() <= 0);
        return charges;
    }
}

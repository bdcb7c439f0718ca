package io.yike.order.ordering;

import io.yike.order.OrderSettings;
import io.yike.order.ordering.domain.CouponTerms;
import io.yike.order.ordering.domain.NamedStore;
import io.yike.order.ordering.domain.Order;
import io.yike.order.ordering.domain.OrderState;
import io.yike.order.ordering.domain.SettlementTerms;
import io.yike.order.payees.DirectPayments;
import io.yike.order.payments.Payments;
import io.yike.order.payments.domain.Payment;
import io.yike.order.payments.domain.PaymentMethod;
import io.yike.order.quoting.domain.Fulfilment;
import io.yike.order.settlement.Shares;
import io.yike.payments.Money;
import io.yike.payments.checkout.Handover;
import io.yike.payments.paidfirst.CheckoutSettings;
import io.yike.payments.paidfirst.CheckoutTerms;
import io.yike.payments.paidfirst.PaidSubjects;
import io.yike.payments.paidfirst.SubjectKind;
import io.yike.payments.steps.PaymentOutcomes;
import java.time.Instant;
import java.util.Objects;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/// Connects checkouts to orders.
@Configuration(proxyBeanMethods = false)
class OrderCheckouts {

    private final Orders orders;
    private final OrderSettings settings;
    private final DirectPayments directPayments;
    private final String seller;

    OrderCheckouts(Orders orders, OrderSettings settings, CheckoutSettings checkout, DirectPayments directPayments) {
        this.directPayments = directPayments;
        this.orders = orders;
        this.settings = settings;
        this.seller = checkout.seller();
    }

    @Bean
    PaidSubjects<Payment> paidOrders(Payments payments, PaymentOutcomes<Payment> outcomes) {
        return new PaidSubjects<>(
                        SubjectKind.ORDER,
                        payments,
                        outcomes,
                        payment -> payment.method() == PaymentMethod.CHECKOUT,
                        (orderId, pending) -> terms(
                                orders.find(orderId).orElseThrow(),
                                pending.getFirst().amount()))
                .withGoods(orderId -> handover(orders.find(orderId).orElseThrow()));
    }

    /// An order that ends without a hand-over can still cost a fee.
    private static Handover handover(Order order) {
        if (order.state() instanceof OrderState.Completed) {
            return order.fulfilment() == Fulfilment.DELIVERY ? Handover.Done.DELIVERED : Handover.Done.COLLECTED;
        }
        if (order.state() instanceof OrderState.Ended) {
            return Handover.Done.WITHOUT_GOODS;
        }
        var window = order.window();
        return new Handover.Expected(window == null ? order.placement().placedAt() : window.end());
    }

    /// Returns the order's checkout terms. The description names no goods, because medicines must not appear in a
    /// wallet's history.
    private CheckoutTerms terms(Order order, Money payment) {
        Instant until = order.placement().placedAt().plus(settings.waits().checkout());
        NamedStore store = order.agreement().sourcing().namedStore();
        if (store == null || !store.payee()) {
            return new CheckoutTerms(seller, until, null);
        }
        String name = Objects.requireNonNullElse(store.name(), seller);
        return new CheckoutTerms(name, until, directPayments.payee(store.id(), name, expectedShare(order, payment)));
    }

    /// Returns what the store will owe if the payment is charged in full and a courier delivers: the delivery fee and
    /// the commission, less any discount that another party pays to the store.
    private static long expectedShare(Order order, Money payment) {
        SettlementTerms terms = order.agreement().cityTerms().settlement();
        CouponTerms coupon = order.agreement().reduction().coupon();
        Money discounted = coupon != null && !coupon.isVoucher()
                ? null
                : order.agreement().reduction().discount();
        long discount = discounted == null ? 0 : discounted.amount();
        long fee = order.deliveryFee().amount();
        long goods = payment.amount() - fee + discount;
        return fee + Shares.commission(goods, terms == null ? 0 : terms.commissionBasisPoints()) - discount;
    }
}

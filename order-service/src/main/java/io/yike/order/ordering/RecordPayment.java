package io.yike.order.ordering;

import io.yike.order.OrderSettings;
import io.yike.order.ordering.domain.Order;
import io.yike.order.ordering.domain.Refund;
import io.yike.order.payments.SettlePayment;
import io.yike.order.payments.domain.Payment;
import io.yike.order.payments.domain.PaymentMethod;
import io.yike.order.tracking.Timeline;
import io.yike.order.tracking.TimelineEntry;
import io.yike.payments.Money;
import io.yike.payments.PaymentState;
import io.yike.payments.steps.PaymentOutcomes;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import org.springframework.stereotype.Component;

/// Applies the outcome of a payment step to its order.
@Component
class RecordPayment implements PaymentOutcomes<Payment> {

    private final ChangeOrder changeOrder;
    private final Orders orders;
    private final Refunds refunds;
    private final SettlePayment settlePayment;
    private final Timeline timeline;
    private final PostToLedger postToLedger;
    private final OrderSettings settings;

    RecordPayment(
            ChangeOrder changeOrder,
            Orders orders,
            Refunds refunds,
            SettlePayment settlePayment,
            Timeline timeline,
            PostToLedger postToLedger,
            OrderSettings settings) {
        this.changeOrder = changeOrder;
        this.orders = orders;
        this.refunds = refunds;
        this.settlePayment = settlePayment;
        this.timeline = timeline;
        this.postToLedger = postToLedger;
        this.settings = settings;
    }

    @Override
    public void lock(UUID orderId) {
        orders.lock(orderId);
    }

    @Override
    public void authorised(Payment payment, Instant at) {
        settlePayment.authorisationAnswered(payment.orderId());
        Duration waited =
                payment.method() == PaymentMethod.CHECKOUT ? postponePromise(payment.orderId(), at) : Duration.ZERO;
        changeOrder.change(
                payment.orderId(),
                order -> order.authorise(
                        at, order.routeUntil(settings.waits().routing().plus(waited))));
    }

    /// Postpones the order's promised time by the time that the payer took to pay, and returns that delay.
    private Duration postponePromise(UUID orderId, Instant paidAt) {
        Order order = orders.find(orderId).orElseThrow();
        Duration waited = Duration.between(order.placement().placedAt(), paidAt);
        orders.replaceAgreement(
                orderId, order.agreement().with(order.agreement().quotedTerms().later(waited)));
        return waited;
    }

    @Override
    public void refused(Payment payment, Instant at) {
        settlePayment.authorisationAnswered(payment.orderId());
        changeOrder.change(payment.orderId(), order -> order.refusePayment(at));
    }

    @Override
    public void captured(Payment payment, Instant at) {
        if (payment.method() != PaymentMethod.PAID_ALREADY
                && payment.state() instanceof PaymentState.Captured(var _, Money taken)) {
            addToTimeline(
                    payment, payment.method().isAtTheDoor() ? "payment.collected" : "payment.captured", taken, at);
        }
    }

    @Override
    public void captureRefused(Payment payment, Instant at) {
        if (payment.state() instanceof PaymentState.CaptureRefused(var _, Money due, String reason)) {
            timeline.append(
                    payment.orderId(),
                    TimelineEntry.of("payment.capture_refused", at, "system", null)
                            .with("reason", reason)
                            .with("amount", due));
            postToLedger.unpaid(orders.find(payment.orderId()).orElseThrow(), due, at);
        }
    }

    @Override
    public void refunded(Payment payment, UUID refundId, Instant at) {
        Refund refund = refunds.get(refundId).settled(Refund.Status.DONE, at);
        refunds.save(refund);
        changeOrder.change(payment.orderId(), order -> order.refunded(refund, at));
    }

    @Override
    public void refundRefused(Payment payment, UUID refundId, Instant at) {
        refunds.save(refunds.get(refundId).settled(Refund.Status.REFUSED, at));
    }

    @Override
    public void released(Payment payment, Instant at) {
        // The money of a checkout is not back yet: its refund has only become due.
        if (!payment.method().isRefundedByHand() && payment.method() != PaymentMethod.CHECKOUT) {
            addToTimeline(payment, "payment.released", payment.amount(), at);
        }
    }

    private void addToTimeline(Payment payment, String type, Money amount, Instant at) {
        timeline.append(
                payment.orderId(), TimelineEntry.of(type, at, "system", null).with("amount", amount));
    }
}

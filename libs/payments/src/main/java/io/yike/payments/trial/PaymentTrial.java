package io.yike.payments.trial;

import io.yike.payments.Money;
import io.yike.payments.checkout.Action;
import io.yike.payments.checkout.CaptureStatus;
import io.yike.payments.checkout.Checkout;
import io.yike.payments.checkout.CheckoutProvider;
import io.yike.payments.checkout.CheckoutStatus;
import io.yike.payments.checkout.Opening;
import io.yike.payments.checkout.Refund;
import io.yike.payments.checkout.RefundStatus;
import java.io.PrintStream;
import java.math.BigDecimal;
import java.time.Clock;
import java.time.Duration;
import java.util.Currency;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Opens one checkout, waits until the operator has paid it, and refunds it. Nothing is stored.
final class PaymentTrial {

    private static final int REFUND_ATTEMPTS = 15;

    private final CheckoutProvider provider;
    private final PrintStream out;
    private final Clock clock;
    private final Duration poll;

    PaymentTrial(CheckoutProvider provider, PrintStream out, Clock clock, Duration poll) {
        this.provider = provider;
        this.out = out;
        this.clock = clock;
        this.poll = poll;
    }

    /// Returns a random reference with the prefix `yt`. No service uses that prefix, so all ignore the trial's
    /// notifications and bill lines.
    static String newReference() {
        return "yt" + UUID.randomUUID().toString().replace("-", "").substring(0, 25);
    }

    boolean run(Checkout checkout) throws InterruptedException {
        out.printf(
                "Trying %s with %s, reference %s.%n", provider.name(), text(checkout.amount()), checkout.reference());
        return switch (provider.open(checkout)) {
            case Opening.Refused(String reason) -> fail("The provider refused the payment: " + reason);
            case Opening.Unknown(String cause) -> fail("The provider gave no usable response: " + cause);
            case Opening.WithoutDeduction _ -> throw new IllegalStateException("a trial has no deduction");
            case Opening.Opened opened -> {
                show(opened.action());
                yield refundOncePaid(with(checkout, checkout.amount(), opened.providerId(), null));
            }
        };
    }

    private void show(Action action) {
        String link = switch (action) {
            case Action.Qr(String text) -> text;
            case Action.Redirect redirect -> redirect.url().toString();
            case Action.Wechat _ -> throw new IllegalStateException("a trial does not run inside WeChat");
        };
        TerminalQrCode.of(link).ifPresent(out::print);
        out.println("Scan or open this, and pay. Keep this command running until the refund is made.");
        out.println(link);
    }

    private boolean refundOncePaid(Checkout open) throws InterruptedException {
        CheckoutStatus status = new CheckoutStatus.Waiting();
        while (!isFinal(status) && clock.instant().isBefore(open.until())) {
            Thread.sleep(poll);
            CheckoutStatus next = provider.find(open);
            if (next instanceof CheckoutStatus.Unknown(String cause) && !next.equals(status)) {
                out.println("Querying the payment failed; retrying: " + cause);
            }
            status = next;
        }
        if (!isFinal(status)) {
            CheckoutStatus closed = provider.close(open);
            status = isFinal(closed) ? closed : provider.find(open);
        }
        if (status instanceof CheckoutStatus.Paid(String transactionId, Money amount, boolean isHeld)) {
            out.println("Paid: " + text(amount) + ", transaction " + transactionId + ".");
            Checkout paid = with(open, amount, open.providerId(), transactionId);
            if (isHeld && provider.capture(paid, amount) instanceof CaptureStatus.Unknown(String cause, boolean _)) {
                return fail("Capturing the held payment failed: " + cause + ". Cancel it in the provider's console.");
            }
            return refund(new Refund(newReference(), paid, amount));
        }
        return fail(
                status instanceof CheckoutStatus.Unknown
                        ? "The outcome is unknown. If you paid, refund the payment in the provider's console."
                        : "The payment was not made in time. Nothing was charged.");
    }

    private boolean refund(Refund refund) throws InterruptedException {
        String problem = "";
        for (int attempt = 0; attempt < REFUND_ATTEMPTS; attempt++) {
            switch (provider.refund(refund)) {
                case RefundStatus.Done() -> {
                    out.println("Refunded. The account works.");
                    return true;
                }
                case RefundStatus.Accepted() -> {
                    out.println("The provider accepted the refund and is processing it. The account works.");
                    return true;
                }
                case RefundStatus.Failed failed -> {
                    return refundFailed(failed.reason());
                }
                case RefundStatus.Later(String reason) -> problem = reason;
                case RefundStatus.Unknown(String cause) -> problem = cause;
            }
            Thread.sleep(poll);
        }
        return refundFailed(problem);
    }

    private boolean refundFailed(String problem) {
        return fail("The refund failed: " + problem + ". Check the payment in the provider's console.");
    }

    private boolean fail(String message) {
        out.println(message);
        return false;
    }

    private static boolean isFinal(CheckoutStatus status) {
        return status instanceof CheckoutStatus.Paid || status instanceof CheckoutStatus.Closed;
    }

    private static Checkout with(
            Checkout checkout, Money amount, @Nullable String providerId, @Nullable String transactionId) {
        return new Checkout(
                checkout.reference(),
                checkout.way(),
                amount,
                checkout.description(),
                checkout.until(),
                checkout.payee(),
                null,
                null,
                checkout.returnUrl(),
                checkout.noticeUrl(),
                providerId,
                transactionId);
    }

    private static String text(Money money) {
        int digits = Currency.getInstance(money.currency()).getDefaultFractionDigits();
        return BigDecimal.valueOf(money.amount(), digits).toPlainString() + " " + money.currency();
    }
}

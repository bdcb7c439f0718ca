package io.yike.payments.adapter.stripe;

import io.yike.payments.Money;
import io.yike.payments.adapter.Json;
import io.yike.payments.adapter.Texts;
import io.yike.payments.adapter.UnusableResponse;
import io.yike.payments.checkout.CaptureStatus;
import io.yike.payments.checkout.Checkout;
import io.yike.payments.checkout.CheckoutStatus;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import tools.jackson.databind.JsonNode;

/// Card payments that are authorised on Stripe's page, and captured later.
///
/// Stripe captures a payment once and releases the rest, without a refund and without a fee for that rest.
final class StripeHolds {

    /// The metadata that marks a session whose card payment is held. Its other methods are charged at once.
    static final String MARK = "yike_hold";

    private final StripeApi api;

    StripeHolds(StripeApi api) {
        this.api = api;
    }

    /// Returns the state of a complete session that Stripe does not report as paid, as it does until the capture.
    CheckoutStatus find(Checkout checkout, CheckoutStatus.Paid held) throws UnusableResponse {
        return switch (Json.code(
                api.get(path(held.transactionId()), checkout.payee()).success(), "/status")) {
            case "requires_capture", "succeeded" -> held;
            case "canceled" -> new CheckoutStatus.Closed();
            default -> new CheckoutStatus.Waiting();
        };
    }

    /// Ends the hold. It sends no idempotency key, which would repeat an error for a day: the payment's status
    /// already prevents a second capture.
    CaptureStatus capture(Checkout checkout, Money amount) {
        String path = path(Objects.requireNonNull(checkout.transactionId()));
        try {
            JsonNode payment = api.get(path, checkout.payee()).success();
            if (Json.code(payment, "/status").equals("requires_capture")) {
                payment = amount.isZero()
                        ? api.post(path + "/cancel", checkout.payee(), null, Map.of())
                                .success()
                        : send(checkout, path + "/capture", amount);
            }
            String status = Json.code(payment, "/status");
            return switch (status) {
                case "succeeded" ->
                    new CaptureStatus.Captured(StripeAmounts.money(
                            Json.requiredLong(payment, "/amount_received"), Json.text(payment, "/currency")));
                case "canceled" -> new CaptureStatus.Captured(Money.zero(amount.currency()));
                default -> new CaptureStatus.Unknown("the payment's status is " + status);
            };
        } catch (UnusableResponse e) {
            return new CaptureStatus.Unknown(e.reason(), e.code().equals("account_invalid"));
        }
    }

    private JsonNode send(Checkout checkout, String path, Money amount) throws UnusableResponse {
        var form = new HashMap<>(Map.of("amount_to_capture", StripeAmounts.format(amount)));
        Money deduction = checkout.deduction();
        if (deduction != null) {
            form.put("application_fee_amount", StripeAmounts.format(deduction.min(amount)));
        }
        StripeApi.Result result = api.post(path, checkout.payee(), null, form);
        // An amount below Stripe's minimum can be kept only by capturing everything and refunding the rest.
        return result.error().equals("amount_too_small")
                ? api.post(path, checkout.payee(), null, Map.of()).success()
                : result.success();
    }

    private static String path(String paymentId) {
        return "/v1/payment_intents/" + Texts.encode(paymentId);
    }
}

package io.yike.payments.adapter;

import static com.github.tomakehurst.wiremock.client.WireMock.any;
import static com.github.tomakehurst.wiremock.client.WireMock.containing;
import static com.github.tomakehurst.wiremock.client.WireMock.get;
import static com.github.tomakehurst.wiremock.client.WireMock.post;
import static com.github.tomakehurst.wiremock.client.WireMock.urlPathMatching;
import static io.yike.payments.adapter.StripeTest.REFERENCE;
import static io.yike.payments.adapter.StripeTest.SESSIONS;
import static io.yike.payments.adapter.StripeTest.STORE;
import static io.yike.payments.adapter.StripeTest.charge;
import static io.yike.payments.adapter.StripeTest.encoded;
import static io.yike.payments.adapter.StripeTest.error;
import static io.yike.payments.adapter.StripeTest.json;
import static io.yike.payments.adapter.StripeTest.list;
import static io.yike.payments.adapter.StripeTest.session;
import static io.yike.payments.adapter.StripeTest.transaction;
import static io.yike.payments.adapter.TestAccounts.CHECKOUT;
import static io.yike.payments.adapter.TestAccounts.NOW;
import static io.yike.payments.adapter.TestAccounts.YESTERDAY;
import static io.yike.payments.adapter.TestAccounts.fields;
import static io.yike.payments.adapter.TestAccounts.requests;
import static io.yike.payments.adapter.TestAccounts.yuan;
import static org.assertj.core.api.Assertions.assertThat;

import com.github.tomakehurst.wiremock.client.ResponseDefinitionBuilder;
import com.github.tomakehurst.wiremock.junit5.WireMockExtension;
import com.stripe.model.Charge;
import com.stripe.model.PaymentIntent;
import com.stripe.model.checkout.Session;
import com.stripe.param.PaymentIntentCaptureParams;
import com.stripe.param.checkout.SessionCreateParams;
import com.stripe.param.checkout.SessionCreateParams.PaymentMethodOptions;
import io.yike.payments.checkout.Bill;
import io.yike.payments.checkout.CaptureStatus;
import io.yike.payments.checkout.Checkout;
import io.yike.payments.checkout.CheckoutProvider;
import io.yike.payments.checkout.CheckoutStatus;
import io.yike.payments.checkout.Way;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Card holds. The SDK's parameter builders give the expected requests, and its models write the responses.
class StripeHoldsTest {

    private static final String PAYMENT = "/v1/payment_intents/pi_1";

    @RegisterExtension
    static final WireMockExtension STRIPE = TestAccounts.server();

    private final CheckoutProvider stripe = provider();
    private final Checkout checkout = TestAccounts.refund(Way.STRIPE, STORE).checkout();

    @Test
    void holdsOnlyCardsAndCountsTheAuthorisationAsPaid() {
        Session session = session("complete", "unpaid");
        session.setMetadata(Map.of("yike_hold", "true"));
        STRIPE.stubFor(any(urlPathMatching(SESSIONS + ".*")).willReturn(json(session)));
        stripe.open(checkout);

        assertThat(lastForm())
                .containsAllEntriesOf(encoded(SessionCreateParams.builder()
                        .putAllMetadata(session.getMetadata())
                        .setPaymentMethodOptions(PaymentMethodOptions.builder()
                                .setCard(PaymentMethodOptions.Card.builder()
                                        .setCaptureMethod(PaymentMethodOptions.Card.CaptureMethod.MANUAL)
                                        .build())
                                .build())
                        .build()));
        STRIPE.stubFor(get(PAYMENT).willReturn(payment("requires_capture", 0)));
        assertThat(stripe.find(checkout)).isEqualTo(new CheckoutStatus.Paid("pi_1", yuan(2850), true));
        STRIPE.stubFor(get(PAYMENT).willReturn(payment("canceled", 0)));
        assertThat(stripe.find(checkout)).isEqualTo(new CheckoutStatus.Closed());
    }

    @Test
    void capturesAPartOnceWithAFeeThatFitsIt() {
        STRIPE.stubFor(get(PAYMENT).willReturn(payment("requires_capture", 0)));
        STRIPE.stubFor(post(PAYMENT + "/capture").willReturn(error(500, "api_error")));
        assertThat(stripe.capture(checkout.withDeduction(yuan(700)), yuan(500)))
                .isInstanceOf(CaptureStatus.Unknown.class);
        assertThat(lastForm())
                .isEqualTo(encoded(PaymentIntentCaptureParams.builder()
                        .setAmountToCapture(500L)
                        .setApplicationFeeAmount(500L)
                        .build()));

        STRIPE.stubFor(get(PAYMENT).willReturn(payment("succeeded", 500)));

        assertThat(stripe.capture(checkout, yuan(500))).isEqualTo(new CaptureStatus.Captured(yuan(500)));
        assertThat(requests(STRIPE)).hasSize(3).allMatch(request -> STORE.equals(request.getHeader("Stripe-Account")));
    }

    @Test
    void cancelsAHoldOfWhichNothingIsKeptAndCapturesAllForTooSmallAnAmount() {
        STRIPE.stubFor(get(PAYMENT).willReturn(payment("requires_capture", 0)));
        STRIPE.stubFor(post(PAYMENT + "/cancel").willReturn(payment("canceled", 0)));
        STRIPE.stubFor(post(PAYMENT + "/capture").willReturn(payment("succeeded", 2850)));
        STRIPE.stubFor(post(PAYMENT + "/capture")
                .withRequestBody(containing("amount_to_capture"))
                .willReturn(error(400, "amount_too_small")));

        assertThat(stripe.capture(checkout, yuan(0))).isEqualTo(new CaptureStatus.Captured(yuan(0)));
        assertThat(stripe.capture(checkout, yuan(10))).isEqualTo(new CaptureStatus.Captured(yuan(2850)));
    }

    @Test
    void reportsThatTheStoreHasDisconnectedItsAccount() {
        STRIPE.stubFor(get(PAYMENT).willReturn(error(403, "account_invalid")));

        assertThat(stripe.capture(checkout, yuan(500)))
                .isEqualTo(new CaptureStatus.Unknown("HTTP 403 account_invalid", true));
    }

    @Test
    void billsTheCapturedPart() {
        Charge charge = charge(Map.of(REFERENCE, CHECKOUT));
        charge.setAmountCaptured(500L);
        STRIPE.stubFor(get(urlPathMatching("/v1/balance_transactions"))
                .willReturn(list(false, transaction("charge", 500, 33, charge))));

        assertThat(stripe.bill(YESTERDAY, null))
                .isEqualTo(new Bill.Lines(List.of(new Bill.Line(Bill.Kind.PAYMENT, CHECKOUT, yuan(500), yuan(33)))));
    }

    private static CheckoutProvider provider() {
        Map<String, String> variables = TestAccounts.variables(STRIPE);
        variables.put("YIKE_STRIPE_HOLD_CARDS", "true");
        return TestAccounts.provider(Way.STRIPE, variables, "CNY", NOW);
    }

    private static Map<String, String> lastForm() {
        return fields(requests(STRIPE).getLast().getBodyAsString());
    }

    private static ResponseDefinitionBuilder payment(String status, long received) {
        var payment = new PaymentIntent();
        payment.setStatus(status);
        payment.setAmountReceived(received);
        payment.setCurrency("cny");
        return json(payment);
    }
}

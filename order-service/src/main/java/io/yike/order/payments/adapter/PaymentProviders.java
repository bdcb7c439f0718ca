package io.yike.order.payments.adapter;

import io.yike.kit.loop.Activity;
import io.yike.kit.step.LeasedSteps;
import io.yike.order.payments.Payments;
import io.yike.order.payments.SandboxPayments;
import io.yike.order.payments.domain.Payment;
import io.yike.order.payments.domain.PaymentMethod;
import io.yike.payments.PaidAtDoor;
import io.yike.payments.PaymentProvider;
import io.yike.payments.paidfirst.PaidFirst;
import io.yike.payments.provider.OfferedProvider;
import io.yike.payments.steps.PaymentOutcomes;
import io.yike.payments.steps.TakePaymentStep;
import io.yike.payments.wiring.CheckoutConfiguration;
import io.yike.payments.wiring.PaymentSettings;
import io.yike.payments.wiring.ProviderConfiguration;
import java.time.Clock;
import java.util.function.Function;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.transaction.support.TransactionTemplate;

/// Selects the provider of each payment method, and runs the payment steps.
@Configuration(proxyBeanMethods = false)
@Import({ProviderConfiguration.class, CheckoutConfiguration.class})
class PaymentProviders {

    /// Maps each payment method to its provider. If no external provider is configured, new orders cannot use it,
    /// and the steps of older orders wait until one is.
    @Bean
    Function<PaymentMethod, PaymentProvider> providerByMethod(
            OfferedProvider offered, CreditPayments credit, PaidFirst paidFirst) {
        PaymentProvider cash = PaidAtDoor.cash();
        PaymentProvider card = PaidAtDoor.card();
        PaymentProvider sandbox = new SandboxPayments();
        return method -> switch (method) {
            case PROVIDER -> offered.get();
            case CHECKOUT -> paidFirst;
            // A free order has no payment, so its provider is never used.
            case CASH, NOTHING -> cash;
            case CARD_AT_DOOR -> card;
            // As with cash, only the ledger records the money.
            case PAID_ALREADY -> cash;
            case CREDIT -> credit;
            case SANDBOX -> sandbox;
        };
    }

    @Bean
    TakePaymentStep<Payment> takePaymentStep(
            Payments payments,
            Function<PaymentMethod, PaymentProvider> providerByMethod,
            PaymentOutcomes<Payment> outcomes,
            TransactionTemplate transaction,
            Clock clock) {
        return new TakePaymentStep<>(
                payments, payment -> providerByMethod.apply(payment.method()), outcomes, transaction, clock);
    }

    @Bean
    LeasedSteps<Payment> paymentSteps(
            Payments payments,
            TakePaymentStep<Payment> takePaymentStep,
            PaymentSettings settings,
            Clock clock,
            Activity activity) {
        return settings.steps(payments::lease, takePaymentStep::take, Payment::orderId, clock, activity);
    }
}

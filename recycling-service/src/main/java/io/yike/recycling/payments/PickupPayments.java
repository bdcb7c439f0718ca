package io.yike.recycling.payments;

import io.yike.kit.jdbc.Row;
import io.yike.kit.loop.Activity;
import io.yike.kit.step.LeasedSteps;
import io.yike.payments.Money;
import io.yike.payments.PaymentState;
import io.yike.payments.paidfirst.PaidFirst;
import io.yike.payments.provider.OfferedProvider;
import io.yike.payments.rows.DueSteps;
import io.yike.payments.rows.JdbcPayments;
import io.yike.payments.steps.PaymentOutcomes;
import io.yike.payments.steps.Payments;
import io.yike.payments.steps.TakePaymentStep;
import io.yike.payments.wiring.PaymentSettings;
import io.yike.payments.wiring.ProviderConfiguration;
import java.sql.SQLException;
import java.time.Clock;
import java.util.Map;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionTemplate;

/// Configures the storage of pickup payments and their payment provider. Without a provider, residents pay with credit
/// or at the door.
@Configuration(proxyBeanMethods = false)
@Import(ProviderConfiguration.class)
class PickupPayments {

    private static final JdbcPayments.Table<ProviderPayment> PAYMENT = new JdbcPayments.Table<>(
            """
            INSERT INTO payment (id, pickup_id, amount, currency, state, token, authorisation_id, moved, reason,
                quiet_from, attempts, step_due_at, method)
            VALUES (:id, :pickupId, :amount, :currency, :state, :token, :authorisationId, :moved, :reason,
                :quietFrom, :attempts, :stepDueAt, :method)
            """,
            "SELECT * FROM payment WHERE pickup_id = ANY (:ids) ORDER BY id",
            payment -> Map.of("pickupId", payment.pickupId(), "method", payment.isCheckout() ? "checkout" : "provider"),
            DueSteps.Columns.of("method = 'provider'"),
            PickupPayments::payment);

    @Bean
    Payments<ProviderPayment> payments(
            JdbcClient jdbc, OfferedProvider provider, ObjectProvider<LeasedSteps<ProviderPayment>> steps) {
        return new JdbcPayments<>(jdbc, provider, PAYMENT, steps);
    }

    @Bean
    TakePaymentStep<ProviderPayment> takePaymentStep(
            Payments<ProviderPayment> payments,
            OfferedProvider provider,
            PaidFirst paidFirst,
            PaymentOutcomes<ProviderPayment> outcomes,
            TransactionTemplate transaction,
            Clock clock) {
        return new TakePaymentStep<>(
                payments, payment -> payment.isCheckout() ? paidFirst : provider.get(), outcomes, transaction, clock);
    }

    @Bean
    LeasedSteps<ProviderPayment> paymentSteps(
            Payments<ProviderPayment> payments,
            TakePaymentStep<ProviderPayment> takePaymentStep,
            PaymentSettings settings,
            Clock clock,
            Activity activity) {
        return settings.steps(payments::lease, takePaymentStep::take, ProviderPayment::pickupId, clock, activity);
    }

    private static ProviderPayment payment(Row row, PaymentState state) throws SQLException {
        return new ProviderPayment(
                row.uuid("id"),
                row.uuid("pickup_id"),
                new Money(row.number("amount"), row.text("currency")),
                row.text("method").equals("checkout"),
                state,
                row.integer("attempts"));
    }
}

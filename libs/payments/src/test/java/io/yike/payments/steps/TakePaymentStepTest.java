package io.yike.payments.steps;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.yike.engines.TemporaryPostgres;
import io.yike.kit.step.LeasedSteps;
import io.yike.payments.Authorisation;
import io.yike.payments.HeldPayment;
import io.yike.payments.Money;
import io.yike.payments.MovementResult;
import io.yike.payments.PaymentProvider;
import io.yike.payments.PaymentState;
import io.yike.payments.ProviderStatus;
import io.yike.payments.provider.OfferedProvider;
import io.yike.payments.rows.DueSteps;
import io.yike.payments.rows.JdbcPayments;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.core.ResolvableType;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/// Tests payment steps on PostgreSQL, with a provider whose responses the test sets.
class TakePaymentStepTest {

    private static final Instant NOON = Instant.parse("2026-11-23T04:00:00Z");
    private static final Duration LEASE = Duration.ofSeconds(30);
    private static final Money PRICE = new Money(3000, "CNY");

    /// A payment of this amount goes through the provider, which is unavailable.
    private static final Money BY_PROVIDER = new Money(7, "CNY");
    private static final PaymentState PENDING = new PaymentState.Pending("tok");

    private static TemporaryPostgres postgres;
    private static JdbcClient jdbc;
    private static TransactionTemplate transaction;
    private static Payments<Rent> payments;

    private final StubProvider provider = new StubProvider();
    private final RecordedOutcomes recorded = new RecordedOutcomes();

    private TakePaymentStep<Rent> takePaymentStep() {
        return new TakePaymentStep<>(payments, _ -> provider, recorded, transaction, Clock.fixed(NOON, ZoneOffset.UTC));
    }

    /// A sample payment: the rent of a flat.
    record Rent(UUID id, UUID flat, Money amount, PaymentState state, int attempts) implements HeldPayment<Rent> {

        static Rent of(PaymentState state) {
            return new Rent(UUID.randomUUID(), UUID.randomUUID(), PRICE, state, 0);
        }

        @Override
        public UUID subjectId() {
            return flat;
        }

        @Override
        public Rent with(PaymentState next, int attempted) {
            return new Rent(id, flat, amount, next, attempted);
        }
    }

    private static final class StubProvider implements PaymentProvider {

        private Authorisation authorisation = new Authorisation.Unknown("silent");
        private MovementResult movement = new MovementResult.Unknown("silent");

        @Override
        public Authorisation authorise(String reference, Money amount, String token) {
            return authorisation;
        }

        @Override
        public MovementResult capture(String reference, String authorisationId, Money amount) {
            return movement;
        }

        @Override
        public MovementResult release(String reference, String authorisationId) {
            return movement;
        }

        @Override
        public MovementResult refund(
                String reference, String refundId, String authorisationId, Money amount, Money refundedBefore) {
            return movement;
        }

        @Override
        public ProviderStatus find(String reference) {
            return new ProviderStatus.NotFound();
        }
    }

    /// Records the outcomes that are reported to it.
    private static final class RecordedOutcomes implements PaymentOutcomes<Rent> {

        private final List<String> outcomes = new ArrayList<>();

        @Override
        public void lock(UUID flat) {
            outcomes.add("locked");
        }

        @Override
        public void authorised(Rent payment, Instant at) {
            outcomes.add(payment.state().word());
        }

        @Override
        public void refused(Rent payment, Instant at) {
            outcomes.add(payment.state().word());
        }

        @Override
        public void captured(Rent payment, Instant at) {
            if (payment.amount().isGreaterThan(PRICE)) {
                throw new IllegalStateException("The books are closed");
            }
            outcomes.add(payment.state().word());
        }

        @Override
        public void captureRefused(Rent payment, Instant at) {
            outcomes.add(payment.state().word());
        }
    }

    @BeforeAll
    static void start() throws IOException {
        postgres = TemporaryPostgres.start();
        var database = postgres.dataSource();
        jdbc = JdbcClient.create(database);
        transaction = new TransactionTemplate(new JdbcTransactionManager(database));
        jdbc.sql("""
                create table payment (id uuid primary key, flat uuid not null, amount bigint not null,
                    currency text not null, state text not null, token text, authorisation_id text, moved bigint,
                    reason text, quiet_from timestamptz, attempts integer not null, step_due_at timestamptz,
                    leased_until timestamptz)
                """).update();
        var noSteps = new DefaultListableBeanFactory()
                .<LeasedSteps<Rent>>getBeanProvider(ResolvableType.forClassWithGenerics(LeasedSteps.class, Rent.class));
        payments = new JdbcPayments<>(
                jdbc,
                OfferedProvider.none(),
                new JdbcPayments.Table<>(
                        """
                        insert into payment (id, flat, amount, currency, state, token, authorisation_id, moved, reason,
                            quiet_from, attempts, step_due_at)
                        values (:id, :flat, :amount, :currency, :state, :token, :authorisationId, :moved, :reason,
                            :quietFrom, :attempts, :stepDueAt)
                        """,
                        "select * from payment where flat = any(:ids) order by id",
                        rent -> Map.of("flat", rent.flat()),
                        DueSteps.Columns.of("amount = " + BY_PROVIDER.amount()),
                        (row, state) -> new Rent(
                                row.uuid("id"),
                                row.uuid("flat"),
                                new Money(row.number("amount"), row.text("currency")),
                                state,
                                row.integer("attempts"))),
                noSteps);
    }

    @AfterAll
    static void stop() throws IOException {
        postgres.close();
    }

    @BeforeEach
    void empty() {
        jdbc.sql("delete from payment").update();
    }

    static List<PaymentState> states() {
        return List.of(
                PENDING,
                new PaymentState.Authorised("auth"),
                new PaymentState.Refused("stolen"),
                new PaymentState.Capturing("auth", new Money(1500, "CNY")),
                new PaymentState.Captured("auth", new Money(1500, "CNY")),
                new PaymentState.CaptureRefused("auth", new Money(1500, "CNY"), "gone"),
                new PaymentState.Doubtful(NOON),
                new PaymentState.Releasing("auth"),
                new PaymentState.Released("auth"),
                new PaymentState.NeverHeld());
    }

    @ParameterizedTest
    @MethodSource("states")
    void storesEachStateAndLeasesThoseThatNeedAStep(PaymentState state) {
        Rent rent = Rent.of(state);
        payments.add(rent, NOON);

        assertThat(payments.list(List.of(rent.flat())).get(rent.flat())).containsExactly(rent);
        assertThat(payments.lease(NOON, LEASE, 10)).hasSize(rent.findStep().isPresent() ? 1 : 0);
        payments.save(rent, NOON);
        assertThat(payments.lock(rent.id())).isEqualTo(rent);
    }

    @Test
    void leasesAStepToOneCallerUntilTheLeaseExpires() {
        payments.add(Rent.of(PENDING), NOON.plusSeconds(1));

        assertThat(payments.lease(NOON, LEASE, 10)).isEmpty();
        Instant due = NOON.plusSeconds(1);
        assertThat(payments.lease(due, LEASE, 10)).singleElement().returns(1, Rent::attempts);
        assertThat(payments.lease(due.plus(LEASE).minusMillis(1), LEASE, 10)).isEmpty();
        assertThat(payments.lease(due.plus(LEASE), LEASE, 10)).singleElement().returns(2, Rent::attempts);
    }

    /// A step for an unavailable provider would fail and still count as an attempt.
    @Test
    void skipsTheStepsOfAnUnavailableProvider() {
        Rent waiting = new Rent(UUID.randomUUID(), UUID.randomUUID(), BY_PROVIDER, PENDING, 0);
        Rent inCash = Rent.of(PENDING);
        payments.add(waiting, NOON);
        payments.add(inCash, NOON);

        assertThat(payments.lease(NOON, LEASE, 10)).extracting(Rent::id).containsExactly(inCash.id());
        assertThat(payments.lock(waiting.id()).attempts()).isZero();
    }

    @Test
    void retriesAnUnknownOutcomeWithExponentialBackoff() {
        Rent rent = Rent.of(PENDING);
        payments.add(rent, NOON);
        List<Duration> pauses = new ArrayList<>();

        for (Instant at = NOON; pauses.size() < 8; at = dueAt(rent)) {
            takePaymentStep().take(payments.lease(at, LEASE, 1).getFirst());
            pauses.add(Duration.between(NOON, dueAt(rent)));
        }

        assertThat(pauses.stream().map(Duration::toMillis))
                .containsExactly(1000L, 2000L, 4000L, 8000L, 16_000L, 30_000L, 30_000L, 30_000L);
        assertThat(recorded.outcomes).containsOnly("locked");
    }

    @Test
    void keepsAWakeUpThatCameDuringAnAttempt() {
        Rent rent = Rent.of(PENDING);
        payments.add(rent, NOON);
        Rent leased = payments.lease(NOON, LEASE, 1).getFirst();
        payments.save(leased, NOON);

        takePaymentStep().take(leased);

        assertThat(dueAt(rent)).isEqualTo(NOON);
    }

    private static Instant dueAt(Rent rent) {
        return jdbc.sql("select step_due_at from payment where id = :id")
                .param("id", rent.id())
                .query(OffsetDateTime.class)
                .single()
                .toInstant();
    }

    @Test
    void reportsEachOutcomeToTheService() {
        provider.authorisation = new Authorisation.Authorised("auth");
        assertThat(stateAfterStep(PENDING)).isEqualTo(new PaymentState.Authorised("auth"));
        provider.authorisation = new Authorisation.Refused("stolen");
        assertThat(stateAfterStep(PENDING)).isEqualTo(new PaymentState.Refused("stolen"));
        provider.movement = new MovementResult.Done();
        assertThat(stateAfterStep(new PaymentState.Capturing("auth", PRICE)))
                .isEqualTo(new PaymentState.Captured("auth", PRICE));
        provider.movement = new MovementResult.Refused("gone");
        assertThat(stateAfterStep(new PaymentState.Capturing("auth", PRICE)))
                .isEqualTo(new PaymentState.CaptureRefused("auth", PRICE, "gone"));
        assertThat(stateAfterStep(new PaymentState.Releasing("auth"))).isEqualTo(new PaymentState.Released("auth"));

        assertThat(recorded.outcomes)
                .containsExactly(
                        "locked",
                        "authorised",
                        "locked",
                        "refused",
                        "locked",
                        "captured",
                        "locked",
                        "capture_refused",
                        "locked");
    }

    private PaymentState stateAfterStep(PaymentState state) {
        Rent rent = Rent.of(state);
        payments.add(rent, NOON);
        takePaymentStep().take(payments.lease(NOON, LEASE, 1).getFirst());
        return payments.lock(rent.id()).state();
    }

    @Test
    void releasesAnAuthorisationThatArrivesAfterThePaymentEnded() {
        Rent rent = Rent.of(PENDING);
        payments.add(rent, NOON);
        Rent leased = payments.lease(NOON, LEASE, 1).getFirst();
        payments.settle(rent, Money.zero("CNY"), NOON);
        provider.authorisation = new Authorisation.Authorised("auth");

        takePaymentStep().take(leased);

        assertThat(payments.lease(NOON, LEASE, 1))
                .singleElement()
                .returns(new PaymentState.Releasing("auth"), Rent::state);
        assertThat(recorded.outcomes).containsExactly("locked");
    }

    @Test
    void rollsBackAnOutcomeThatTheServiceCannotRecord() {
        provider.movement = new MovementResult.Done();
        Money tooMuch = new Money(3001, "CNY");
        Rent rent =
                new Rent(UUID.randomUUID(), UUID.randomUUID(), tooMuch, new PaymentState.Capturing("auth", tooMuch), 0);
        payments.add(rent, NOON);
        Rent leased = payments.lease(NOON, LEASE, 1).getFirst();

        assertThatThrownBy(() -> takePaymentStep().take(leased)).hasMessage("The books are closed");

        assertThat(payments.lock(rent.id()).state()).isEqualTo(rent.state());
        assertThat(payments.lease(NOON, LEASE, 1)).isEmpty();
        assertThat(payments.lease(NOON.plus(LEASE), LEASE, 1)).hasSize(1);
    }

    @Test
    void settlesOnceAndNeverForMoreThanWasAuthorised() {
        Rent rent = Rent.of(new PaymentState.Authorised("auth"));
        payments.add(rent, NOON);
        assertThatIllegalStateException().isThrownBy(() -> payments.settle(rent, new Money(3001, "CNY"), NOON));

        payments.settle(rent, PRICE, NOON);
        payments.settle(payments.lockAll(rent.flat()).getFirst(), Money.zero("CNY"), NOON);

        assertThat(payments.lock(rent.id()).state()).isEqualTo(new PaymentState.Capturing("auth", PRICE));
    }
}

package io.yike.booking.locking;

import io.github.resilience4j.bulkhead.Bulkhead;
import io.github.resilience4j.bulkhead.BulkheadConfig;
import io.github.resilience4j.bulkhead.BulkheadFullException;
import io.github.resilience4j.bulkhead.BulkheadRegistry;
import io.github.resilience4j.circuitbreaker.CallNotPermittedException;
import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import io.github.resilience4j.circuitbreaker.CircuitBreakerConfig;
import io.github.resilience4j.circuitbreaker.CircuitBreakerRegistry;
import io.yike.booking.locking.LockCode.Answer;
import io.yike.kit.time.Span;
import java.time.Clock;
import java.time.Duration;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestClientException;

/// Whoever can reach a lock or a box. Every step takes effect at most once per reference, however often it is asked
/// for, so a caller that did not hear the answer asks again. The calls block, so they are made outside of transactions.
///
/// Calls the configured [LockApi] under a bulkhead and a circuit breaker. Steps are retried by rows, not here.
@Component
public class LockProvider {

    private static final Logger log = LoggerFactory.getLogger(LockProvider.class);
    private static final String NAME = "lock-provider";
    private static final int CALLS = 20;
    private static final int AT_ONCE = 16;
    private static final float FAILURE_RATE_PERCENT = 50;
    private static final Duration OPEN_FOR = Duration.ofSeconds(10);

    private final LockApi api;
    private final CircuitBreaker circuitBreaker;
    private final Bulkhead bulkhead;
    private final boolean isThere;

    LockProvider(
            LockSettings settings,
            RestClient.Builder builder,
            CircuitBreakerRegistry circuitBreakers,
            BulkheadRegistry bulkheads,
            Clock clock) {
        this.api = settings.kind() == LockSettings.Kind.TTLOCK
                ? new TtLockApi(settings.ttlock(), settings.lease(), clock)
                : new HttpLockApi(settings, builder);
        this.circuitBreaker = circuitBreakers.circuitBreaker(
                NAME,
                CircuitBreakerConfig.custom()
                        .slidingWindowSize(CALLS)
                        .minimumNumberOfCalls(CALLS)
                        .failureRateThreshold(FAILURE_RATE_PERCENT)
                        .waitDurationInOpenState(OPEN_FOR)
                        .ignoreException(BulkheadFullException.class::isInstance)
                        .build());
        this.bulkhead = bulkheads.bulkhead(
                NAME,
                BulkheadConfig.custom()
                        .maxConcurrentCalls(AT_ONCE)
                        .maxWaitDuration(Duration.ZERO)
                        .build());
        this.isThere = settings.isThere();
    }

    /// The lock opens to this code while it is valid.
    Answer set(String lockId, String reference, String code, Span valid) {
        return call("set", () -> api.set(lockId, reference, code, valid));
    }

    /// The lock does not open to it any more.
    Answer revoke(String lockId, String reference) {
        return call("revoke", () -> api.revoke(lockId, reference));
    }

    /// The lock opens now, without a code.
    ///
    /// @param reference of this opening
    public Answer open(String lockId, String reference) {
        return call("open", () -> api.open(lockId, reference));
    }

    /// False if a resident can type a code at the door without Yike being informed.
    public boolean reportsOpenings() {
        return api.reportsOpenings();
    }

    private Answer call(String step, Supplier<Answer> attempt) {
        if (!isThere) {
            return new Answer.Unknown("no lock provider is configured");
        }
        try {
            return CircuitBreaker.decorateSupplier(circuitBreaker, Bulkhead.decorateSupplier(bulkhead, attempt))
                    .get();
        } catch (RestClientException | LockApi.Failure | CallNotPermittedException | BulkheadFullException unclear) {
            log.warn("Lock step {} has an unknown outcome: {}", step, unclear.getMessage());
            return new Answer.Unknown(unclear.getClass().getSimpleName());
        }
    }
}

package io.yike.kit.idempotency;

import io.yike.kit.deadline.Deadlines;
import io.yike.kit.deadline.Recurring;
import io.yike.kit.jdbc.DeferredWrites;
import io.yike.kit.security.CurrentCaller;
import java.time.Clock;
import java.time.Duration;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionTemplate;
import tools.jackson.databind.json.JsonMapper;

/// Configures request idempotency and the cleanup of expired responses.
@AutoConfiguration(
        afterName = {
            "io.yike.kit.KitAutoConfiguration",
            "io.yike.kit.security.CallerAutoConfiguration",
            "org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration",
            "org.springframework.boot.jdbc.autoconfigure.JdbcClientAutoConfiguration",
            "org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration"
        })
class IdempotencyAutoConfiguration {

    @Bean
    Idempotency idempotency(
            JdbcClient jdbc,
            DeferredWrites writes,
            TransactionTemplate transactions,
            CurrentCaller caller,
            JsonMapper json,
            Clock clock) {
        return new Idempotency(jdbc, writes, transactions, caller, json, clock);
    }

    @Bean
    Recurring forgetOldAnswers(Idempotency idempotency) {
        return Deadlines.every(Duration.ofHours(1), "forget-old-answers", _ -> idempotency.deleteExpired());
    }
}

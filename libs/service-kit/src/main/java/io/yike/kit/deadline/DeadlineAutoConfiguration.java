package io.yike.kit.deadline;

import static java.util.stream.Collectors.toUnmodifiableMap;

import io.micrometer.core.instrument.MeterRegistry;
import io.yike.kit.attention.AttentionQuery;
import io.yike.kit.id.Ids;
import io.yike.kit.jdbc.DeferredWrites;
import io.yike.kit.loop.Activity;
import io.yike.kit.trace.TraceContexts;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.function.Function;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.function.SingletonSupplier;

/// Configures deadlines and recurring jobs, which use the service's clock.
@AutoConfiguration(
        afterName = {
            "io.yike.kit.KitAutoConfiguration",
            "io.yike.kit.trace.TraceAutoConfiguration",
            "org.springframework.boot.jdbc.autoconfigure.JdbcClientAutoConfiguration",
            "org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration"
        })
class DeadlineAutoConfiguration {

    /// Handlers are resolved lazily, because they depend on this bean to set deadlines.
    @Bean
    Deadlines deadlines(
            DeferredWrites writes,
            ObjectProvider<DeadlineHandler> handlers,
            Ids ids,
            TraceContexts traces,
            DeadlineSweep sweep) {
        SingletonSupplier<Map<String, DeadlineHandler>> byKind = byKind(handlers);
        return new Deadlines(writes, () -> byKind.obtain().keySet(), ids, traces, sweep::onDeadlineSet);
    }

    @Bean
    DeadlineSweep deadlineSweep(
            JdbcClient jdbc,
            TransactionTemplate transactions,
            ObjectProvider<DeadlineHandler> handlers,
            ObjectProvider<Recurring> recurring,
            Clock clock,
            MeterRegistry meters,
            TraceContexts traces,
            Activity activity,
            @Value("${yike.deadlines.poll:5s}") Duration poll) {
        SingletonSupplier<Map<String, DeadlineHandler>> byKind = byKind(handlers);
        return new DeadlineSweep(
                new DeadlineRunner(jdbc, transactions, byKind::obtain, clock, meters, traces),
                () -> recurring.stream().toList(),
                clock,
                poll,
                activity);
    }

    @Bean
    AttentionQuery interruptedJobs() {
        return new AttentionQuery(
                "job_interrupted", "SELECT since FROM (" + UnfinishedRuns.INTERRUPTED + ") AS job WHERE is_waiting");
    }

    private static SingletonSupplier<Map<String, DeadlineHandler>> byKind(ObjectProvider<DeadlineHandler> handlers) {
        return SingletonSupplier.of(
                () -> handlers.stream().collect(toUnmodifiableMap(DeadlineHandler::kind, Function.identity())));
    }
}

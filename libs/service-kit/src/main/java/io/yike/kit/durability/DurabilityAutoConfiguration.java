package io.yike.kit.durability;

import io.micrometer.core.instrument.MeterRegistry;
import io.yike.kit.loop.Activity;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionTemplate;

/// Runs a [DatabaseWatch] in every service.
@AutoConfiguration(
        afterName = {
            "org.springframework.boot.jdbc.autoconfigure.JdbcClientAutoConfiguration",
            "org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration"
        })
class DurabilityAutoConfiguration {

    @Bean
    DatabaseWatch databaseWatch(
            JdbcClient jdbc, TransactionTemplate transactions, MeterRegistry meters, Activity activity) {
        return new DatabaseWatch(jdbc, transactions, meters, activity);
    }
}

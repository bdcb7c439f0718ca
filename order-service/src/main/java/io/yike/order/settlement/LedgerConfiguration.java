package io.yike.order.settlement;

import io.yike.kit.deadline.Deadlines;
import io.yike.kit.deadline.Recurring;
import io.yike.order.OrderSettings;
import io.yike.payments.ledger.Accounts;
import io.yike.payments.ledger.Fees;
import io.yike.payments.ledger.Ledger;
import io.yike.payments.ledger.Sale;
import io.yike.payments.ledger.Statements;
import io.yike.payments.ledger.Transfers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.PlatformTransactionManager;

@Configuration(proxyBeanMethods = false)
class LedgerConfiguration {

    @Bean
    Ledger ledger(JdbcClient jdbc) {
        return new Ledger(jdbc, new Fees(List.of(FeeKinds.DELIVERY, FeeKinds.CANCELLATION, Sale.COMMISSION), Map.of()));
    }

    @Bean
    Accounts accounts(JdbcClient jdbc, OrderSettings settings) {
        return new Accounts(jdbc, settings.currency());
    }

    @Bean
    Statements statements(JdbcClient jdbc, PlatformTransactionManager transactions, OrderSettings settings) {
        return new Statements(jdbc, transactions, settings.currency(), UnaryOperator.identity());
    }

    @Bean
    Transfers transfers(JdbcClient jdbc, Ledger ledger) {
        return new Transfers(jdbc, ledger);
    }

    /// Updates the ledger's sums every minute. Readers update them too, so this only keeps the first read after a
    /// quiet period fast.
    @Bean
    Recurring sumUpLedger(Accounts accounts) {
        return Deadlines.every(Duration.ofMinutes(1), "sum-up-ledger", _ -> accounts.sumUp());
    }
}

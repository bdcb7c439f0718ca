package io.yike.order;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.yike.order.ordering.Orders;
import io.yike.order.ordering.domain.Order;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;

/// Counts the SQL statements of placing and changing an order, because every order pays for each additional one.
class OrderCostIT extends Journey {

    private static final String STATEMENT = "Executing prepared SQL statement";

    @Test
    void placesAnOrderInFiveStatements() {
        List<ILoggingEvent> statements = statementsOf(() -> place(delivery()));

        String placing = statements.stream()
                .filter(statement -> statement.getFormattedMessage().contains("insert into orders"))
                .findFirst()
                .orElseThrow()
                .getThreadName();
        assertThat(statements.stream()
                        .filter(statement -> statement.getThreadName().equals(placing)))
                .hasSize(5);
    }

    @Test
    void readsAndWritesAnOrderOnceHoweverOftenATransactionChangesIt(
            @Autowired Orders orders, @Autowired TransactionTemplate transaction) {
        UUID orderId = place(delivery());
        AtomicLong lastSequence = new AtomicLong();

        List<ILoggingEvent> statements = statementsOf(() -> transaction.executeWithoutResult(_ -> {
            lastSequence.set(orders.findLocked(orderId).orElseThrow().sequence() + 300);
            for (int change = 0; change < 3; change++) {
                Order order = orders.findLocked(orderId).orElseThrow();
                orders.save(order.withSequence(order.sequence() + 100), List.of());
            }
        }));

        assertThat(statements)
                .filteredOn(statement ->
                        statement.getThreadName().equals(Thread.currentThread().getName()))
                .hasSize(2);
        // The payment's authorisation may have published one more event since.
        assertThat(orders.find(orderId).orElseThrow().sequence()).isBetween(lastSequence.get(), lastSequence.get() + 1);
    }

    private static List<ILoggingEvent> statementsOf(Runnable work) {
        Logger log = (Logger) LoggerFactory.getLogger(JdbcTemplate.class);
        Level before = log.getLevel();
        ListAppender<ILoggingEvent> statements = new ListAppender<>() {
            @Override
            protected void append(ILoggingEvent event) {
                // A logging event reads its thread name lazily, so this fixes the name on the logging thread.
                event.prepareForDeferredProcessing();
                super.append(event);
            }
        };
        statements.start();
        log.addAppender(statements);
        log.setAdditive(false);
        log.setLevel(Level.DEBUG);
        try {
            work.run();
        } finally {
            log.setLevel(before);
            log.setAdditive(true);
            log.detachAppender(statements);
            statements.stop();
        }
        return statements.list.stream()
                .filter(event -> event.getFormattedMessage().startsWith(STATEMENT))
                .toList();
    }
}

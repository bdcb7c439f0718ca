package io.yike.order.quoting.adapter;

import io.yike.kit.deadline.Deadlines;
import io.yike.kit.deadline.Recurring;
import io.yike.order.OrderSettings;
import io.yike.order.quoting.Quotes;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
class Housekeeping {

    private static final Logger log = LoggerFactory.getLogger(Housekeeping.class);

    /// A quote says where somebody wanted something; one that became an order goes with the order's contacts.
    @Bean
    Recurring forgetUnusedQuotes(Quotes quotes, OrderSettings settings) {
        return Deadlines.every(
                Duration.ofHours(1),
                "forget-unused-quotes",
                now -> log.debug("Deleted {} unused quotes", quotes.forgetUnused(now.minus(settings.keepsContacts()))));
    }
}

package io.yike.webhook;

import io.yike.kit.deadline.Deadlines;
import io.yike.kit.deadline.Recurring;
import io.yike.webhook.publishing.ForgetEvents;
import io.yike.webhook.subscribing.Endpoints;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/// What is forgotten by and by.
@Configuration(proxyBeanMethods = false)
class Housekeeping {

    private static final Logger log = LoggerFactory.getLogger(Housekeeping.class);

    @Bean
    Recurring forgetPublishedEvents(ForgetEvents forgetEvents) {
        return Deadlines.every(
                Duration.ofMinutes(5),
                "forget-published-events",
                _ -> log.debug("Deleted {} expired events", forgetEvents.forget()));
    }

    /// A deleted endpoint stays as long as the log keeps its last deliveries.
    @Bean
    Recurring forgetDeletedEndpoints(Endpoints endpoints, WebhookSettings settings) {
        return Deadlines.every(
                Duration.ofHours(1),
                "forget-deleted-endpoints",
                now -> log.debug(
                        "Purged {} deleted endpoints", endpoints.forgetDeleted(now.minus(settings.keepFor()))));
    }
}

package io.yike.webhook.printing;

import io.yike.kit.deadline.Deadlines;
import io.yike.kit.deadline.Recurring;
import io.yike.messages.YilianyunClient;
import io.yike.messages.YilianyunSettings;
import io.yike.webhook.notifications.NotificationSettings;
import java.time.Clock;
import java.time.Duration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;

@Configuration(proxyBeanMethods = false)
class PrintingConfiguration {

    private static final Duration KEEP_JOBS_FOR = Duration.ofDays(2);

    @Bean
    YilianyunSettings yilianyunSettings(NotificationSettings settings) {
        return settings.yilianyun();
    }

    /// Only a city with an account creates the client.
    @Bean
    @Lazy
    YilianyunClient yilianyunClient(YilianyunSettings account, PrinterTokens tokens, Clock clock) {
        return new YilianyunClient(account, tokens, clock);
    }

    @Bean
    Recurring deleteOldPrintJobs(PrintJobs jobs) {
        return Deadlines.every(
                Duration.ofHours(6),
                "delete-old-print-jobs",
                now -> jobs.deleteCreatedBefore(now.minus(KEEP_JOBS_FOR)));
    }
}

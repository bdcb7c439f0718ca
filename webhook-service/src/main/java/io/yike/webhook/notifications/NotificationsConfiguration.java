package io.yike.webhook.notifications;

import io.yike.kit.deadline.Deadlines;
import io.yike.kit.deadline.Recurring;
import io.yike.kit.http.ServiceClients;
import io.yike.messages.MessageSettings;
import io.yike.webhook.WebhookSettings;
import java.time.Duration;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(MessageSettings.class)
class NotificationsConfiguration {

    @Bean
    ReachClient reachClient(ServiceClients clients) {
        return clients.create(ReachClient.class, "identity-service");
    }

    @Bean
    Recurring sendOperatorDigests(SendDigests digests) {
        return Deadlines.every(Duration.ofMinutes(5), "send-operator-digests", digests::sendDue);
    }

    @Bean
    Recurring deleteEndedAnnouncements(Announcements announcements, WebhookSettings settings) {
        return Deadlines.every(
                Duration.ofDays(1),
                "delete-ended-announcements",
                now -> announcements.deleteEndedBefore(now.minus(settings.keepFor())));
    }

    @Bean
    Recurring deleteOldFailedAlerts(FailedAlerts failedAlerts, WebhookSettings settings) {
        return Deadlines.every(
                Duration.ofDays(1),
                "delete-old-failed-alerts",
                now -> failedAlerts.deleteBefore(now.minus(settings.keepFor())));
    }

    /// Deletes push subscriptions after their retention period. It also runs after an operator has turned push
    /// off.
    @Bean
    Recurring deleteUnusedPushSubscriptions(PushSubscriptions subscriptions, NotificationSettings settings) {
        return Deadlines.every(
                Duration.ofDays(1),
                "delete-unused-push-subscriptions",
                now -> subscriptions.deleteUnusedSince(now.minus(settings.keepSubscriptionsFor())));
    }
}

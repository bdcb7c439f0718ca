package io.yike.webhook.notifications;

import io.yike.messages.SmtpSettings;
import io.yike.messages.YilianyunSettings;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.validation.annotation.Validated;

/// The settings of notifications, `yike.notifications.*`. The defaults are in application.yaml.
///
/// @param smtp The mail server for notifications.
/// @param yilianyun The account for the stores' cloud printers.
/// @param atOnce Maximum number of notifications that one instance sends concurrently.
/// @param devicesPerUser Maximum number of push subscriptions per user. A new one replaces the oldest.
/// @param keepSubscriptionsFor Retention period of a push subscription after its page was last opened.
/// @param smsPerPersonAndDay Maximum number of notifications by SMS per resident and day.
/// @param smsPerClientAndDay Maximum number of notifications by SMS per day about the orders of one platform.
/// @param smsPerStoreAndDay Maximum number of SMS per store and day about orders that it has not answered.
/// @param digestEvery Minimum time between two digests to one operator.
/// @param announcementsPerMinute Maximum number of people per minute to whom one announcement is sent.
/// @param wechatAnnouncementsPerDay Maximum number of announcement messages by WeChat in 24 hours.
/// @param emailAnnouncementsPerDay Maximum number of announcement emails in 24 hours. Emergencies are counted apart.
@Validated
@ConfigurationProperties("yike.notifications")
public record NotificationSettings(
        @Valid @NotNull @DefaultValue SmtpSettings smtp,
        @NotNull @DefaultValue YilianyunSettings yilianyun,
        @Min(1) int atOnce,
        @Min(1) int devicesPerUser,
        @NotNull Duration keepSubscriptionsFor,
        @Min(0) int smsPerPersonAndDay,
        @Min(0) int smsPerClientAndDay,
        @Min(0) int smsPerStoreAndDay,
        @NotNull Duration digestEvery,
        @Min(1) int announcementsPerMinute,
        @Min(1) int wechatAnnouncementsPerDay,
        @Min(1) int emailAnnouncementsPerDay) {}

package io.yike.webhook.notifications;

import io.yike.kit.id.Ids;
import io.yike.messages.Letterhead;
import io.yike.messages.SendResult;
import io.yike.webhook.notifications.AlertRecipients.AlertRecipient;
import io.yike.webhook.notifications.PushSubscriptions.Device;
import io.yike.webhook.notifications.domain.Channel;
import io.yike.webhook.notifications.domain.ChannelState;
import io.yike.webhook.notifications.domain.Message;
import io.yike.webhook.notifications.domain.Moment;
import io.yike.webhook.notifications.domain.Notification;
import io.yike.webhook.publishing.domain.Party;
import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Sends a test to every recipient of a party's alerts, and waits for the providers' responses. Unlike a real alert,
/// it does not stop at a person's first channel that works.
///
/// It uses the provider's template of the real alert, so it finds a rejected template and needs no further approval.
@Component
class SendTestAlert {

    private static final int TESTS_PER_DAY = 20;
    private static final int SMS_PER_DAY = 3;

    /// The test of one address or browser.
    ///
    /// @param result null if today's test SMS are used up
    record TestedRecipient(
            AlertRecipient recipient, @Nullable SendResult result) {}

    private final ReachClient reach;
    private final FollowUploadedTexts uploadedTexts;
    private final AlertRecipients recipients;
    private final Senders senders;
    private final PushSubscriptions subscriptions;
    private final FailedAlerts failedAlerts;
    private final SmsLimits limits;
    private final Ids ids;
    private final Clock clock;

    SendTestAlert(
            ReachClient reach,
            FollowUploadedTexts uploadedTexts,
            AlertRecipients recipients,
            Senders senders,
            PushSubscriptions subscriptions,
            FailedAlerts failedAlerts,
            SmsLimits limits,
            Ids ids,
            Clock clock) {
        this.reach = reach;
        this.uploadedTexts = uploadedTexts;
        this.recipients = recipients;
        this.senders = senders;
        this.subscriptions = subscriptions;
        this.failedAlerts = failedAlerts;
        this.limits = limits;
        this.ids = ids;
        this.clock = clock;
    }

    /// Returns empty if the party has used up today's tests.
    Optional<List<TestedRecipient>> send(Party party) {
        Moment alert = Moment.findAlertOf(party.kind()).orElseThrow();
        ReachClient.Reach members = reach.find(party.toString());
        uploadedTexts.follow(members);
        Letterhead letterhead = Objects.requireNonNullElse(members.letterhead(), Letterhead.NONE);
        List<AlertRecipient> all = recipients.of(party, alert, members.people());
        if (!limits.countTest("alert", party, TESTS_PER_DAY)) {
            return Optional.empty();
        }
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<CompletableFuture<TestedRecipient>> calls = all.stream()
                    .filter(recipient -> recipient.state() != ChannelState.TURNED_OFF)
                    .map(recipient -> CompletableFuture.supplyAsync(() -> test(recipient, alert, letterhead), threads))
                    .toList();
            return Optional.of(calls.stream().map(CompletableFuture::join).toList());
        }
    }

    private TestedRecipient test(AlertRecipient recipient, Moment alert, Letterhead letterhead) {
        Party party = recipient.party();
        boolean isSms = recipient.channel() == Channel.SMS;
        if (isSms && !limits.countTest("sms", party, SMS_PER_DAY)) {
            return new TestedRecipient(recipient, null);
        }
        UUID id = ids.next();
        var message = new Message(
                id,
                id,
                party,
                Notification.test(isSms ? Moment.STORE_OFFER_REMINDED : alert, party, clock.instant()),
                0);
        Device device = recipient.device();
        SendResult result = device == null
                ? senders.prepare(recipient.channel(), message, recipient.person(), letterhead)
                        .orElseThrow()
                        .get()
                : senders.push(message, device);
        if (device != null && result instanceof SendResult.Never never && never.isRecipientGone()) {
            subscriptions.deleteEnded(device.id());
        }
        failedAlerts.record(party, recipient.channel(), recipient.id(), result);
        return new TestedRecipient(recipient, result);
    }
}

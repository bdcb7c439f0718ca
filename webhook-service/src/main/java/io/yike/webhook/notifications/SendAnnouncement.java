package io.yike.webhook.notifications;

import io.yike.facts.CityFacts;
import io.yike.kit.text.Characters;
import io.yike.kit.wire.WireValues;
import io.yike.messages.Letterhead;
import io.yike.messages.Mail;
import io.yike.messages.SendResult;
import io.yike.messages.Template;
import io.yike.messages.WeChatMessage;
import io.yike.webhook.notifications.PushSubscriptions.Device;
import io.yike.webhook.notifications.ReachClient.Person;
import io.yike.webhook.notifications.domain.Announcement;
import io.yike.webhook.notifications.domain.Announcement.Wording;
import io.yike.webhook.notifications.domain.App;
import io.yike.webhook.notifications.domain.Channel;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/// Sends an announcement to one person, on the first of its channels that works. An attempt with an unknown outcome
/// is neither repeated nor replaced, because the person's app shows the announcement anyway.
@Component
class SendAnnouncement {

    private static final Logger log = LoggerFactory.getLogger(SendAnnouncement.class);

    /// A push message has less than 4 KB, and a notification shows only a few lines.
    private static final int MAX_PUSHED_CHARACTERS = 300;

    private static final Duration LONGEST_PUSH_LIFE = Duration.ofDays(7);

    private final AnnouncementRecipients recipients;
    private final Preferences preferences;
    private final PushSubscriptions subscriptions;
    private final Senders senders;
    private final MessageTexts texts;
    private final NotificationMetrics metrics;
    private final Clock clock;
    private final List<Channel> channels = new ArrayList<>();

    SendAnnouncement(
            AnnouncementRecipients recipients,
            Preferences preferences,
            PushSubscriptions subscriptions,
            Senders senders,
            MessageTexts texts,
            NotificationMetrics metrics,
            CityFacts city,
            Clock clock) {
        this.recipients = recipients;
        this.preferences = preferences;
        this.subscriptions = subscriptions;
        this.senders = senders;
        this.texts = texts;
        this.metrics = metrics;
        this.clock = clock;
        if (senders.pushKey().isPresent()) {
            channels.add(Channel.PUSH);
        }
        if (city.languages().stream()
                .anyMatch(language -> senders.findAnnouncementTemplate(language).isPresent())) {
            channels.add(Channel.WECHAT);
        }
        if (senders.hasEmail()) {
            channels.add(Channel.EMAIL);
        }
    }

    /// What the people of one page share.
    ///
    /// @param weChatQuota how many more messages WeChat may get today
    /// @param emailQuota how many more emails may be sent today
    record Batch(Announcement announcement, Letterhead letterhead, AtomicLong weChatQuota, AtomicLong emailQuota) {}

    /// Returns the channels on which the city can send announcements.
    List<Channel> channels() {
        return List.copyOf(channels);
    }

    /// Returns the outcome; empty if the person has no usable channel, has opted out, or already had an attempt.
    Optional<AttemptOutcome> send(Batch batch, Person person) {
        String userId = Objects.requireNonNull(person.userId());
        Map<Channel, Function<UUID, SendResult>> calls = callsFor(batch, person, userId);
        if (calls.isEmpty() || preferences.hasAnnouncementsOff(userId)) {
            return Optional.empty();
        }
        return recipients
                .beginAttempt(batch.announcement(), new Subscriber(userId, person.resident()), clock.instant())
                .map(token -> attempt(batch.announcement(), userId, calls, token));
    }

    /// Returns the calls that can reach the person, in the order of the channels. Each takes the unsubscribe token.
    private Map<Channel, Function<UUID, SendResult>> callsFor(Batch batch, Person person, String userId) {
        Set<Channel> usable = new HashSet<>(batch.announcement().content().channels());
        usable.retainAll(channels);
        usable.removeAll(preferences.disabledBy(userId));
        Map<Channel, Function<UUID, SendResult>> calls = new EnumMap<>(Channel.class);
        Map<Device, String> devices = usable.contains(Channel.PUSH) ? devicesOf(person, userId) : Map.of();
        if (!devices.isEmpty()) {
            calls.put(Channel.PUSH, _ -> push(batch.announcement(), devices));
        }
        String openid = person.openid();
        if (usable.contains(Channel.WECHAT) && openid != null) {
            senders.findAnnouncementTemplate(person.language())
                    .ifPresent(
                            template -> calls.put(Channel.WECHAT, _ -> sendByWeChat(batch, person, openid, template)));
        }
        String address = person.email();
        if (usable.contains(Channel.EMAIL) && address != null) {
            calls.put(Channel.EMAIL, token -> sendByEmail(batch, person, address, token));
        }
        return calls;
    }

    private AttemptOutcome attempt(
            Announcement announcement, String userId, Map<Channel, Function<UUID, SendResult>> calls, UUID token) {
        AttemptOutcome overall = AttemptOutcome.NEVER;
        for (var call : calls.entrySet()) {
            SendResult result = call.getValue().apply(token);
            AttemptOutcome outcome = AttemptOutcome.of(result);
            metrics.attempts(call.getKey(), outcome).increment();
            if (result instanceof SendResult.Failure failure) {
                log.info(
                        "Sending announcement {} by {} failed: {}",
                        announcement.id(),
                        WireValues.wireValue(call.getKey()),
                        failure.errorForLog());
            }
            if (outcome == AttemptOutcome.SENT || outcome == AttemptOutcome.UNKNOWN) {
                recipients.finishAttempt(announcement.id(), userId, outcome, call.getKey());
                return outcome;
            }
            if (outcome == AttemptOutcome.LATER) {
                overall = outcome;
            }
        }
        recipients.finishAttempt(announcement.id(), userId, overall, null);
        return overall;
    }

    /// Returns the person's browsers in the apps of the audience, each with the name of its app.
    private Map<Device, String> devicesOf(Person person, String userId) {
        Instant loggedOutAt = person.loggedOutAt();
        if (loggedOutAt != null) {
            subscriptions.deleteLoggedOut(userId, loggedOutAt);
        }
        Map<Device, String> devices = new LinkedHashMap<>();
        for (App app : App.values()) {
            String name = WireValues.wireValue(app);
            if (rolesOf(person).contains(name)) {
                subscriptions.of(userId, app).forEach(device -> devices.put(device, name));
            }
        }
        return devices;
    }

    /// Pushes to every browser, and returns the result that says most: one browser that has it is enough.
    private SendResult push(Announcement announcement, Map<Device, String> devices) {
        Duration life = Collections.min(
                List.of(Duration.between(clock.instant(), announcement.content().endsAt()), LONGEST_PUSH_LIFE));
        List<SendResult> results = new ArrayList<>();
        devices.forEach((device, app) -> {
            Wording wording = announcement.content().in(device.language());
            SendResult result = senders.pushQuietly(
                    device,
                    Map.of(
                            "title", wording.title(),
                            "body", Characters.first(MAX_PUSHED_CHARACTERS, wording.text()),
                            "language", wording.language(),
                            "path", path(announcement, app),
                            "tag", announcement.id().toString()),
                    life);
            if (result instanceof SendResult.Never never && never.isRecipientGone()) {
                subscriptions.deleteEnded(device.id());
            }
            results.add(result);
        });
        List<AttemptOutcome> order =
                List.of(AttemptOutcome.SENT, AttemptOutcome.UNKNOWN, AttemptOutcome.LATER, AttemptOutcome.NEVER);
        return Collections.min(results, Comparator.comparingInt(result -> order.indexOf(AttemptOutcome.of(result))));
    }

    private SendResult sendByWeChat(Batch batch, Person person, String openid, Template template) {
        if (batch.weChatQuota().getAndDecrement() <= 0) {
            return new SendResult.Later("The daily limit of announcements by WeChat is reached");
        }
        Announcement announcement = batch.announcement();
        return senders.send(new WeChatMessage(
                UUID.nameUUIDFromBytes((announcement.id() + openid).getBytes(StandardCharsets.UTF_8)),
                openid,
                template,
                texts.templateValues(
                        announcement.content().in(person.language()).title(),
                        announcement.content().startsAt()),
                URI.create(senders.url(path(announcement, rolesOf(person).getFirst())))));
    }

    private SendResult sendByEmail(Batch batch, Person person, String address, UUID token) {
        if (batch.emailQuota().getAndDecrement() <= 0) {
            return new SendResult.Later("The daily limit of announcements by email is reached");
        }
        return senders.send(mail(batch, person, address, token));
    }

    private Mail mail(Batch batch, Person person, String address, UUID token) {
        Wording wording = batch.announcement().content().in(person.language());
        String body = String.join(
                "\n",
                wording.text(),
                "",
                texts.line(person.language(), "announcement.unsubscribe", Map.of()),
                senders.url("/unsubscribe/?token=" + token),
                "");
        return new Mail(
                address,
                wording.title(),
                body,
                batch.letterhead(),
                senders.url("/v1/announcement-opt-outs?token=" + token));
    }

    /// Each audience's role is also the name of its app.
    private static List<String> rolesOf(Person person) {
        return Objects.requireNonNull(person.roles());
    }

    private static String path(Announcement announcement, String app) {
        return "/" + app + "/?announcement=" + announcement.id();
    }
}

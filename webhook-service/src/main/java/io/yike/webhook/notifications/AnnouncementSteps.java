package io.yike.webhook.notifications;

import io.yike.kit.loop.Activity;
import io.yike.kit.loop.Backoff;
import io.yike.kit.problem.ServiceUnavailable;
import io.yike.kit.step.LeasedSteps;
import io.yike.messages.Letterhead;
import io.yike.webhook.notifications.Announcements.Lease;
import io.yike.webhook.notifications.ReachClient.Person;
import io.yike.webhook.notifications.domain.Announcement;
import io.yike.webhook.notifications.domain.Channel;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.stereotype.Component;
import org.springframework.web.client.HttpClientErrorException;

/// Sends each due announcement to its audience, a page at a time and at a limited rate. It has its own loop, so that
/// no order's notification waits behind 100,000 announcements.
///
/// It stores the last user id instead of a notification for each person, so the work of a step does not depend on the
/// size of the audience.
@Component
public class AnnouncementSteps implements SmartLifecycle {

    private static final Logger log = LoggerFactory.getLogger(AnnouncementSteps.class);

    private static final int PAGE_SIZE = 100;

    /// Mail servers limit the connections of one client. It is also the most messages that a crash can lose.
    private static final int PEOPLE_AT_ONCE = 4;

    /// A page that takes longer does no harm, because each person has only one attempt.
    private static final Duration LEASE = Duration.ofMinutes(5);

    private static final Duration FIRST_PAUSE = Duration.ofMinutes(1);
    private static final Duration LONGEST_PAUSE = Duration.ofHours(6);

    /// So many failures without a success point to the provider, not to the recipients.
    private static final int MANY_FAILURES = 10;

    private final Announcements announcements;
    private final FollowUploadedTexts uploadedTexts;
    private final AnnouncementRecipients recipients;
    private final ReachClient reach;
    private final SendAnnouncement sendAnnouncement;
    private final NotificationSettings settings;
    private final Clock clock;
    private final LeasedSteps<Lease> steps;

    AnnouncementSteps(
            Announcements announcements,
            AnnouncementRecipients recipients,
            ReachClient reach,
            SendAnnouncement sendAnnouncement,
            NotificationSettings settings,
            Clock clock,
            Activity activity,
            FollowUploadedTexts uploadedTexts) {
        this.announcements = announcements;
        this.recipients = recipients;
        this.reach = reach;
        this.sendAnnouncement = sendAnnouncement;
        this.settings = settings;
        this.clock = clock;
        this.steps = new LeasedSteps<>(
                "announcements",
                new LeasedSteps.Pace(1, Duration.ofSeconds(1), Duration.ofSeconds(15)),
                _ -> announcements.lease(clock.instant(), clock.instant().plus(LEASE)),
                this::sendPage,
                lease -> lease.announcement().id());
        steps.skipIdleRounds(activity.untilChangeOr("select min(due_at) from announcement"));
        this.uploadedTexts = uploadedTexts;
    }

    private void sendPage(Lease lease) {
        Instant start = clock.instant();
        Announcement announcement = lease.announcement();
        if (!start.isBefore(announcement.content().endsAt())) {
            announcements.endPass(lease, null);
            return;
        }
        int pageSize = Math.min(PAGE_SIZE, settings.announcementsPerMinute());
        ReachClient.Reach page;
        try {
            page = reach.listByRole(String.join(",", announcement.content().audiences()), lease.afterUser(), pageSize);
            uploadedTexts.follow(page);
        } catch (ServiceUnavailable | HttpClientErrorException failure) {
            log.warn("Listing the audience failed; retrying in {}: {}", FIRST_PAUSE, failure.toString());
            announcements.continueAfter(lease, lease.afterUser(), start.plus(FIRST_PAUSE));
            return;
        }
        List<AttemptOutcome> outcomes = sendTo(page, announcement);
        if (page.people().size() < pageSize) {
            int passes = lease.passes() + 1;
            announcements.endPass(lease, clock.instant().plus(Backoff.after(passes, FIRST_PAUSE, LONGEST_PAUSE)));
        } else {
            // A provider that accepts nothing is down or throttling, and gets time to recover.
            boolean needsPause = !outcomes.contains(AttemptOutcome.SENT)
                    && (outcomes.contains(AttemptOutcome.LATER) || outcomes.size() >= MANY_FAILURES);
            Instant next = needsPause
                    ? clock.instant().plus(FIRST_PAUSE)
                    : start.plus(Duration.ofMinutes(outcomes.size()).dividedBy(settings.announcementsPerMinute()));
            announcements.continueAfter(lease, page.people().getLast().userId(), next);
        }
    }

    /// Returns the outcome for each person for whom an attempt was made.
    private List<AttemptOutcome> sendTo(ReachClient.Reach page, Announcement announcement) {
        Set<String> settled = recipients.settledAmong(
                announcement.id(),
                page.people().stream()
                        .map(person -> Objects.requireNonNull(person.userId()))
                        .toList());
        var batch = new SendAnnouncement.Batch(
                announcement,
                Objects.requireNonNullElse(page.letterhead(), Letterhead.NONE),
                quota(Channel.WECHAT, announcement, settings.wechatAnnouncementsPerDay()),
                quota(Channel.EMAIL, announcement, settings.emailAnnouncementsPerDay()));
        List<CompletableFuture<Optional<AttemptOutcome>>> calls = new ArrayList<>();
        try (ExecutorService threads =
                Executors.newFixedThreadPool(PEOPLE_AT_ONCE, Thread.ofVirtual().factory())) {
            for (Person person : page.people()) {
                if (!settled.contains(person.userId())) {
                    calls.add(CompletableFuture.supplyAsync(() -> sendAnnouncement.send(batch, person), threads));
                }
            }
        }
        return calls.stream().flatMap(call -> call.join().stream()).toList();
    }

    /// Emergencies are counted apart, so that other announcements cannot use up their limit.
    private AtomicLong quota(Channel channel, Announcement announcement, int perDay) {
        return new AtomicLong(perDay
                - recipients.countSince(
                        channel,
                        announcement.content().isEmergency(),
                        clock.instant().minus(Duration.ofDays(1))));
    }

    /// Looks for due announcements after the current transaction commits, or immediately if there is none.
    public void wakeAfterCommit() {
        steps.wakeAfterCommit();
    }

    @Override
    public void start() {
        if (!sendAnnouncement.channels().isEmpty()) {
            steps.start();
        }
    }

    @Override
    public void stop() {
        steps.stop();
    }

    @Override
    public boolean isRunning() {
        return steps.isRunning();
    }
}

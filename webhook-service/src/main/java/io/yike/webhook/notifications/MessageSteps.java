package io.yike.webhook.notifications;

import io.yike.kit.loop.Activity;
import io.yike.kit.step.LeasedSteps;
import io.yike.webhook.notifications.domain.Message;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import org.springframework.context.SmartLifecycle;
import org.springframework.stereotype.Component;

/// Sends the messages that are due. It does not start if no channel is configured.
@Component
public class MessageSteps implements SmartLifecycle {

    /// The poll interval for retries and for messages that a dead instance had leased. A new message wakes the
    /// loop immediately.
    private static final Duration POLL_EVERY = Duration.ofSeconds(5);

    private static final Duration WAIT_AT_SHUTDOWN = Duration.ofSeconds(15);

    /// How long an instance holds a message exclusively. It is longer than the timeouts of all channels together.
    private static final Duration LEASE = Duration.ofMinutes(2);

    private final LeasedSteps<Message> steps;
    private final boolean isConfigured;

    MessageSteps(
            Messages messages,
            SendMessage sendMessage,
            Senders senders,
            NotificationSettings settings,
            Clock clock,
            Activity activity) {
        this.isConfigured = !senders.channels().isEmpty();
        this.steps = new LeasedSteps<>(
                "messages",
                new LeasedSteps.Pace(settings.atOnce(), POLL_EVERY, WAIT_AT_SHUTDOWN),
                freeSlots -> {
                    Instant now = clock.instant();
                    return messages.lease(now, now.plus(LEASE), freeSlots);
                },
                sendMessage::send,
                Message::id);
        steps.skipIdleRounds(activity.untilChangeOr("select min(due_at) from message"));
    }

    /// Looks for due messages after the current transaction commits, or immediately if there is none.
    public void wakeAfterCommit() {
        steps.wakeAfterCommit();
    }

    @Override
    public void start() {
        if (isConfigured) {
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

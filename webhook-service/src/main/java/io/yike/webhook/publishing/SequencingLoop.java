package io.yike.webhook.publishing;

import io.yike.kit.loop.Activity;
import io.yike.kit.loop.Loop;
import io.yike.webhook.WebhookSettings;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.springframework.stereotype.Component;

/// Assigns feed positions to the events that any instance has consumed, and wakes the long polls for events that any
/// instance has published.
@Component
class SequencingLoop extends Loop {

    private final SequenceEvents sequenceEvents;
    private final EventLog events;
    private final LongPolls longPolls;
    private final Duration pollInterval;
    private boolean hasUnsequenced;

    SequencingLoop(
            SequenceEvents sequenceEvents,
            EventLog events,
            LongPolls longPolls,
            WebhookSettings settings,
            Activity activity) {
        super("placing");
        this.sequenceEvents = sequenceEvents;
        this.events = events;
        this.longPolls = longPolls;
        this.pollInterval = settings.placeEvery();
        skipIdleRounds(activity.untilChangeOr(() -> hasUnsequenced ? Optional.of(Instant.EPOCH) : Optional.empty()));
    }

    @Override
    protected Duration round() {
        boolean shouldSequence = isWoken() || hasUnsequenced;
        boolean sequenced = shouldSequence && sequenceEvents.sequenceBatch();
        EventLog.Feed feed = events.feed();
        longPolls.advanceTo(feed.head());
        hasUnsequenced = feed.hasUnsequenced();
        // Continues at once while events wait, unless this round sequenced none: then another instance holds
        // the feed's lock.
        return hasUnsequenced && (sequenced || !shouldSequence) ? Duration.ZERO : pollInterval;
    }
}

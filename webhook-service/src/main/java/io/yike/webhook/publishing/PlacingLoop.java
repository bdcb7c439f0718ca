package io.yike.webhook.publishing;

import io.yike.kit.loop.Loop;
import io.yike.webhook.WebhookSettings;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.springframework.stereotype.Component;

/// Publishes what has come in, here or at another instance, and hears of what another instance has published.
@Component
class PlacingLoop extends Loop {

    /// What one order causes comes in bursts: published together, it takes a third of the statements.
    private static final Duration GATHERED_FOR = Duration.ofMillis(100);

    private final SequenceEvents placeEvents;
    private final EventLog events;
    private final FeedNews news;
    private final Duration every;
    private boolean placed;

    PlacingLoop(SequenceEvents placeEvents, EventLog events, FeedNews news, WebhookSettings settings) {
        super("placing");
        this.placeEvents = placeEvents;
        this.events = events;
        this.news = news;
        this.every = settings.placeEvery();
    }

    @Override
    protected Duration round() {
        if (isWoken() && !placed) {
            LockSupport.parkNanos(GATHERED_FOR.toNanos());
        }
        EventLog.Feed feed = events.feed();
        news.hear(feed.head());
        placed = feed.grows() && placeEvents.place();
        return placed ? Duration.ZERO : every;
    }
}

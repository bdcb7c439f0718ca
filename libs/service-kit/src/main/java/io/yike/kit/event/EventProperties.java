package io.yike.kit.event;

import java.time.Duration;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.core.io.Resource;

/// How events are told and taken in.
///
/// @param exchange the topic exchange, also the first part of every queue's name
/// @param quorum whether queues are quorum queues (RabbitMQ in a cluster)
/// @param consumes the types this service takes in; each has one [EventHandler]
/// @param subscriptions which service takes in which types, for all services
/// @param relay whether this process publishes what stands in the outbox
/// @param batch how many events are published before their confirms are awaited
/// @param poll how long the relay, and whoever looks at parked events, sleep at most while nothing wakes them
/// @param confirmWithin time limit for the broker's answer to a whole batch
/// @param consumers how many batches of events are taken in side by side
/// @param takeAtOnce how many events are taken in by one transaction at most
/// @param attempts how often a failing handler is tried before its event becomes a dead letter
/// @param retryAfter pause after the first failure; doubles with each further one
/// @param parkFor how long an event that came too early waits for its predecessor
/// @param retryParkedEvery how often a parked event is tried while nothing is applied under its key
/// @param keepInboxFor how long the ids of events are remembered, and dead letters after a decision; must outlast
///     every redelivery
/// @param keepPublishedFor how long published events are kept for a restore; null for the default
@ConfigurationProperties("yike.events")
record EventProperties(
        @DefaultValue("yike.events") String exchange,
        @DefaultValue("false") boolean quorum,
        @DefaultValue Set<String> consumes,

        @DefaultValue("classpath:io/yike/contracts/events/subscriptions.json")
        Resource subscriptions,

        @DefaultValue("true") boolean relay,
        @DefaultValue("200") int batch,
        @DefaultValue("5s") Duration poll,
        @DefaultValue("5s") Duration confirmWithin,
        @DefaultValue("2") int consumers,
        @DefaultValue("50") int takeAtOnce,
        @DefaultValue("5") int attempts,
        @DefaultValue("200ms") Duration retryAfter,
        @DefaultValue("10m") Duration parkFor,
        @DefaultValue("2s") Duration retryParkedEvery,
        @DefaultValue("14d") Duration keepInboxFor,
        @Nullable Duration keepPublishedFor) {

    private static final Duration KEEP_PUBLISHED_FOR = Duration.ofDays(1);

    EventProperties {
        consumes = Set.copyOf(consumes);
        if (batch < 1 || attempts < 1 || consumers < 1 || takeAtOnce < 1) {
            throw new IllegalArgumentException(
                    "yike.events.batch, attempts, consumers and take-at-once are at least 1");
        }
        if (keepPublishedFor != null
                && (keepPublishedFor.isNegative() || keepPublishedFor.compareTo(keepInboxFor.dividedBy(2)) > 0)) {
            throw new IllegalArgumentException("yike.events.keep-published-for must be between 0 and half of"
                    + " yike.events.keep-inbox-for, or a restore could apply events twice");
        }
    }

    /// How long published events are kept: by default a day, and never longer than inboxes recognise them.
    Duration publishedRetention() {
        if (keepPublishedFor != null) {
            return keepPublishedFor;
        }
        Duration longest = keepInboxFor.dividedBy(2);
        return longest.compareTo(KEEP_PUBLISHED_FOR) < 0 ? longest : KEEP_PUBLISHED_FOR;
    }
}

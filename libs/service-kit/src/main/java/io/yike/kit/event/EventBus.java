package io.yike.kit.event;

import java.util.List;

/// Publishes a batch and waits for what the broker says of each event.
interface EventBus {

    /// The tellings, in the order of the events.
    List<PublishResult> tell(List<PendingEvent> batch);

    /// Declares again what consumers need; after that an unroutable event may find its queue. What the broker
    /// refuses is logged, and the rest is declared all the same.
    void declareQueues();
}

package io.yike.kit.event;

/// The result of handling an event.
public sealed interface EventOutcome {

    /// The event was applied. Events parked under the same key are retried.
    record Applied() implements EventOutcome {}

    /// The event is outdated, repeated or irrelevant. It is counted and not retried.
    record Ignored(String reason) implements EventOutcome {}

    /// The event's predecessor is missing. It is parked and retried until `yike.events.park-for` has
    /// elapsed.
    record Early(String reason) implements EventOutcome {}

    static EventOutcome applied() {
        return new Applied();
    }

    static EventOutcome ignored(String reason) {
        return new Ignored(reason);
    }

    static EventOutcome early(String reason) {
        return new Early(reason);
    }
}

package io.yike.kit.event;

import java.util.function.Function;

/// Handles one event type. A service declares one bean for each type in `yike.events.consumes`.
///
/// [#on] runs in the same transaction as the inbox row, so the effect happens once even if the event is
/// redelivered. Return a rejection as an outcome; do not throw it. After an exception the event is retried
/// a few times and then becomes a dead letter.
public interface EventHandler<T> {

    String type();

    /// The consumer's own record, with only the fields it needs.
    Class<T> dataType();

    /// The key under which an early event is parked, e.g. the order's id.
    String key(Event<T> event);

    EventOutcome on(Event<T> event);

    static <T> EventHandler<T> of(
            String type, Class<T> dataType, Function<T, ?> key, Function<Event<T>, EventOutcome> on) {
        return new FunctionEventHandler<>(type, dataType, key, on);
    }
}

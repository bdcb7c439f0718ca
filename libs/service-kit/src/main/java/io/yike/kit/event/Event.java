package io.yike.kit.event;

import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// An event published by another service.
///
/// @param id the same for each delivery of the event
/// @param source the producer, e.g. `/order-service`
/// @param subject id of the producer's aggregate
/// @param sequence increases per subject and producer; events may arrive in any order
/// @param data the fields this consumer reads, in its own record
/// @param actor the role that caused it; null if it is unknown
public record Event<T>(
        UUID id,
        String type,
        String source,
        String subject,
        long sequence,
        Instant time,
        T data,
        @Nullable String actor) {

    public Event(UUID id, String type, String source, String subject, long sequence, Instant time, T data) {
        this(id, type, source, subject, sequence, time, data, null);
    }
}

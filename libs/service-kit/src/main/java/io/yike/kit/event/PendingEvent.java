package io.yike.kit.event;

import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// An outbox row that has not been published yet.
record PendingEvent(
        UUID id,
        String type,
        String subject,
        long sequence,
        Instant occurredAt,
        String data,
        @Nullable String traceparent,
        @Nullable String requestId,
        @Nullable String actor,
        int attempts) {}

package io.yike.kit.event;

import java.time.Instant;
import java.util.UUID;

/// An event published by another service.
///
/// @param id the same for each delivery of the event
/// @param source the producer, e.g. `/order-service`
/// @param subject id of the producer's aggregate
/// @param sequence increases per subject and producer; events may arrive in any order
/// @param data the fields this consumer reads, in its own record
public record Event<T>(UUID id, String type, String source, String subject, long sequence, Instant time, T data) {}

package io.yike.kit.event;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// An event that this service publishes, stored together with the change it describes.
///
/// @param type the CloudEvents `type`, routing key and schema name, e.g. `order.placed.v1`
/// @param subject id of the aggregate; events of one subject are published in the order of [#sequence]
/// @param sequence increases per subject and producer, from 1
/// @param data a record, written as camelCase JSON without nulls
/// @param actor the role that caused it; null for the current one, which `Actors` finds
public record OutgoingEvent(
        String type,
        String subject,
        long sequence,
        Object data,
        @Nullable String actor) {

    public OutgoingEvent {
        if (type.isBlank() || subject.isBlank()) {
            throw new IllegalArgumentException("An event needs a type and a subject");
        }
        Objects.requireNonNull(data, "data");
    }

    public OutgoingEvent(String type, String subject, long sequence, Object data) {
        this(type, subject, sequence, data, null);
    }

    /// Returns a copy with the actor that the producer has recorded itself, such as the role that granted a refund.
    public OutgoingEvent by(@Nullable String role) {
        return new OutgoingEvent(type, subject, sequence, data, role);
    }
}

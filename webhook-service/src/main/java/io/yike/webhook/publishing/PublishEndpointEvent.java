package io.yike.webhook.publishing;

import io.yike.kit.event.Outbox;
import io.yike.kit.event.OutgoingEvent;
import io.yike.kit.id.Ids;
import io.yike.kit.security.Actors;
import io.yike.webhook.publishing.domain.EventType;
import io.yike.webhook.publishing.domain.PublicEvent;
import java.time.Clock;
import java.util.UUID;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/// Publishes an event about an endpoint: to its owner through the event log, and to other services through the broker.
@Component
public class PublishEndpointEvent {

    private final RecordEvent recordEvent;
    private final Outbox outbox;
    private final JsonMapper json;
    private final Ids ids;
    private final Clock clock;

    PublishEndpointEvent(RecordEvent recordEvent, Outbox outbox, JsonMapper json, Ids ids, Clock clock) {
        this.recordEvent = recordEvent;
        this.outbox = outbox;
        this.json = json;
        this.ids = ids;
        this.clock = clock;
    }

    /// Publishes the event in the current transaction.
    ///
    /// @param sequence the number of events about the endpoint, including this one
    /// @param data the event's data, which names the party
    /// @return the event's id in the log
    public UUID publish(EventType type, UUID endpointId, long sequence, Object data) {
        UUID id = ids.next();
        String written = json.writeValueAsString(data);
        recordEvent.record(
                type,
                new PublicEvent(
                        id,
                        type.wire(),
                        "/webhook-service",
                        endpointId,
                        sequence,
                        clock.instant(),
                        EventData.read(written),
                        false,
                        Actors.current(written)));
        outbox.append(new OutgoingEvent(type.wire(), endpointId.toString(), sequence, data));
        return id;
    }
}

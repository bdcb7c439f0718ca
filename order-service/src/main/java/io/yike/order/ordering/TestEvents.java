package io.yike.order.ordering;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.yike.contracts.event.SandboxTold;
import io.yike.kit.event.OutgoingEvent;
import java.util.UUID;
import tools.jackson.databind.json.JsonMapper;

/// Wraps the events of test orders in an event type that only webhook-service consumes, so that the consumers of real
/// orders never receive them.
public final class TestEvents {

    private static final JsonMapper JSON = JsonMapper.builder()
            .changeDefaultPropertyInclusion(inclusion -> inclusion.withValueInclusion(JsonInclude.Include.NON_NULL))
            .build();

    private TestEvents() {}

    /// Wraps an event of a test order.
    ///
    /// @param source the service that would publish it for a real order, such as `/store-service`
    public static OutgoingEvent wrap(UUID orderId, String source, OutgoingEvent event) {
        return new OutgoingEvent(
                SandboxTold.TYPE,
                orderId.toString(),
                event.sequence(),
                new SandboxTold(
                        orderId,
                        event.type(),
                        source,
                        UUID.fromString(event.subject()),
                        event.sequence(),
                        JSON.writeValueAsString(event.data())),
                event.actor());
    }
}

package io.yike.drills.history;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// One line of a run's history.
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "is")
@JsonSubTypes({
    @JsonSubTypes.Type(value = Entry.Sent.class, name = "sent"),
    @JsonSubTypes.Type(value = Entry.Answered.class, name = "answered"),
    @JsonSubTypes.Type(value = Entry.Unanswered.class, name = "unanswered"),
    @JsonSubTypes.Type(value = Entry.Ended.class, name = "ended"),
    @JsonSubTypes.Type(value = Entry.Published.class, name = "told"),
    @JsonSubTypes.Type(value = Entry.FaultInjected.class, name = "struck"),
})
public sealed interface Entry {

    Instant at();

    /// A client sent a request.
    ///
    /// @param request its number in the run, which its response has too
    /// @param path includes the query
    record Sent(
            long request,
            Instant at,
            String client,
            String method,
            String path,
            @Nullable String key) implements Entry {}

    /// The response to a request arrived.
    ///
    /// @param order the id of the order that was placed, if any
    /// @param body a fingerprint of the body, for requests with an idempotency key
    record Answered(
            long request,
            Instant at,
            int status,
            @Nullable String order,
            @Nullable String body) implements Entry {}

    /// No response arrived, so the request may or may not have had its effect.
    record Unanswered(long request, Instant at, String why) implements Entry {}

    /// A client read the final state in an order's timeline.
    ///
    /// @param state as the API names it, e.g. `completed`
    record Ended(Instant at, String order, String state) implements Entry {}

    /// The broker delivered an event.
    record Published(Instant at, String event, String type, String subject, long sequence) implements Entry {}

    /// A fault was injected.
    record FaultInjected(Instant at, String what) implements Entry {}
}

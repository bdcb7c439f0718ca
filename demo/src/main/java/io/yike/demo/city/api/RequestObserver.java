package io.yike.demo.city.api;

import java.io.IOException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// Observes every request that a client sends, and its outcome.
@FunctionalInterface
public interface RequestObserver {

    RequestObserver NONE = (_, _, _, _) -> Attempt.IGNORED;

    /// Called before a request is sent. A retry counts as a new request.
    ///
    /// @param path includes the query
    /// @param idempotencyKey null for a request without one
    Attempt sent(String clientId, String method, String path, @Nullable String idempotencyKey);

    /// A client has stopped retrying a request.
    default void gaveUp(String path, String reason) {}

    /// For how long in all the platform was known to be unhealthy. A client does not count that time as waiting.
    default Duration downtime() {
        return Duration.ZERO;
    }

    /// One request in flight.
    interface Attempt {

        Attempt IGNORED = new Attempt() {
            @Override
            public void answered(int status, byte[] body) {}

            @Override
            public void unanswered(IOException failure) {}
        };

        /// A response arrived, with any status.
        ///
        /// @param body empty if the response is read as a stream
        void answered(int status, byte[] body);

        /// No response arrived, so the request may or may not have had its effect.
        void unanswered(IOException failure);
    }
}

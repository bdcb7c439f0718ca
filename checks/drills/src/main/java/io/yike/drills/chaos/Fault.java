package io.yike.drills.chaos;

import java.time.Duration;

/// A fault that a chaos run injects.
sealed interface Fault {

    /// A `kill -9`, after which the supervisor restarts the part.
    record Kill(String part, Moment moment) implements Fault {}

    /// A graceful stop, after which the supervisor restarts the part.
    record Stop(String part) implements Fault {}

    /// A graceful stop without a restart.
    record Retire(String part) implements Fault {}

    /// A fault on one connection for a limited time.
    record Break(String from, String to, ConnectionFault damage, Duration lasting) implements Fault {}

    /// An engine is unreachable for a limited time.
    ///
    /// @param engine its name in the wiring, `broker` or `redis`
    /// @param emptied whether it also loses its data; Redis only
    record Outage(String engine, boolean emptied, Duration lasting) implements Fault {}
}

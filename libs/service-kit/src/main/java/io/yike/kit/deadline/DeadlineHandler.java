package io.yike.kit.deadline;

import java.time.Instant;

/// Ends a step that has timed out. Declare one bean for each kind of deadline.
///
/// A handler runs in its own transaction, at least once, on any instance. It must therefore check the
/// current state and do nothing if the step has already ended. An exception causes a retry with backoff.
public interface DeadlineHandler {

    /// The stable name stored in the deadline's row, e.g. `store-offer`.
    String kind();

    /// Ends the step, unless it has already ended.
    ///
    /// @param now the clock's time when the deadline was found to be due
    void on(String id, Instant now);
}

package io.yike.cli.stack;

import io.yike.cli.process.Supervisor;

/// The stack could not be started. The message is one clause for the console.
public final class StartFailed extends Exception {

    public StartFailed(String message) {
        super(message);
    }

    /// A part did not become healthy; the supervisor has already reported which.
    public static StartFailed of(Supervisor supervisor) {
        return new StartFailed(supervisor.isStopping() ? "stopped during startup" : "not every part is healthy");
    }
}

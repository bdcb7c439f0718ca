package io.yike.cli.stack;

import io.yike.cli.process.Progress;

/// Receives the progress of a stack's start and stop.
public interface Narrator extends Progress {

    /// Reports one line of information.
    void note(String line);
}

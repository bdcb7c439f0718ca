package io.yike.local.stack;

import io.yike.local.process.Progress;

/// Receives the progress of a stack's start and stop.
public interface Narrator extends Progress {

    /// Reports one line of information.
    void note(String line);
}

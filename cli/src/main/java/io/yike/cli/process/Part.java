package io.yike.cli.process;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.OptionalInt;

/// One process of the stack.
public interface Part {

    /// The part's name, which is unique in the stack and also names its log.
    String name();

    /// The address to display, e.g. `http://127.0.0.1:8080`.
    String address();

    /// Where another run of the command line can check the part's health: an `http:` URL, or `tcp:PORT`. A process with
    /// several services has `NAME=URL` for each, separated by spaces.
    String healthAddress();

    /// The port whose owner the supervisor must verify, because another program on it could pass the health check.
    /// Empty if the check needs the part's own password.
    default OptionalInt listensOn() {
        return OptionalInt.empty();
    }

    Path log();

    /// Creates the folders, configuration and data that the process needs, and returns its start command.
    Launch prepare() throws IOException;

    /// Checks the health once. Returns within a few seconds.
    Health health();

    default StopPolicy stopPolicy() {
        return StopPolicy.GENTLE;
    }

    /// How long the part may take to become healthy.
    default Duration startTimeout() {
        return Duration.ofMinutes(2);
    }
}

package io.yike.cli.settings;

import java.util.List;

/// The settings cannot be used. The message has one line per problem, and each names its key.
public final class InvalidSettings extends RuntimeException {

    public InvalidSettings(List<String> problems) {
        super(problems.size() == 1 ? problems.getFirst() : "invalid settings:\n  " + String.join("\n  ", problems));
    }

    public InvalidSettings(String problem) {
        super(problem);
    }
}

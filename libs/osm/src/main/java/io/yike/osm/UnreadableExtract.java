package io.yike.osm;

import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// The file cannot be used as an extract. The message gives the reason and the remedy, for an operator.
public final class UnreadableExtract extends IOException {

    private static final long serialVersionUID = 1;

    UnreadableExtract(Path file, String problem, @Nullable Exception cause) {
        super(file + " " + problem, cause);
    }

    UnreadableExtract(Path file, String problem) {
        this(file, problem, null);
    }
}

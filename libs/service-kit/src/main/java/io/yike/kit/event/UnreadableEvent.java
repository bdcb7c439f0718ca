package io.yike.kit.event;

import org.jspecify.annotations.Nullable;

/// Thrown for a message that cannot be parsed. Retrying does not help.
final class UnreadableEvent extends RuntimeException {

    UnreadableEvent(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}

package io.yike.kit.problem;

import java.io.IOException;

/// Thrown when the request body exceeds its route's limit.
public final class BodyTooLarge extends IOException {

    private final long limitBytes;

    public BodyTooLarge(long limitBytes) {
        super("The body is longer than " + limitBytes + " bytes");
        this.limitBytes = limitBytes;
    }

    public long limitBytes() {
        return limitBytes;
    }
}

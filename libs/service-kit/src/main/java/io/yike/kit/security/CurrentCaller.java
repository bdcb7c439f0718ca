package io.yike.kit.security;

import java.time.Instant;

/// The caller of the request being served.
public interface CurrentCaller {

    /// The caller, according to the request's token.
    ///
    /// @throws IllegalStateException outside an authenticated request
    Caller get();

    /// When the request's token expires. A long-running response, such as a stream, must end at that time.
    ///
    /// @throws IllegalStateException outside an authenticated request
    Instant expiresAt();
}

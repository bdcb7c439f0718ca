package io.yike.booking.locking;

import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import java.net.URI;
import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.validation.annotation.Validated;

/// The door lock provider, and the pace of calls to it.
///
/// @param kind `http` for a lock provider's HTTP API, or `none`. With the profile `production`, `http`
///     needs a key.
/// @param url Base URL of the lock provider.
/// @param key Bearer key for the lock provider. Empty: there is no provider.
/// @param timeLimit Timeout of one call to the lock provider.
/// @param pollEvery Poll interval for due lock steps.
/// @param lease How long an instance holds a lock step exclusively. It must exceed the longest call.
/// @param doubt How long after an unconfirmed call a code may still reach the lock.
/// @param atOnce Number of lock steps that run concurrently.
@Validated
@ConfigurationProperties("yike.locks")
record LockSettings(
        @NotNull Kind kind,
        @NotNull URI url,
        @NotNull String key,
        @NotNull Duration timeLimit,
        @NotNull Duration pollEvery,
        @NotNull Duration lease,
        @NotNull Duration doubt,
        @Min(1) int atOnce) {

    /// How locks are reached.
    enum Kind {
        /// A provider's HTTP API.
        HTTP,
        /// Not at all.
        NONE
    }

    /// Whether there is somebody who reaches locks.
    boolean isThere() {
        return kind == Kind.HTTP && !key.isBlank();
    }

    @Override
    public String toString() {
        return "LockSettings[url=" + url + "]";
    }
}

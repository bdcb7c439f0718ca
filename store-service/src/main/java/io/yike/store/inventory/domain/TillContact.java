package io.yike.store.inventory.domain;

import java.time.Duration;
import java.time.Instant;

/// A till's last request to the API.
///
/// The age of the last stock figure cannot show that a till has stopped, because a connector sends only what has
/// changed. The expected pause is derived from the requests, so a till need not declare it.
///
/// @param regularSince the start of the requests that led up to it without a long pause
public record TillContact(Instant at, Instant regularSince) {

    /// A till that has kept its pauses below this for an hour is expected to go on.
    private static final Duration SHORT_PAUSE = Duration.ofMinutes(15);

    private static final Duration REGULAR_AFTER = Duration.ofHours(1);

    /// Any other till is expected once a day.
    private static final Duration LONG_PAUSE = Duration.ofHours(26);

    /// After this, the store is taken to work without its till.
    private static final Duration GIVEN_UP_AFTER = Duration.ofDays(30);

    public TillContact followedAt(Instant now) {
        return new TillContact(now, now.isAfter(at.plus(SHORT_PAUSE)) ? now : regularSince);
    }

    public boolean isOverdue(Instant now) {
        boolean isRegular = !at.isBefore(regularSince.plus(REGULAR_AFTER));
        return now.isAfter(at.plus(isRegular ? SHORT_PAUSE : LONG_PAUSE)) && now.isBefore(at.plus(GIVEN_UP_AFTER));
    }
}

package io.yike.cli.backup;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/// The period whose commits may be missing from the databases, in whole seconds.
public record Gap(Instant from, Instant until) {

    /// The tolerance for differences between the clocks of services, PostgreSQL and providers.
    static final Duration CLOCK_SKEW = Duration.ofMinutes(5);

    /// A provider counts as in use during the lost period if it had a payment within this time before it.
    static final Duration PROVIDER_IN_USE_WINDOW = Duration.ofDays(30);

    /// Rows of `database_gap` that were handled within this time of each other describe the same loss.
    private static final Duration SAME_LOSS = Duration.ofMinutes(10);

    /// One database's latest row of `database_gap`.
    ///
    /// @param handledAt when the loss was handled; the current time if it has not been handled
    /// @param isNoticed whether a service wrote the row, rather than `after_restore()`
    record Stored(Instant from, Instant until, Instant handledAt, boolean isNoticed) {}

    public Gap {
        from = from.truncatedTo(ChronoUnit.SECONDS);
        until = until.plusNanos(999_999_999).truncatedTo(ChronoUnit.SECONDS);
    }

    /// The latest gap that the databases have recorded.
    static Optional<Gap> latest(Sessions sessions) throws SQLException {
        var stored = new ArrayList<Stored>();
        for (var session : sessions.byService().values()) {
            if (session.has("database_gap")) {
                stored.addAll(session.rows(
                        """
                        SELECT lost_from, noticed_at, coalesce(handled_at, now()), cause IS NOT NULL
                        FROM database_gap ORDER BY noticed_at DESC LIMIT 1
                        """, row -> new Stored(row.instant(1), row.instant(2), row.instant(3), row.flag(4))));
            }
        }
        return of(stored);
    }

    /// Combines the databases' rows into one period. If a service noticed the loss, its row gives the start,
    /// because the other databases have since committed later heartbeats. Otherwise all databases were restored to
    /// the same time, and the latest heartbeat is the closest to that time.
    static Optional<Gap> of(List<Stored> stored) {
        var last =
                stored.stream().map(Stored::handledAt).max(Instant::compareTo).orElse(Instant.EPOCH);
        var recent = stored.stream()
                .filter(row -> row.handledAt().plus(SAME_LOSS).isAfter(last))
                .toList();
        var noticed = recent.stream().filter(Stored::isNoticed).toList();
        var from = noticed.stream()
                .map(Stored::from)
                .min(Instant::compareTo)
                .or(() -> recent.stream().map(Stored::from).max(Instant::compareTo));
        var until = (noticed.isEmpty() ? recent : noticed)
                .stream().map(Stored::until).max(Instant::compareTo);
        return from.flatMap(start -> until.map(end -> new Gap(start, end)));
    }

    /// The lowest id that a service can have created at this time. Ids are version 7 UUIDs.
    public static UUID firstIdAt(Instant time) {
        return new UUID(Math.max(0, time.toEpochMilli()) << 16, 0);
    }

    @Override
    public String toString() {
        return "from " + from + " to " + until;
    }
}

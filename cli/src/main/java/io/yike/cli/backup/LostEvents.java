package io.yike.cli.backup;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/// Finds the events that a consumer has received although their producer's commit was lost. The broker still
/// delivers such events after a failover.
final class LostEvents {

    /// The default of `yike.events.keep-published-for`.
    static final Duration EVENT_RETENTION = Duration.ofDays(1);

    private record Consumed(String consumer, String id, String type, String producer, String subject) {}

    private LostEvents() {}

    static List<Finding> find(Sessions sessions, Gap gap, Instant now) throws SQLException {
        // Skips events older than the retention period, which may be missing only because their producer has
        // pruned them.
        var retentionStart = now.minus(EVENT_RETENTION).plus(Gap.CLOCK_SKEW);
        var start = gap.from().minus(Gap.CLOCK_SKEW);
        var first = Gap.firstIdAt(start.isBefore(retentionStart) ? retentionStart : start);
        var last = Gap.firstIdAt(gap.until().plus(Gap.CLOCK_SKEW));

        // Reads the consumers first, so that every consumed event was committed before its producer is read.
        var consumed = new ArrayList<Consumed>();
        for (var each : sessions.byService().entrySet()) {
            if (each.getValue().has("outbox_published")) {
                consumed.addAll(each.getValue()
                        .rows(
                                """
                                SELECT event_id, type, ltrim(source, '/'), subject FROM inbox_event
                                WHERE event_id BETWEEN ? AND ? AND outcome <> 'ignored' ORDER BY event_id
                                """,
                                row -> new Consumed(each.getKey(), row.text(1), row.text(2), row.text(3), row.text(4)),
                                first,
                                last));
            }
        }
        var published = published(sessions, first, last);
        return consumed.stream()
                .filter(event -> sessions.byService().containsKey(event.producer()) && !published.contains(event.id()))
                .map(event -> new Finding(
                        Finding.Kind.DISAGREEMENT,
                        event.consumer(),
                        event.id(),
                        event.subject(),
                        "",
                        "It received %s about %s, but %s has lost that change"
                                .formatted(event.type(), event.subject(), event.producer()),
                        "Repeat the change, or undo its effect by hand"))
                .toList();
    }

    private static Set<String> published(Sessions sessions, UUID first, UUID last) throws SQLException {
        var ids = new HashSet<String>();
        for (var session : sessions.byService().values()) {
            if (session.has("outbox_published")) {
                ids.addAll(session.texts("""
                        SELECT id FROM (SELECT id FROM outbox_event UNION ALL SELECT id FROM outbox_published) AS event
                        WHERE id BETWEEN ? AND ?
                        """, first, last));
            }
        }
        return ids;
    }
}

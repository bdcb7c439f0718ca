package io.yike.kit.event;

import io.yike.kit.jdbc.BatchedDelete;
import java.time.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;

/// The copies of published events that let a restored database publish them again.
///
/// [OutboxRelay] writes them, and the SQL function `after_restore()` moves them back into the outbox.
public final class PublishedEventLog {

    private final JdbcClient jdbc;
    private final Clock clock;
    private final Duration retention;

    PublishedEventLog(JdbcClient jdbc, Clock clock, Duration retention) {
        this.jdbc = jdbc;
        this.clock = clock;
        this.retention = retention;
    }

    /// For an erasure: cuts every coordinate to two decimals, about a kilometre, in the events that contain
    /// the person's id or have one of the subjects.
    ///
    /// The events themselves stay, because a consumer may not have processed them yet.
    public void blurCoordinates(UUID person, Collection<String> subjects) {
        jdbc.sql("""
                        UPDATE outbox_published SET data = regexp_replace(data, :coordinate, :blurred, 'g')
                        WHERE (subject = ANY (:subjects) OR strpos(data, :person) > 0) AND data ~ :coordinate
                        """)
                .param("coordinate", "(\"(?:lat|lng)\":-?[0-9]+[.][0-9]{2})[0-9]+")
                .param("blurred", "\\1")
                .param("subjects", subjects.toArray(String[]::new))
                .param("person", person.toString())
                .update();
    }

    /// For an erasure: replaces a text field in the events of this type whose `key` field is one of the ids.
    public void replaceText(String type, String key, Collection<UUID> ids, String field, String replacement) {
        jdbc.sql("""
                        UPDATE outbox_published
                        SET data = (data::jsonb || jsonb_build_object(:field::text, :replacement::text))::text
                        WHERE type = :type AND data::jsonb ->> :key::text = ANY (:ids)
                        """)
                .param("field", field)
                .param("replacement", replacement)
                .param("type", type)
                .param("key", key)
                .param("ids", ids.stream().map(UUID::toString).toArray(String[]::new))
                .update();
    }

    /// Deletes the events whose retention period is over.
    void prune() {
        BatchedDelete.olderThan(
                jdbc, "outbox_published", "published_at", clock.instant().minus(retention));
    }
}

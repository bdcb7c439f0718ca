package io.yike.identity.resident;

import io.yike.kit.id.Ids;
import io.yike.kit.jdbc.Row;
import io.yike.kit.page.Cursor;
import io.yike.kit.wire.WireValues;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Stores the audit log of operators' lookups of residents.
@Component
public class ResidentLookups {

    private final JdbcClient jdbc;
    private final Ids ids;
    private final Clock clock;

    ResidentLookups(JdbcClient jdbc, Ids ids, Clock clock) {
        this.jdbc = jdbc;
        this.ids = ids;
        this.clock = clock;
    }

    /// A search by one of the contacts, the opening of the resident's record, or a change of the desk verification.
    public enum Kind {
        PHONE,
        EMAIL,
        RECORD,
        VERIFICATION,
        WITHDRAWAL
    }

    /// One entry of the log.
    ///
    /// @param reader the id of the operator's user or client
    /// @param kind the wire value of a [Kind]
    public record Lookup(UUID id, UUID residentId, String reader, String kind, Instant readAt) {}

    public void add(UUID residentId, String reader, Kind kind) {
        jdbc.sql("""
                INSERT INTO resident_lookup (id, resident_id, reader, kind, read_at)
                VALUES (:id, :resident, :reader, :kind, :now)
                """)
                .param("id", ids.next())
                .param("resident", residentId)
                .param("reader", reader)
                .param("kind", WireValues.wireValue(kind))
                .param("now", Row.utc(clock.instant()))
                .update();
    }

    /// Returns a page, newest first.
    ///
    /// @param residentId null for all residents
    public List<Lookup> list(@Nullable UUID residentId, @Nullable Cursor after, int limit) {
        return jdbc.sql("""
                SELECT * FROM resident_lookup
                WHERE (CAST(:resident AS uuid) IS NULL OR resident_id = CAST(:resident AS uuid))
                  AND (CAST(:at AS timestamptz) IS NULL OR (read_at, id) < (CAST(:at AS timestamptz), CAST(:id AS uuid)))
                ORDER BY read_at DESC, id DESC
                LIMIT :limit
                """)
                .param("resident", residentId)
                .param("at", after == null ? null : Row.utc(after.at()))
                .param("id", after == null ? null : after.id())
                .param("limit", limit)
                .query(Row.to(row -> new Lookup(
                        row.uuid("id"),
                        row.uuid("resident_id"),
                        row.text("reader"),
                        row.text("kind"),
                        row.instant("read_at"))))
                .list();
    }
}

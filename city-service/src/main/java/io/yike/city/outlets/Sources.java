package io.yike.city.outlets;

import static io.yike.kit.wire.WireValues.constant;
import static io.yike.kit.wire.WireValues.wireValue;

import io.yike.city.register.Entry;
import io.yike.kit.jdbc.JdbcBatches;
import io.yike.kit.jdbc.Row;
import io.yike.kit.json.StoredJson;
import io.yike.travel.Coordinate;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import tools.jackson.databind.json.JsonMapper;

/// Stores the sources of each outlet: the register lines, listings and reports that describe it, each under its own
/// key.
@Repository
public class Sources {

    private final JdbcClient jdbc;
    private final JdbcBatches batches;
    private final JsonMapper json;

    Sources(JdbcClient jdbc, JdbcBatches batches, JsonMapper json) {
        this.jdbc = jdbc;
        this.batches = batches;
        this.json = json;
    }

    /// The origin of an entry about an outlet.
    public enum Source {
        REGISTER,
        STORE,
        FACILITY,
        RECYCLING_POINT,
        OPERATOR,
        /// A resident who reported an unknown outlet.
        RESIDENT;

        /// Whether the source is the outlet's own listing on Yike.
        boolean isListing() {
            return this == STORE || this == FACILITY || this == RECYCLING_POINT;
        }
    }

    /// The entry that one source has for an outlet.
    ///
    /// @param sequence the entry's version under its source key
    public record SourceEntry(UUID outletId, long sequence, Entry entry) {}

    public Optional<SourceEntry> find(Source source, String key) {
        return jdbc.sql("SELECT * FROM outlet_source WHERE source = :source AND source_key = :key")
                .param("source", wireValue(source))
                .param("key", key)
                .query(Row.to(this::sourceEntry))
                .optional();
    }

    /// Returns the outlet id for each of the keys that is stored.
    public Map<String, UUID> find(Source source, List<String> keys) {
        record Owned(String key, UUID outletId) {}
        Map<String, UUID> outletIdByKey = new HashMap<>();
        jdbc.sql("SELECT source_key, outlet_id FROM outlet_source WHERE source = :source AND source_key = ANY (:keys)")
                .param("source", wireValue(source))
                .param("keys", keys.toArray(String[]::new))
                .query(Row.to(row -> new Owned(row.text("source_key"), row.uuid("outlet_id"))))
                .list()
                .forEach(owned -> outletIdByKey.put(owned.key(), owned.outletId()));
        return outletIdByKey;
    }

    public void put(Source source, String key, SourceEntry sourceEntry, Instant now) {
        putAll(source, Map.of(key, sourceEntry), now);
    }

    /// Inserts or replaces the entry of each source key.
    public void putAll(Source source, Map<String, SourceEntry> all, Instant now) {
        if (all.isEmpty()) {
            return;
        }
        batches.batchUpdate(
                """
                        INSERT INTO outlet_source (source, source_key, outlet_id, sequence, entry, said_at)
                        VALUES (:source, :key, :outlet, :sequence, CAST(:entry AS jsonb), :now)
                        ON CONFLICT (source, source_key) DO UPDATE
                           SET outlet_id = excluded.outlet_id, sequence = excluded.sequence, entry = excluded.entry,
                               said_at = excluded.said_at""",
                all.entrySet().stream()
                        .map(keyedEntry -> new MapSqlParameterSource()
                                .addValue("source", wireValue(source))
                                .addValue("key", keyedEntry.getKey())
                                .addValue("outlet", keyedEntry.getValue().outletId())
                                .addValue("sequence", keyedEntry.getValue().sequence())
                                .addValue(
                                        "entry",
                                        json.writeValueAsString(
                                                keyedEntry.getValue().entry()))
                                .addValue("now", Row.utc(now))));
    }

    /// The combined data from all sources of an outlet except one.
    ///
    /// @param chain whether any of them reports that the outlet belongs to a chain
    /// @param secondName a name in a second language that one of them reports; null for none
    record OtherSources(
            List<String> categories,
            boolean chain,
            @Nullable String secondName) {}

    OtherSources others(UUID outletId, Source excluded, UUID key) {
        return jdbc.sql("""
                        SELECT coalesce(string_agg(DISTINCT category, ' '), '') AS categories, coalesce(bool_or(chain), false) AS chain,
                               min(second_name COLLATE pg_c_utf8) AS second_name
                          FROM (SELECT regexp_split_to_table(concat_ws(' ', entry ->> 'kind', nullif(categories, '')), ' ') AS category,
                                       CAST(entry ->> 'isChain' AS boolean) AS chain, entry ->> 'secondName' AS second_name
                                  FROM outlet_source LEFT JOIN listing USING (source, source_key)
                                 WHERE outlet_id = :outlet AND (source, source_key) <> (:source, :key)) AS other_sources""")
                .param("outlet", outletId)
                .param("source", wireValue(excluded))
                .param("key", key.toString())
                .query(Row.to(row -> {
                    String categories = row.text("categories").strip();
                    return new OtherSources(
                            categories.isEmpty() ? List.of() : List.of(categories.split(" +")),
                            row.flag("chain"),
                            row.findText("second_name").orElse(null));
                }))
                .single();
    }

    /// Identifies one source of an outlet.
    public record SourceKey(UUID outletId, String source, String key) {}

    public List<SourceKey> list(List<UUID> outletIds) {
        return jdbc.sql("""
                        SELECT outlet_id, source, source_key FROM outlet_source
                         WHERE outlet_id = ANY (CAST(:ids AS uuid[])) ORDER BY source COLLATE pg_c_utf8, source_key COLLATE pg_c_utf8""")
                .param("ids", outletIds.stream().map(UUID::toString).toArray(String[]::new))
                .query(Row.to(row -> new SourceKey(row.uuid("outlet_id"), row.text("source"), row.text("source_key"))))
                .list();
    }

    /// A source's entry with its time.
    ///
    /// @param entry as JSON; `{}` for an operator's entry from an early release
    record Statement(UUID id, Source source, String entry, Instant reportedAt) {}

    /// Returns an outlet's source entries, oldest first.
    List<Statement> listOf(UUID outletId) {
        return jdbc.sql(
                        "SELECT * FROM outlet_source WHERE outlet_id = :outlet ORDER BY said_at, source_key COLLATE pg_c_utf8")
                .param("outlet", outletId)
                .query(Row.to(row -> new Statement(
                        UUID.fromString(row.text("source_key")),
                        constant(Source.class, row.text("source")),
                        row.text("entry"),
                        row.instant("said_at"))))
                .list();
    }

    /// Moves a source entry and its import lines to another outlet.
    void move(Statement statement, UUID from, UUID to) {
        jdbc.sql("UPDATE outlet_source SET outlet_id = :to WHERE source = :source AND source_key = :key")
                .param("to", to)
                .param("source", wireValue(statement.source()))
                .param("key", statement.id().toString())
                .update();
        jdbc.sql(
                        "UPDATE outlet_import_line SET outlet_id = :to WHERE outlet_id = :from AND entry = CAST(:entry AS jsonb)")
                .param("to", to)
                .param("from", from)
                .param("entry", statement.entry())
                .update();
    }

    /// Returns the source entries of the outlets in a rectangle, ordered by outlet. Skips closed outlets, and the empty
    /// entries that early releases stored for operators.
    public List<SourceEntry> within(double south, double west, double north, double east) {
        return jdbc.sql("""
                        SELECT s.outlet_id, s.sequence, s.entry FROM outlet_source s JOIN outlet o USING (outlet_id)
                         WHERE o.closed_at IS NULL AND s.entry <> '{}' AND o.latitude BETWEEN :south AND :north
                           AND o.longitude BETWEEN :west AND :east
                         ORDER BY s.outlet_id""")
                .param("south", south)
                .param("west", west)
                .param("north", north)
                .param("east", east)
                .query(Row.to(this::sourceEntry))
                .list();
    }

    /// A line of an earlier register, with the state of its outlet.
    ///
    /// @param point where the outlet is now
    /// @param isPinned whether an operator or the outlet itself has set that point
    public record RegisterLine(
            String key, SourceEntry sourceEntry, Coordinate point, boolean isPinned, boolean isClosed) {}

    /// The lines of earlier registers that have one of these names, wherever they are.
    public List<RegisterLine> listRegistered(Collection<String> names) {
        return jdbc.sql("""
                        SELECT s.*, o.latitude, o.longitude, o.closed_at IS NOT NULL AS closed,
                               o.edited OR o.outlet_id IN (SELECT outlet_id FROM outlet_source
                                                            WHERE source NOT IN ('register', 'resident')) AS pinned
                          FROM outlet_source s JOIN outlet o USING (outlet_id)
                         WHERE s.source = 'register' AND s.entry ->> 'name' IN (SELECT unnest(CAST(:names AS text[])))
                         ORDER BY s.said_at, s.source_key COLLATE pg_c_utf8""")
                .param("names", names.toArray(String[]::new))
                .query(Row.to(row -> new RegisterLine(
                        row.text("source_key"),
                        sourceEntry(row),
                        new Coordinate(row.real("latitude"), row.real("longitude")),
                        row.flag("pinned"),
                        row.flag("closed"))))
                .list();
    }

    /// Deletes register lines that a corrected line has replaced.
    public void removeRegistered(Collection<String> keys) {
        jdbc.sql("DELETE FROM outlet_source WHERE source = 'register' AND source_key = ANY (:keys)")
                .param("keys", keys.toArray(String[]::new))
                .update();
    }

    private SourceEntry sourceEntry(Row row) throws SQLException {
        return new SourceEntry(
                row.uuid("outlet_id"), row.number("sequence"), StoredJson.read(json, row.text("entry"), Entry.class));
    }
}

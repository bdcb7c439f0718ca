package io.yike.store.importing;

import static io.yike.kit.wire.WireValues.constant;
import static io.yike.kit.wire.WireValues.timeOrNull;
import static io.yike.kit.wire.WireValues.wireValue;

import io.yike.kit.jdbc.Row;
import io.yike.kit.jdbc.StatementTimeout;
import io.yike.kit.json.StoredJson;
import io.yike.kit.page.Cursor;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import tools.jackson.databind.json.JsonMapper;

/// Stores imports and their rejected lines.
@Repository
public class ItemImports {

    /// Separates the cells of a rejected line in one column. It is removed from the cells themselves.
    private static final String CELL_SEPARATOR = "\u001F";

    private final JdbcClient jdbc;
    private final JsonMapper json;

    ItemImports(JdbcClient jdbc, JsonMapper json) {
        this.jdbc = jdbc;
        this.json = json;
    }

    /// The state of an import.
    public enum State {
        RUNNING,
        FINISHED,
        /// Either the import was interrupted, and its earlier batches were applied, or every line was rejected.
        FAILED
    }

    /// A running or ended import.
    ///
    /// @param isDryRun whether it is a dry run, which changes no item
    /// @param attempt how often the import was started, from 1
    /// @param contentHash SHA-256 of the whole body; null until it has been read to the end
    /// @param lines the number of lines, without the header and empty lines
    /// @param progressAt the time of the last batch
    public record ItemImport(
            UUID id,
            UUID storeId,
            boolean isDryRun,
            int attempt,
            State state,
            @Nullable String contentHash,
            long lines,
            long rejected,
            ImportReport report,
            Instant startedAt,
            Instant progressAt,
            @Nullable Instant finishedAt) {

        static ItemImport begun(UUID id, UUID storeId, boolean isDryRun, Instant now) {
            return new ItemImport(
                    id, storeId, isDryRun, 1, State.RUNNING, null, 0, 0, ImportReport.NONE, now, now, null);
        }

        ItemImport restarted(Instant now) {
            return new ItemImport(
                    id,
                    storeId,
                    isDryRun,
                    attempt + 1,
                    State.RUNNING,
                    null,
                    0,
                    0,
                    ImportReport.NONE,
                    startedAt,
                    now,
                    null);
        }

        ItemImport read(long moreLines, long moreRejected, ImportReport currentReport, Instant now) {
            return new ItemImport(
                    id,
                    storeId,
                    isDryRun,
                    attempt,
                    state,
                    null,
                    lines + moreLines,
                    rejected + moreRejected,
                    currentReport,
                    startedAt,
                    now,
                    null);
        }

        ItemImport ended(State last, @Nullable String hash, Instant now) {
            return new ItemImport(
                    id, storeId, isDryRun, attempt, last, hash, lines, rejected, report, startedAt, now, now);
        }
    }

    /// A rejected line.
    ///
    /// @param line the line number, from 1 and including the header
    /// @param message null if the code is enough
    /// @param cells the original cells; empty if they are not known
    public record LineError(
            long line,
            @Nullable String field,
            String code,
            @Nullable String message,
            List<String> cells) {}

    /// Exempts the current transaction from the statement timeout.
    void liftStatementTimeout() {
        StatementTimeout.lift(jdbc);
    }

    /// Adds the import. Returns false if the client has already used the idempotency key.
    public boolean add(ItemImport started, String clientId, String key) {
        return jdbc.sql("""
                        INSERT INTO item_import (id, store_id, trial, client_id, idempotency_key, state, lines, rejected,
                                                 started_at, progress_at)
                        VALUES (:id, :store, :trial, :client, :key, :state, 0, 0, :now, :now)
                        ON CONFLICT (client_id, idempotency_key) DO NOTHING""")
                        .param("id", started.id())
                        .param("store", started.storeId())
                        .param("trial", started.isDryRun())
                        .param("client", clientId)
                        .param("key", key)
                        .param("state", wireValue(started.state()))
                        .param("now", Row.utc(started.startedAt()))
                        .update()
                == 1;
    }

    public Optional<ItemImport> find(UUID storeId, UUID importId) {
        return jdbc.sql("SELECT * FROM item_import WHERE id = :id AND store_id = :store")
                .param("id", importId)
                .param("store", storeId)
                .query(Row.to(this::itemImport))
                .optional();
    }

    /// Lists the store's imports, newest first, without dry runs.
    public List<ItemImport> list(UUID storeId, Instant since, @Nullable Cursor after, int limit) {
        return jdbc.sql("""
                        SELECT * FROM item_import
                         WHERE store_id = :store AND NOT trial AND started_at >= :since
                           AND (CAST(:at AS timestamptz) IS NULL OR (started_at, id) < (CAST(:at AS timestamptz), CAST(:id AS uuid)))
                         ORDER BY started_at DESC, id DESC
                         LIMIT :limit""")
                .param("store", storeId)
                .param("since", Row.utc(since))
                .param("at", timeOrNull(after == null ? null : after.at()))
                .param("id", after == null ? null : after.id())
                .param("limit", limit)
                .query(Row.to(this::itemImport))
                .list();
    }

    public Optional<ItemImport> findByKey(String clientId, String key) {
        return jdbc.sql("SELECT * FROM item_import WHERE client_id = :client AND idempotency_key = :key FOR UPDATE")
                .param("client", clientId)
                .param("key", key)
                .query(Row.to(this::itemImport))
                .optional();
    }

    /// Whether the store has an item that no table with this name has set. As a join, the query would take
    /// quadratic time while the statistics date from before a large import.
    boolean hasItemsWithoutImport(UUID storeId, String list) {
        return jdbc.sql("""
                        SELECT EXISTS (SELECT sku COLLATE "default" FROM item WHERE store_id = :store
                                       EXCEPT SELECT record_id FROM imported_record WHERE list = :list)""")
                .param("store", storeId)
                .param("list", list)
                .query(Boolean.class)
                .single();
    }

    /// Counts the client's imports with these keys that are not running.
    int countEnded(String clientId, List<String> keys) {
        return jdbc.sql("""
                        SELECT count(*) FROM item_import
                         WHERE client_id = :client AND idempotency_key = ANY (CAST(:keys AS text[]))
                           AND state <> 'running'""")
                .param("client", clientId)
                .param("keys", keys.toArray(String[]::new))
                .query(Integer.class)
                .single();
    }

    /// Saves the progress. Returns false and writes nothing if another request has restarted the import.
    public boolean save(ItemImport changed) {
        return jdbc.sql("""
                        UPDATE item_import
                           SET state = :state, content_hash = :hash, lines = :lines, rejected = :rejected,
                               report = CAST(:report AS json),
                               progress_at = :progressAt, finished_at = :finishedAt
                         WHERE id = :id AND attempt = :attempt""")
                        .param("id", changed.id())
                        .param("attempt", changed.attempt())
                        .param("state", wireValue(changed.state()))
                        .param("hash", changed.contentHash())
                        .param("lines", changed.lines())
                        .param("rejected", changed.rejected())
                        .param("report", json.writeValueAsString(changed.report()))
                        .param("progressAt", Row.utc(changed.progressAt()))
                        .param("finishedAt", timeOrNull(changed.finishedAt()))
                        .update()
                == 1;
    }

    /// Restarts the import from its first line and deletes its errors. The previous attempt can no longer save.
    public void restart(ItemImport restarted) {
        jdbc.sql("""
                        UPDATE item_import
                           SET attempt = :attempt, state = :state, content_hash = NULL, lines = 0, rejected = 0,
                               progress_at = :progressAt, finished_at = NULL
                         WHERE id = :id""")
                .param("id", restarted.id())
                .param("attempt", restarted.attempt())
                .param("state", wireValue(restarted.state()))
                .param("progressAt", Row.utc(restarted.progressAt()))
                .update();
        jdbc.sql("DELETE FROM item_import_error WHERE import_id = :id")
                .param("id", restarted.id())
                .update();
    }

    public void addErrors(UUID importId, List<LineError> errors) {
        if (errors.isEmpty()) {
            return;
        }
        jdbc.sql("""
                        INSERT INTO item_import_error (import_id, line, field, code, message, cells)
                        SELECT :import, * FROM unnest(CAST(:lines AS bigint[]), CAST(:fields AS text[]),
                                                      CAST(:codes AS text[]), CAST(:messages AS text[]),
                                                      CAST(:cells AS text[]))""")
                .param("import", importId)
                .param("lines", errors.stream().map(LineError::line).toArray(Long[]::new))
                .param("fields", texts(errors, LineError::field))
                .param("codes", texts(errors, LineError::code))
                .param("messages", texts(errors, LineError::message))
                .param("cells", texts(errors, error -> storable(error.cells())))
                .update();
    }

    /// Lists the rejected lines after `afterLine`, in file order.
    public List<LineError> errors(UUID importId, long afterLine, int limit) {
        return jdbc.sql("""
                        SELECT * FROM item_import_error
                         WHERE import_id = :import AND line > :after
                         ORDER BY line
                         LIMIT :limit""")
                .param("import", importId)
                .param("after", afterLine)
                .param("limit", limit)
                .query(Row.to(row -> new LineError(
                        row.number("line"),
                        row.findText("field").orElse(null),
                        row.text("code"),
                        row.findText("message").orElse(null),
                        row.findText("cells")
                                .map(cells -> List.of(cells.split(CELL_SEPARATOR, -1)))
                                .orElse(List.of()))))
                .list();
    }

    /// An error that many lines have.
    public record MainError(LineError first, long lines) {}

    /// Finds the error that more than half of the import's lines have.
    public Optional<MainError> findMainError(ItemImport of) {
        if (of.rejected() * 2 <= of.lines()) {
            return Optional.empty();
        }
        return jdbc.sql("""
                        SELECT field, code, min(line) AS line, count(*) AS lines FROM item_import_error
                         WHERE import_id = :import
                         GROUP BY field, code HAVING count(*) * 2 > :lines
                         LIMIT 1""")
                .param("import", of.id())
                .param("lines", of.lines())
                .query(Row.to(row -> new MainError(
                        new LineError(
                                row.number("line"),
                                row.findText("field").orElse(null),
                                row.text("code"),
                                null,
                                List.of()),
                        row.number("lines"))))
                .optional();
    }

    /// Deletes the dry runs that have made no progress since `before`, with their rejected lines.
    public void deleteDryRuns(Instant before) {
        jdbc.sql("DELETE FROM item_import_error USING item_import"
                        + " WHERE import_id = id AND trial AND progress_at < :before")
                .param("before", Row.utc(before))
                .update();
        jdbc.sql("DELETE FROM item_import WHERE trial AND progress_at < :before")
                .param("before", Row.utc(before))
                .update();
    }

    /// Joins the cells, and replaces U+0000 and lone surrogates, which PostgreSQL cannot store.
    private static @Nullable String storable(List<String> cells) {
        return cells.isEmpty()
                ? null
                : cells.stream()
                        .map(cell -> cell.replaceAll("[\\u0000\\u001F\\p{Cs}]", "\uFFFD"))
                        .collect(Collectors.joining(CELL_SEPARATOR));
    }

    private ItemImport itemImport(Row row) throws SQLException {
        return new ItemImport(
                row.uuid("id"),
                row.uuid("store_id"),
                row.flag("trial"),
                row.integer("attempt"),
                constant(State.class, row.text("state")),
                row.findText("content_hash").orElse(null),
                row.number("lines"),
                row.number("rejected"),
                row.findText("report")
                        .map(report -> StoredJson.read(json, report, ImportReport.class))
                        .orElse(ImportReport.NONE),
                row.instant("started_at"),
                row.instant("progress_at"),
                row.findInstant("finished_at").orElse(null));
    }

    private static @Nullable String[] texts(List<LineError> errors, Function<LineError, @Nullable String> column) {
        @Nullable String[] texts = new @Nullable String[errors.size()];
        for (int i = 0; i < texts.length; i++) {
            texts[i] = column.apply(errors.get(i));
        }
        return texts;
    }
}

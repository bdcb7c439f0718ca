package io.yike.city.imports;

import static io.yike.kit.wire.WireValues.constant;
import static io.yike.kit.wire.WireValues.timeOrNull;
import static io.yike.kit.wire.WireValues.wireValue;
import static io.yike.kit.wire.WireValues.wireValueOrNull;

import io.yike.city.register.Entry;
import io.yike.kit.jdbc.JdbcBatches;
import io.yike.kit.jdbc.ManyRows;
import io.yike.kit.jdbc.Row;
import io.yike.kit.jdbc.StatementTimeout;
import io.yike.kit.json.StoredJson;
import io.yike.kit.page.Cursor;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.json.JsonMapper;

/// Stores outlet imports with the outcome of each line.
@Repository
class OutletImports {

    private final JdbcClient jdbc;
    private final JdbcBatches batches;
    private final JsonMapper json;

    OutletImports(JdbcClient jdbc, JdbcBatches batches, JsonMapper json) {
        this.jdbc = jdbc;
        this.batches = batches;
        this.json = json;
    }

    /// Prepares the transaction for a large import. Call it before matching the register against stored outlets.
    void prepareLargeImport() {
        ManyRows.expect(jdbc);
        StatementTimeout.lift(jdbc);
    }

    /// The summary of one register import.
    ///
    /// @param merged the number of lines that were merged into a known outlet
    /// @param unchanged the number of lines that an earlier import already had
    record OutletImport(
            UUID id,
            @Nullable String name,
            boolean trial,
            int taken,
            int review,
            int refused,
            int added,
            int merged,
            int moved,
            int unchanged,
            List<String> ignoredColumns,
            Instant importedAt) {

        int lines() {
            return taken + review + refused;
        }
    }

    enum Verdict {
        TAKEN,
        REVIEW,
        REFUSED
    }

    /// One line of an import.
    ///
    /// @param reason why the line is under review or refused
    /// @param candidates the outlets that the line may describe
    record ImportLine(
            long number,
            Verdict verdict,
            @Nullable String reason,
            Entry entry,
            @Nullable UUID outletId,
            List<UUID> candidates) {

        ImportLine withVerdict(Verdict decided, @Nullable UUID outlet) {
            return new ImportLine(number, decided, reason, entry, outlet, List.of());
        }
    }

    @Transactional
    void add(OutletImport outletImport, List<ImportLine> lines) {
        jdbc.sql("""
                        INSERT INTO outlet_import (import_id, name, trial, lines, taken, review, refused, added, merged,
                                                   moved, unchanged, ignored_columns, imported_at)
                        VALUES (:id, :name, :trial, :lines, :taken, :review, :refused, :added, :merged, :moved, :unchanged,
                                :ignored, :now)""")
                .param("id", outletImport.id())
                .param("name", outletImport.name())
                .param("trial", outletImport.trial())
                .param("lines", outletImport.lines())
                .param("taken", outletImport.taken())
                .param("review", outletImport.review())
                .param("refused", outletImport.refused())
                .param("added", outletImport.added())
                .param("merged", outletImport.merged())
                .param("moved", outletImport.moved())
                .param("unchanged", outletImport.unchanged())
                .param("ignored", json.writeValueAsString(outletImport.ignoredColumns()))
                .param("now", Row.utc(outletImport.importedAt()))
                .update();
        batches.batchUpdate(
                """
                INSERT INTO outlet_import_line (import_id, line, verdict, reason, entry, outlet_id, candidates)
                VALUES (:import, :line, :verdict, :reason, CAST(:entry AS jsonb), :outlet, :candidates)""",
                lines.stream()
                        .map(line -> new MapSqlParameterSource()
                                .addValue("import", outletImport.id())
                                .addValue("line", line.number())
                                .addValue("verdict", wireValue(line.verdict()))
                                .addValue("reason", line.reason())
                                .addValue("entry", json.writeValueAsString(line.entry()))
                                .addValue("outlet", line.outletId())
                                .addValue("candidates", texts(line.candidates()))));
    }

    private static String texts(List<UUID> ids) {
        return ids.stream().map(UUID::toString).collect(Collectors.joining(" "));
    }

    /// Stores the decisions about these lines, and updates the import's counters.
    void save(UUID importId, List<ImportLine> lines) {
        batches.batchUpdate(
                """
                UPDATE outlet_import_line SET verdict = :verdict, outlet_id = :outlet, candidates = ''
                 WHERE import_id = :import AND line = :line""",
                lines.stream()
                        .map(line -> new MapSqlParameterSource()
                                .addValue("import", importId)
                                .addValue("line", line.number())
                                .addValue("verdict", wireValue(line.verdict()))
                                .addValue("outlet", line.outletId())));
        jdbc.sql("""
                        UPDATE outlet_import i
                           SET (taken, review, refused) =
                               (SELECT count(*) FILTER (WHERE verdict = 'taken'), count(*) FILTER (WHERE verdict = 'review'),
                                       count(*) FILTER (WHERE verdict = 'refused')
                                  FROM outlet_import_line l WHERE l.import_id = i.import_id)
                         WHERE import_id = :import""").param("import", importId).update();
    }

    Optional<OutletImport> find(UUID importId) {
        return jdbc.sql("SELECT * FROM outlet_import WHERE import_id = :id")
                .param("id", importId)
                .query(Row.to(this::outletImport))
                .optional();
    }

    /// Lists imports, newest first, without dry runs.
    List<OutletImport> list(@Nullable Cursor after, int limit) {
        return jdbc.sql("""
                        SELECT * FROM outlet_import
                         WHERE NOT trial
                           AND (CAST(:at AS timestamptz) IS NULL OR (imported_at, import_id) < (:at, CAST(:after AS uuid)))
                         ORDER BY imported_at DESC, import_id DESC LIMIT :limit""")
                .param("at", timeOrNull(after == null ? null : after.at()), Types.TIMESTAMP_WITH_TIMEZONE)
                .param("after", after == null ? null : after.id())
                .param("limit", limit)
                .query(Row.to(this::outletImport))
                .list();
    }

    private OutletImport outletImport(Row row) throws SQLException {
        return new OutletImport(
                row.uuid("import_id"),
                row.findText("name").orElse(null),
                row.flag("trial"),
                row.integer("taken"),
                row.integer("review"),
                row.integer("refused"),
                row.integer("added"),
                row.integer("merged"),
                row.integer("moved"),
                row.integer("unchanged"),
                Arrays.asList(StoredJson.read(json, row.text("ignored_columns"), String[].class)),
                row.instant("imported_at"));
    }

    /// Lists an import's lines in file order.
    List<ImportLine> list(UUID importId, @Nullable Verdict verdict, int after, int limit) {
        return jdbc.sql("""
                        SELECT * FROM outlet_import_line
                         WHERE import_id = :import AND line > :after
                           AND (CAST(:verdict AS text) IS NULL OR verdict = :verdict)
                         ORDER BY line LIMIT :limit""")
                .param("import", importId)
                .param("after", after)
                .param("verdict", wireValueOrNull(verdict))
                .param("limit", limit)
                .query(Row.to(this::line))
                .list();
    }

    /// Locks the row until the transaction ends.
    Optional<ImportLine> lock(UUID importId, long line) {
        return jdbc.sql("SELECT * FROM outlet_import_line WHERE import_id = :import AND line = :line FOR UPDATE")
                .param("import", importId)
                .param("line", line)
                .query(Row.to(this::line))
                .optional();
    }

    /// Returns the entries that an operator refused in any import. The excluded reasons are those of automatic
    /// refusals.
    Set<Entry> listRefused() {
        return Set.copyOf(jdbc.sql("""
                        SELECT DISTINCT entry FROM outlet_import_line
                         WHERE verdict = 'refused' AND reason NOT IN ('unreadable', 'name_missing', 'closed')""")
                .query(Row.to(row -> StoredJson.read(json, row.text("entry"), Entry.class)))
                .list());
    }

    /// Locks and returns the import's other lines under review that have the same unknown trade.
    List<ImportLine> lockSameTrade(UUID importId, ImportLine line) {
        return jdbc.sql("""
                        SELECT * FROM outlet_import_line
                         WHERE import_id = :import AND line <> :line AND verdict = 'review'
                           AND entry ->> 'kind' IS NULL AND entry ->> 'trade' = :trade
                         ORDER BY line FOR UPDATE""")
                .param("import", importId)
                .param("line", line.number())
                .param("trade", line.entry().kind() == null ? line.entry().trade() : null)
                .query(Row.to(this::line))
                .list();
    }

    private ImportLine line(Row row) throws SQLException {
        String candidates = row.text("candidates");
        return new ImportLine(
                row.number("line"),
                constant(Verdict.class, row.text("verdict")),
                row.findText("reason").orElse(null),
                StoredJson.read(json, row.text("entry"), Entry.class),
                row.findUuid("outlet_id").orElse(null),
                candidates.isEmpty()
                        ? List.of()
                        : Arrays.stream(candidates.split(" ", -1))
                                .map(UUID::fromString)
                                .toList());
    }
}

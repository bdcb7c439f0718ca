package io.yike.tables.lists;

import io.yike.kit.jdbc.Row;
import io.yike.memory.MemoryBudget;
import io.yike.tables.Cells;
import io.yike.tables.lists.ImportQuestion.Example;
import io.yike.tables.lists.ImportQuestion.Option;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import javax.crypto.Mac;
import org.apache.commons.codec.digest.HmacAlgorithms;
import org.apache.commons.codec.digest.HmacUtils;
import org.springframework.jdbc.core.RowCallbackHandler;
import org.springframework.jdbc.core.simple.JdbcClient;

/// What earlier imports of one list said about each record, so that an old file does not undo a later decision. Only
/// keyed hashes are stored. Not thread-safe.
///
/// A row's key is the text by which the same row is recognised in the next file.
///
/// The key of the hashes is in the service's database. A key from the settings would be lost whenever secrets are
/// rotated, and every erased person would then return.
public final class EarlierImports {

    /// The question about records that no import has set.
    public static final String QUESTION = "existing";

    private static final int BYTES_PER_ENTRY = 200;
    private static final int LONGEST_EXAMPLE = 80;

    private final JdbcClient jdbc;
    private final String list;
    private final FileQuestions questions;
    private final Mac hmac;
    private final Map<String, Long> nameHashes = new HashMap<>();

    /// Empty for a row whose record was erased.
    private final Map<UUID, Optional<String>> recordByRow = new HashMap<>();

    private final Map<String, byte[]> hashesByRecord = new HashMap<>();
    private final Map<UUID, String> unsavedRows = new HashMap<>();
    private final Map<String, byte[]> unsavedRecords = new HashMap<>();

    private final List<Example> conflicts = new ArrayList<>();
    private boolean replacesExisting;

    EarlierImports(JdbcClient jdbc, String list, FileQuestions questions) {
        this.jdbc = jdbc;
        this.list = list;
        this.questions = questions;
        this.hmac = HmacUtils.getInitializedMac(
                HmacAlgorithms.HMAC_SHA_256,
                jdbc.sql("SELECT uuid_send(secret) FROM import_secret")
                        .query(byte[].class)
                        .single());
    }

    /// Loads what is known about all rows and records of the list.
    public EarlierImports loadAll() {
        jdbc.sql("SELECT row_hash, record_id FROM imported_row WHERE list = ?")
                .param(list)
                .query((RowCallbackHandler) row -> {
                    MemoryBudget.hold(BYTES_PER_ENTRY);
                    recordByRow.put(
                            Objects.requireNonNull(row.getObject(1, UUID.class)),
                            Optional.ofNullable(row.getString(2)));
                });
        jdbc.sql("SELECT record_id, hashes FROM imported_record WHERE list = ?")
                .param(list)
                .query((RowCallbackHandler) row -> {
                    MemoryBudget.hold(BYTES_PER_ENTRY);
                    putHashes(row);
                });
        return this;
    }

    /// Loads only these records, in place of the last ones, for a list that is saved in batches.
    public void loadOnly(Collection<String> recordIds) {
        hashesByRecord.clear();
        jdbc.sql("""
                SELECT record_id, hashes FROM unnest(?::text[]) AS wanted (id),
                    LATERAL (SELECT * FROM imported_record WHERE list = ? AND record_id = id OFFSET 0) AS found
                """).params(recordIds.toArray(String[]::new), list).query((RowCallbackHandler) this::putHashes);
    }

    private void putHashes(ResultSet row) throws SQLException {
        hashesByRecord.put(Objects.requireNonNull(row.getString(1)), Objects.requireNonNull(row.getBytes(2)));
    }

    /// Whether an earlier file had the row. If its record cannot be found now, it has been erased or removed.
    public boolean had(String key) {
        return recordByRow.containsKey(hash(key));
    }

    /// Whether a row with any of these keys was a person who has been erased since.
    public boolean wasErased(List<String> keys) {
        return keys.stream().anyMatch(key -> had(key) && find(key).isEmpty());
    }

    /// Returns the id of the record that the row was, even if the record has been renamed since.
    public Optional<String> find(String key) {
        return recordByRow.getOrDefault(hash(key), Optional.empty());
    }

    /// Whether an import has set the record.
    public boolean knows(Object recordId) {
        return hashesByRecord.containsKey(recordId.toString());
    }

    /// Returns a function that finds the loaded records to which the last import gave a value in this field.
    public Function<String, List<String>> recordsBy(String field) {
        Map<Long, List<String>> recordsByHash = hashesByRecord.keySet().stream()
                .sorted()
                .collect(Collectors.groupingBy(id -> unpack(id).getOrDefault(nameHash(field), 0L)));
        return value -> recordsByHash.getOrDefault(shortHash(field + ' ' + value), List.of());
    }

    /// Whether the last import that had this field of the record gave it this value.
    public boolean said(Object recordId, String field, String value) {
        return Objects.equals(unpack(recordId.toString()).get(nameHash(field)), shortHash(field + ' ' + value));
    }

    /// Returns the fields in which a row changes its record: those whose value in the file has changed since the last
    /// import. If no import has set the record, the user is asked.
    ///
    /// @param name shows the record in the question
    /// @param listed the row's values by field, without empty ones
    /// @param differs whether the record has another value in a field
    /// @throws UnclearList if the question needs an answer
    public Set<String> changes(Object recordId, String name, Map<String, String> listed, Predicate<String> differs) {
        Set<String> changes = new HashSet<>(listed.keySet());
        changes.removeIf(field -> said(recordId, field, Objects.requireNonNull(listed.get(field))));
        changes.removeIf(differs.negate());
        if (changes.isEmpty() || knows(recordId)) {
            return changes;
        }
        if (conflicts.size() < ExampleRows.SHOWN) {
            String values = changes.stream()
                    .sorted()
                    .map(field -> field + ": " + listed.get(field))
                    .collect(Collectors.joining(" · "));
            conflicts.add(new Example(Cells.cut(name, LONGEST_EXAMPLE), Cells.cut(values, LONGEST_EXAMPLE)));
            if (conflicts.size() == 1) {
                ask();
            }
        }
        return replacesExisting ? changes : Set.of();
    }

    private void ask() {
        List<Option> options = List.of(new Option("keep", "", List.of()), new Option("replace", "", conflicts));
        replacesExisting = questions
                .ask(QUESTION, "The file differs from records that no import has set", options)
                .equals("replace");
    }

    /// Notes what a row said, also in the fields that it has not changed. Other fields keep their earlier values.
    public void remember(String key, Object recordId, Map<String, String> listed) {
        String id = recordId.toString();
        if (!find(key).equals(Optional.of(id))) {
            unsavedRows.put(hash(key), id);
        }
        remember(id, listed);
    }

    /// Like [#remember(String, Object, Map)], for a row that has its record's id.
    public void remember(String id, Map<String, String> listed) {
        Map<Long, Long> before = unpack(id);
        Map<Long, Long> said = new HashMap<>(before);
        listed.forEach((field, value) -> said.put(nameHash(field), shortHash(field + ' ' + value)));
        if (!knows(id) || !said.equals(before)) {
            ByteBuffer hashes = ByteBuffer.allocate(2 * Long.BYTES * said.size());
            said.forEach((field, value) -> hashes.putLong(field).putLong(value));
            unsavedRecords.put(id, hashes.array());
        }
    }

    /// Like [#remember(String, Object, Map)], for a row that a later file may identify in several ways.
    public void remember(List<String> keys, Object recordId, Map<String, String> listed) {
        remember(keys.getFirst(), recordId, listed);
        keys.stream()
                .filter(key -> !find(key).equals(Optional.of(recordId.toString())))
                .forEach(key -> unsavedRows.put(hash(key), recordId.toString()));
    }

    /// Loads what the imports of another list said, for a file that also adds records of that list. The caller saves
    /// it.
    public EarlierImports of(String otherList) {
        return new EarlierImports(jdbc, otherList, questions).loadAll();
    }

    /// Stores what was noted, in the transaction that changes the records.
    public void save() {
        if (unsavedRows.isEmpty() && unsavedRecords.isEmpty()) {
            return;
        }
        jdbc.sql("""
                WITH rows AS (
                    INSERT INTO imported_row SELECT :list, * FROM unnest(:rows::uuid[], :ofRows::text[])
                    ON CONFLICT (list, row_hash) DO UPDATE SET record_id = excluded.record_id)
                INSERT INTO imported_record SELECT :list, * FROM unnest(:records::text[], :hashes::bytea[])
                ON CONFLICT (list, record_id) DO UPDATE SET hashes = excluded.hashes
                """)
                .param("list", list)
                .param("rows", unsavedRows.keySet().toArray(UUID[]::new))
                .param("ofRows", unsavedRows.values().toArray(String[]::new))
                .param("records", unsavedRecords.keySet().toArray(String[]::new))
                .param("hashes", unsavedRecords.values().toArray(byte[][]::new))
                .update();
        unsavedRows.clear();
        unsavedRecords.clear();
    }

    /// Erases what imports said about these people. Their rows stay recognisable, so that no file brings them back.
    public static void erase(JdbcClient jdbc, Collection<UUID> recordIds) {
        jdbc.sql("""
                WITH rows AS (UPDATE imported_row SET record_id = NULL WHERE record_id = ANY (:ids))
                DELETE FROM imported_record WHERE record_id = ANY (:ids)
                """)
                .param("ids", recordIds.stream().map(UUID::toString).toArray(String[]::new))
                .update();
    }

    /// Makes an erased person recognisable whose record is older than the hashes, and so may have come from the list.
    /// A newer record leaves nothing behind, unless an import has noted it.
    public static void markErased(JdbcClient jdbc, String list, List<String> keys, Instant createdAt) {
        var earlier = new EarlierImports(jdbc, list, new FileQuestions(Map.of(), false));
        jdbc.sql("""
                INSERT INTO imported_row SELECT ?, unnest(?::uuid[]), NULL FROM import_secret WHERE created_at > ?
                ON CONFLICT DO NOTHING
                """)
                .params(list, keys.stream().map(earlier::hash).toArray(UUID[]::new), Row.utc(createdAt))
                .update();
    }

    /// Follows a record to its new id.
    public static void move(JdbcClient jdbc, UUID from, UUID to) {
        jdbc.sql("""
                WITH rows AS (UPDATE imported_row SET record_id = :to WHERE record_id = :from),
                     moved AS (DELETE FROM imported_record WHERE record_id = :from RETURNING list, hashes)
                INSERT INTO imported_record SELECT list, :to, hashes FROM moved ON CONFLICT DO NOTHING
                """).param("from", from.toString()).param("to", to.toString()).update();
    }

    private Map<Long, Long> unpack(String recordId) {
        Map<Long, Long> said = new HashMap<>();
        ByteBuffer hashes = ByteBuffer.wrap(hashesByRecord.getOrDefault(recordId, new byte[0]));
        while (hashes.hasRemaining()) {
            said.put(hashes.getLong(), hashes.getLong());
        }
        return said;
    }

    private UUID hash(String text) {
        ByteBuffer hash = ByteBuffer.wrap(hmac.doFinal((list + '\n' + text).getBytes(StandardCharsets.UTF_8)));
        return new UUID(hash.getLong(), hash.getLong());
    }

    private long nameHash(String field) {
        return nameHashes.computeIfAbsent(field, this::shortHash);
    }

    private long shortHash(String text) {
        return hash(text).getMostSignificantBits();
    }
}

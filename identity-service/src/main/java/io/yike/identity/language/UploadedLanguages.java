package io.yike.identity.language;

import io.yike.facts.LanguageFiles;
import io.yike.kit.jdbc.Row;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/// Stores the uploaded texts, and keeps a copy in memory. The copy follows another instance's upload within 2 s.
///
/// An upload merges by key. It cannot delete a single text, because an older file with empty lines would delete other
/// people's work.
@Component
public class UploadedLanguages {

    private static final Duration CACHED_FOR = Duration.ofSeconds(2);

    /// The texts at one version.
    ///
    /// @param version 0 before the first upload
    /// @param uploaded by language and key
    /// @param files the files on the server, with the uploaded texts
    public record Snapshot(int version, Map<String, Map<String, String>> uploaded, LanguageFiles files) {

        public Optional<Integer> findVersion() {
            return version == 0 ? Optional.empty() : Optional.of(version);
        }
    }

    private record Cached(Snapshot snapshot, long checkedAtNanos) {}

    private final JdbcClient jdbc;
    private final LanguageFiles onServer;
    private final Clock clock;
    private volatile @Nullable Cached cached;

    UploadedLanguages(JdbcClient jdbc, LanguageFiles onServer, Clock clock) {
        this.jdbc = jdbc;
        this.onServer = onServer;
        this.clock = clock;
    }

    /// Returns the copy in memory.
    public Snapshot current() {
        Cached known = cached;
        return known != null && System.nanoTime() - known.checkedAtNanos() < CACHED_FOR.toNanos()
                ? known.snapshot()
                : refresh();
    }

    /// Brings the copy in memory up to date. Do not call it in a transaction that changes the texts.
    public Snapshot refresh() {
        Cached known = cached;
        int version = version();
        Snapshot snapshot = known != null && known.snapshot().version() == version ? known.snapshot() : read(version);
        cached = new Cached(snapshot, System.nanoTime());
        return snapshot;
    }

    /// Returns the stored texts, and blocks other changes until the transaction ends.
    Snapshot lock() {
        return read(jdbc.sql("SELECT version FROM language_state FOR UPDATE")
                .query(Integer.class)
                .single());
    }

    private int version() {
        return jdbc.sql("SELECT version FROM language_state")
                .query(Integer.class)
                .single();
    }

    private Snapshot read(int version) {
        Map<String, Map<String, String>> uploaded = new TreeMap<>();
        jdbc.sql("SELECT language, texts FROM language_file")
                .query(Row.to(row -> Map.entry(
                        row.text("language"),
                        JsonMapper.shared().readValue(row.text("texts"), new TypeReference<Map<String, String>>() {}))))
                .list()
                .forEach(file -> uploaded.put(file.getKey(), file.getValue()));
        return new Snapshot(version, uploaded, onServer.with(uploaded));
    }

    /// Replaces a language's texts. Without texts, the language has no upload.
    void save(String language, Map<String, String> texts, String by) {
        jdbc.sql("DELETE FROM language_file WHERE language = :language")
                .param("language", language)
                .update();
        if (!texts.isEmpty()) {
            jdbc.sql("""
                    INSERT INTO language_file (language, texts, changed_by, changed_at)
                    VALUES (:language, :texts, :by, :now)""")
                    .param("language", language)
                    .param("texts", JsonMapper.shared().writeValueAsString(texts))
                    .param("by", by)
                    .param("now", Row.utc(clock.instant()))
                    .update();
        }
        jdbc.sql("UPDATE language_state SET version = version + 1").update();
    }

    /// Records the word lists as published.
    ///
    /// @return the sequence of their event; empty if they equal the last ones
    Optional<Long> markPublished(Map<String, ?> words) {
        return jdbc.sql("""
                UPDATE language_state SET published_words = :words, words_sequence = words_sequence + 1
                 WHERE published_words <> :words
                RETURNING words_sequence""")
                .param("words", JsonMapper.shared().writeValueAsString(words))
                .query(Long.class)
                .optional();
    }
}

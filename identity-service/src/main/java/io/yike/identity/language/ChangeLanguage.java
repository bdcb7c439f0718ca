package io.yike.identity.language;

import io.yike.contracts.event.LanguageWordsChanged;
import io.yike.facts.LanguageFiles;
import io.yike.kit.event.Outbox;
import io.yike.kit.event.OutgoingEvent;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/// Adds and removes uploaded texts, and publishes the word lists when they change.
///
/// The word lists travel in an event, because they must apply while this service is unavailable.
@Service
@Transactional
public class ChangeLanguage {

    /// The limit of a language's keys and texts, in characters. All texts of this release need about a quarter.
    private static final int MAX_LENGTH = 2_000_000;

    private static final String CITY = new UUID(0, 0).toString();

    private final UploadedLanguages uploads;
    private final LanguageFiles onServer;
    private final Outbox outbox;

    ChangeLanguage(UploadedLanguages uploads, LanguageFiles onServer, Outbox outbox) {
        this.uploads = uploads;
        this.onServer = onServer;
        this.outbox = outbox;
    }

    /// Adds texts to the language. A text that equals the one in the server's file is not stored, so that later edits
    /// of that file still apply.
    ///
    /// @return false if the language would get too large; nothing is saved then
    public boolean add(String language, Map<String, String> texts, String by) {
        Map<String, String> before = uploads.lock().uploaded().getOrDefault(language, Map.of());
        Map<String, String> after = new TreeMap<>(before);
        after.putAll(texts);
        after.entrySet().removeIf(onServer.of(language).entrySet()::contains);
        int length = after.entrySet().stream()
                .mapToInt(text -> text.getKey().length() + text.getValue().length())
                .sum();
        if (length > MAX_LENGTH) {
            return false;
        }
        if (!after.equals(before)) {
            uploads.save(language, after, by);
            publishWords();
        }
        return true;
    }

    public void remove(String language, String by) {
        if (uploads.lock().uploaded().containsKey(language)) {
            uploads.save(language, Map.of(), by);
            publishWords();
        }
    }

    /// Also runs at start-up, because a file on the server may have changed.
    @EventListener(ApplicationReadyEvent.class)
    public void publishWords() {
        Map<String, List<String>> words = uploads.lock().files().words();
        LanguageWordsChanged changed = new LanguageWordsChanged(words.entrySet().stream()
                .map(list -> new LanguageWordsChanged.WordList(list.getKey(), list.getValue()))
                .toList());
        uploads.markPublished(words)
                .ifPresent(sequence ->
                        outbox.append(new OutgoingEvent(LanguageWordsChanged.TYPE, CITY, sequence, changed)));
    }
}

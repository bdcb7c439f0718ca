package io.yike.store.inventory;

import io.yike.kit.wire.WireValues;
import io.yike.search.Folding;
import io.yike.store.registering.domain.Licence;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Guesses from an item's name whether it is alcohol, tobacco or medicine, by the words of `restricted-names.txt`. The
/// guess only raises a question to the store.
public final class RestrictedNames {

    /// Matches one word. Each Chinese character counts as a word, and digits end one, as in `Beer330ml`.
    private static final Pattern WORD = Pattern.compile("\\p{IsHan}|[\\p{L}&&[^\\p{IsHan}]]+");

    private static final List<Kind> KINDS = WordFile.read("restricted-names.txt").entrySet().stream()
            .map(section -> new Kind(
                    WireValues.constant(Licence.class, section.getKey()),
                    Phrases.of(section.getValue().getOrDefault("any", List.of())),
                    Phrases.of(section.getValue().getOrDefault("unless", List.of()))))
            .toList();

    private record Kind(Licence licence, Phrases any, Phrases unless) {}

    private record Phrases(Map<String, List<List<String>>> byFirstWord) {

        static Phrases of(List<String> texts) {
            return new Phrases(
                    texts.stream().map(RestrictedNames::words).collect(Collectors.groupingBy(List::getFirst)));
        }

        boolean occurIn(List<String> name) {
            for (String word : name) {
                for (List<String> phrase : byFirstWord.getOrDefault(word, List.of())) {
                    if (Collections.indexOfSubList(name, phrase) >= 0) {
                        return true;
                    }
                }
            }
            return false;
        }
    }

    private RestrictedNames() {}

    public static boolean looksRestricted(String name) {
        return kindOf(name) != null;
    }

    static @Nullable Licence kindOf(String name) {
        List<String> words = words(name);
        for (Kind kind : KINDS) {
            if (kind.any().occurIn(words) && !kind.unless().occurIn(words)) {
                return kind.licence();
            }
        }
        return null;
    }

    /// The words of a text, folded and without a plural s.
    private static List<String> words(String text) {
        return WORD.matcher(Folding.fold(text))
                .results()
                .map(MatchResult::group)
                .map(word -> word.length() > 3 && word.endsWith("s") ? word.substring(0, word.length() - 1) : word)
                .toList();
    }
}

package io.yike.drills.check;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/// Searches for many strings at once. The time depends on the length of the searched text, not on the number of
/// strings.
final class MultiStringSearch {

    /// The strings are indexed by a hash of this many leading characters.
    private static final int PREFIX_LENGTH = 8;

    private static final long BASE = 1_000_003;
    private static final Pattern SIX_DIGITS = Pattern.compile("(?<![\\w.:+-])\\d{6}(?![\\w-])");
    private static final Pattern WITHIN_NUMBER_OR_WORD = Pattern.compile("\\d{2}|\\p{IsLatin}{2}");
    private static final Pattern TOKEN = Pattern.compile("eyJ[A-Za-z0-9_-]{10,}\\.eyJ[A-Za-z0-9_-]{10,}");

    private final Map<Long, List<String>> texts = new HashMap<>();
    private final Set<String> addresses;
    private final Set<String> codes;
    private final int count;

    /// Prepares the search. Strings that are too short to be distinctive are left out.
    ///
    /// @param texts phone numbers and secrets, which match anywhere
    /// @param addresses these match only with whole numbers and words
    /// @param codes six-digit codes, which match only as a separate word
    MultiStringSearch(Collection<String> texts, Collection<String> addresses, Collection<String> codes) {
        Set<String> distinct = new HashSet<>(texts);
        distinct.addAll(addresses);
        distinct.removeIf(text -> text.length() < PREFIX_LENGTH);
        distinct.forEach(text ->
                this.texts.computeIfAbsent(hash(text), _ -> new ArrayList<>()).add(text));
        this.addresses = Set.copyOf(addresses);
        this.codes = Set.copyOf(codes);
        this.count = distinct.size() + this.codes.size();
    }

    int count() {
        return count;
    }

    boolean isAddress(String found) {
        return addresses.contains(found);
    }

    /// The strings and codes that occur in the text. Any access token is reported too.
    Set<String> in(String text) {
        Set<String> found = new HashSet<>();
        findTexts(text, found);
        if (!codes.isEmpty()) {
            SIX_DIGITS
                    .matcher(text)
                    .results()
                    .map(result -> result.group())
                    .filter(codes::contains)
                    .forEach(found::add);
        }
        if (TOKEN.matcher(text).find()) {
            found.add("an access token");
        }
        return found;
    }

    private void findTexts(String text, Set<String> found) {
        if (text.length() < PREFIX_LENGTH) {
            return;
        }
        long firstCharWeight = 1;
        for (int i = 1; i < PREFIX_LENGTH; i++) {
            firstCharWeight *= BASE;
        }
        long rolling = hash(text);
        for (int start = 0; ; start++) {
            List<String> candidates = texts.get(rolling);
            if (candidates != null) {
                for (String candidate : candidates) {
                    if (text.startsWith(candidate, start)
                            && (!isAddress(candidate)
                                    || (isBoundary(text, start) && isBoundary(text, start + candidate.length())))) {
                        found.add(candidate);
                    }
                }
            }
            if (start + PREFIX_LENGTH >= text.length()) {
                return;
            }
            rolling = (rolling - text.charAt(start) * firstCharWeight) * BASE + text.charAt(start + PREFIX_LENGTH);
        }
    }

    /// Whether no number or word continues across the position. A Chinese word may end anywhere, and the letter of an
    /// escape such as `\n` belongs to no word.
    private static boolean isBoundary(String text, int position) {
        if (position == 0 || position == text.length() || text.startsWith("\\", position - 2)) {
            return true;
        }
        return !WITHIN_NUMBER_OR_WORD
                .matcher(text.substring(position - 1, position + 1))
                .matches();
    }

    private static long hash(String text) {
        long hash = 0;
        for (int i = 0; i < PREFIX_LENGTH; i++) {
            hash = hash * BASE + text.charAt(i);
        }
        return hash;
    }
}

package io.yike.store.importing.reading;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// What decides the reading of a file's units besides the file itself.
///
/// @param gramsByText the units that the store has chosen, with 0 for a piece
/// @param countersUse100Grams whether a bare `100 g` is the unit of a counter's prices, and not a packet
public record UnitChoices(Map<String, Integer> gramsByText, boolean countersUse100Grams) {

    static final UnitChoices NONE = new UnitChoices(Map.of(), false);

    /// Here `100 g` means "by weight", unless the row has a size or a manufacturer's barcode. Elsewhere it is a packet.
    private static final Set<String> COUNTRIES_WITH_100_GRAMS = Set.of("DE", "AT", "CH");
    private static final Pattern PAIR = Pattern.compile("([0-9]{1,6}):(.*\\S.*)");

    /// Reads the request's parameter `units`; empty if a line is malformed.
    public static Optional<UnitChoices> parse(@Nullable String pairs, String country) {
        Map<String, Integer> gramsByText = new HashMap<>();
        for (String pair : (pairs == null ? "" : pairs).lines().toList()) {
            Matcher parts = PAIR.matcher(pair);
            if (!parts.matches()) {
                return Optional.empty();
            }
            gramsByText.put(pair.substring(parts.start(2)).strip(), Integer.parseInt(pair, 0, parts.end(1), 10));
        }
        return Optional.of(new UnitChoices(gramsByText, COUNTRIES_WITH_100_GRAMS.contains(country)));
    }
}

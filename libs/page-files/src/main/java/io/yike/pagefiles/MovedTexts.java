package io.yike.pagefiles;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Keeps the language files of earlier releases working where a text has a new key.
final class MovedTexts {

    private static final String FAMILIES = "web/shared/materials.families.";
    private static final List<String> FAMILY_NAMES = List.of("paper", "plastic", "metal", "glass", "textiles");

    /// @param from the start of each old key
    /// @param isKept whether some page still uses the old keys
    private record Move(String from, String to, List<String> names, boolean isKept) {}

    /// If several old keys have one new key, the first that a file has wins.
    private static final List<Move> MOVES = List.of(
            new Move("web/resident/away.materials.", FAMILIES, FAMILY_NAMES, false),
            new Move("web/crew.materials.", FAMILIES, FAMILY_NAMES, false),
            new Move("web/city/recycling.materials.", FAMILIES, FAMILY_NAMES, false),
            new Move("web/city/frame.things.", FAMILIES, FAMILY_NAMES, true),
            new Move("web/city/records.", "web/city/recycling/bins.", List.of("material", "fillLevel"), false));

    private MovedTexts() {}

    /// Returns the texts under their current keys. A text that already has its new key wins.
    static Map<String, String> underCurrentKeys(Map<String, String> texts) {
        Map<String, String> current = new TreeMap<>(texts);
        for (Move move : MOVES) {
            for (String name : move.names()) {
                String text = move.isKept() ? current.get(move.from() + name) : current.remove(move.from() + name);
                if (text != null) {
                    current.putIfAbsent(move.to() + name, text);
                }
            }
        }
        return current;
    }
}

package io.yike.tables;

import io.yike.tables.Columns.Known;
import io.yike.tables.UnreadableTable.Kind;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The line that names the columns.
///
/// @param texts as they stand there
/// @param places of the known columns among them, from 0
public record Heading(List<String> texts, Map<String, Integer> places) {

    /// What a line names, if it were the heading.
    ///
    /// @param twice the text of a known column that is there twice
    record Reading(Heading heading, @Nullable String twice) {}

    static Reading read(List<String> cells, Columns columns) {
        List<String> texts = cells.stream().map(Cells::clean).toList();
        Map<String, Integer> places = new HashMap<>();
        Map<String, Integer> ranks = new HashMap<>();
        String twice = null;
        for (int i = 0; i < texts.size(); i++) {
            Known known = texts.get(i).isEmpty() ? null : columns.find(texts.get(i));
            if (known == null) {
                continue;
            }
            Integer rank = ranks.get(known.column());
            if (rank == null || known.rank() < rank) {
                places.put(known.column(), i);
                ranks.put(known.column(), known.rank());
            } else if (known.rank() == rank && !known.isGuess()) {
                twice = texts.get(i);
            }
        }
        return new Reading(new Heading(texts, Map.copyOf(places)), twice);
    }

    /// With the user's assignments, which overrule the names.
    Heading assigning(List<String> assigned, Columns columns) throws UnreadableTable {
        Map<String, Integer> result = new HashMap<>(places);
        Set<String> taken = new HashSet<>();
        for (int i = 0; i < assigned.size(); i++) {
            String field = assigned.get(i);
            if (field.isEmpty() || field.equals(ReadOptions.AUTO)) {
                continue;
            }
            result.values().remove(Integer.valueOf(i));
            if (field.equals(ReadOptions.IGNORE)) {
                continue;
            }
            if (!columns.fields().contains(field)) {
                throw new UnreadableTable(Kind.UNKNOWN_FIELD, field);
            }
            if (!taken.add(field)) {
                throw new UnreadableTable(Kind.COLUMN_TWICE, field);
            }
            result.put(field, i);
        }
        return new Heading(texts, Map.copyOf(result));
    }

    /// The heading of a known column; empty if it has none.
    public String text(String column) {
        int place = places.getOrDefault(column, texts.size());
        return place < texts.size() ? texts.get(place) : "";
    }

    public boolean has(String column) {
        return places.containsKey(column);
    }

    /// Columns with a name that nobody reads.
    public List<String> ignored() {
        Set<Integer> read = new HashSet<>(places.values());
        return IntStream.range(0, texts.size())
                .filter(i -> !read.contains(i) && !texts.get(i).isEmpty())
                .mapToObj(texts::get)
                .toList();
    }
}

package io.yike.tables;

import io.yike.tables.UnreadableTable.Kind;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/// A table's header row.
///
/// @param texts the header cells
/// @param places the zero-based position of each known column
public record Heading(List<String> texts, Map<String, Integer> places) {

    /// Returns a copy with the user's column assignments, which override the headings.
    public Heading assigning(List<String> assigned, Columns columns) throws UnreadableTable {
        Map<String, Integer> result = new HashMap<>(places);
        Set<String> assignedFields = new HashSet<>();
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
            if (!assignedFields.add(field)) {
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

    /// Returns the non-empty headings that map to no known column.
    public List<String> ignored() {
        Set<Integer> read = new HashSet<>(places.values());
        return IntStream.range(0, texts.size())
                .filter(i -> !read.contains(i) && !texts.get(i).isEmpty())
                .mapToObj(texts::get)
                .toList();
    }
}

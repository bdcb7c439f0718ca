package io.yike.order.rounds.domain;

import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// What a round has if it is a canteen's meal.
///
/// @param menu the dishes, as text
/// @param portions how many of an item can be ordered, by SKU; an item that is absent has no limit
public record Meal(@Nullable String menu, Map<String, Integer> portions) {

    public Meal {
        portions = Map.copyOf(portions);
    }

    /// Returns what is left of the limited items, which is negative if a limit is below what is ordered.
    public Map<String, Integer> left(Map<String, Integer> ordered) {
        return portions.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, limit -> limit.getValue() - ordered.getOrDefault(limit.getKey(), 0)));
    }
}

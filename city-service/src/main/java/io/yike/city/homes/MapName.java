package io.yike.city.homes;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The name of a street, neighbourhood or estate.
///
/// @param english null unless the map has a different English name
public record MapName(String local, @Nullable String english) {

    static @Nullable MapName of(Map<String, String> tags) {
        String local = tags.getOrDefault("name", "").strip();
        String english = tags.getOrDefault("name:en", "").strip();
        return local.isEmpty() ? null : new MapName(local, english.isEmpty() || english.equals(local) ? null : english);
    }
}

package io.yike.kit.http;

import java.util.Arrays;

/// The version of an editable resource, as carried by `ETag` and `If-Match`.
public final class EntityTag {

    private EntityTag() {}

    public static String of(long version) {
        return "\"" + version + "\"";
    }

    /// Whether the caller's edit is based on this version.
    ///
    /// @param ifMatch one tag, several, or `*` for any version. Weak tags also match, because a proxy that
    ///     compresses responses turns strong tags into weak ones.
    public static boolean matches(String ifMatch, long version) {
        return Arrays.stream(ifMatch.split(",", -1))
                .map(String::strip)
                .map(tag -> tag.startsWith("W/") ? tag.substring(2) : tag)
                .anyMatch(tag -> tag.equals("*") || tag.equals(of(version)));
    }
}

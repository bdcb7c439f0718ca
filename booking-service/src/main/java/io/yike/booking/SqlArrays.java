package io.yike.booking;

import java.util.Collection;

/// Converts collections to the parameters of SQL arrays.
public final class SqlArrays {

    private SqlArrays() {}

    /// Returns the strings in sorted order, for binding as a SQL `text[]` parameter.
    public static String[] toArray(Collection<String> texts) {
        return texts.stream().sorted().toArray(String[]::new);
    }
}

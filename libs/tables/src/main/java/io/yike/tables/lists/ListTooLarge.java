package io.yike.tables.lists;

import java.io.IOException;

/// A file has more rows, units or bins than one import takes.
public final class ListTooLarge extends IOException {

    /// The most rows, units or bins of one import.
    public static final int LIMIT = 20_000;

    private static final long serialVersionUID = 1;

    /// @param things what there are too many of, such as `bins`
    public ListTooLarge(String things) {
        super("The file has more than 20,000 " + things);
    }
}

package io.yike.tables.lists;

import java.io.IOException;
import java.util.Locale;

/// A list cannot be read until the user changes it, or answers one of its [questions][FileQuestions].
public final class UnclearList extends IOException {

    private static final long serialVersionUID = 1;

    private final String field;
    private final String code;

    public UnclearList(String field, String code, String message) {
        super(message);
        this.field = field;
        this.code = code;
    }

    /// Creates the refusal of a file with more rows, units or bins than one import takes.
    public static UnclearList tooLarge(int limit, String things) {
        return new UnclearList(
                "body", "too_large", String.format(Locale.ROOT, "The file has more than %,d %s", limit, things));
    }

    /// The field or parameter that the problem is about.
    public String field() {
        return field;
    }

    public String code() {
        return code;
    }
}

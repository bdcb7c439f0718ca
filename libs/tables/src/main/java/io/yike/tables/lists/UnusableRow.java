package io.yike.tables.lists;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A row that an import leaves out. The web apps have a text for each reason.
public final class UnusableRow extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final @Nullable String field;
    private final String reason;

    public UnusableRow(String reason) {
        this(null, reason, null);
    }

    /// Creates the exception for an import whose response also names the field and explains the reason.
    public UnusableRow(@Nullable String field, String reason, @Nullable String explanation) {
        super(Objects.requireNonNullElse(explanation, reason), null, false, false);
        this.field = field;
        this.reason = reason;
    }

    public @Nullable String field() {
        return field;
    }

    public String reason() {
        return reason;
    }
}

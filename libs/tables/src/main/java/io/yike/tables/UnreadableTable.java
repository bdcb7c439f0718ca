package io.yike.tables;

import java.io.IOException;

/// A file that is no table with a heading that the import knows. Nothing of it has been read.
public final class UnreadableTable extends IOException {

    private final Kind kind;
    private final String detail;

    /// What it is instead.
    public enum Kind {
        /// Neither text in a known encoding nor a workbook.
        NOT_TEXT,
        /// A web page, which many tills save as `.xls`.
        WEB_PAGE,
        /// Of Excel 97 to 2003, or with a password.
        OLD_WORKBOOK,
        DAMAGED_WORKBOOK,
        /// More text than a workbook of its size can mean.
        TOO_LARGE,
        /// Several sheets could be meant.
        SEVERAL_SHEETS,
        /// No line names a column that the import knows.
        NO_HEADING,
        COLUMN_TWICE,
        /// The user assigned a column to a field that the import does not have.
        UNKNOWN_FIELD,
        /// The user chose an encoding that does not exist.
        UNKNOWN_ENCODING
    }

    UnreadableTable(Kind kind, String detail) {
        super(kind + (detail.isEmpty() ? "" : ": " + detail));
        this.kind = kind;
        this.detail = detail;
    }

    public Kind kind() {
        return kind;
    }

    /// Names of the sheets or columns in question; empty where there are none.
    public String detail() {
        return detail;
    }
}

package io.yike.tables;

/// The reason why a row cannot be split into cells.
public enum RowFlaw {
    /// The line is not valid in its format.
    MALFORMED,
    /// The row has more cells than the header, usually because a name contains the separator.
    TOO_MANY_CELLS,
    /// The row exceeds the length limit.
    TOO_LONG
}

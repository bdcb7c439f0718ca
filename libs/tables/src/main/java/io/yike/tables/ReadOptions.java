package io.yike.tables;

import java.nio.charset.Charset;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// How to read one file: the country's conventions, and the choices of the user who uploads it.
///
/// @param declared the encoding in the request's content type, or the one that the file names
/// @param encoding chosen by the user; null to detect it
/// @param decimalMark chosen by the user; null to detect it
/// @param columns chosen by the user, by position: a field, [#IGNORE] or [#AUTO]. Unless the list is empty, a file
///     is read whatever its headings are
public record ReadOptions(
        Conventions conventions,
        @Nullable Charset declared,
        @Nullable String encoding,
        @Nullable DecimalMark decimalMark,
        List<String> columns) {

    static final String AUTO = "auto";
    static final String IGNORE = "ignore";

    public ReadOptions {
        columns = List.copyOf(columns);
    }

    /// Creates options with no user choices, so that the encoding, decimal mark and columns are detected.
    /// @param country the ISO 3166-1 alpha-2 code of the country whose conventions apply
    public static ReadOptions in(String country) {
        return new ReadOptions(Conventions.of(country), null, null, null, List.of());
    }

    /// Returns a copy with the user's choices from an import request. An absent parameter is null.
    /// @param assigned the field of each column, separated by commas
    /// @param mark the decimal mark: `point` or `comma`
    public ReadOptions choosing(@Nullable String assigned, @Nullable String mark, @Nullable String charset) {
        return new ReadOptions(
                conventions,
                declared,
                charset,
                mark == null ? null : DecimalMark.valueOf(mark.toUpperCase(Locale.ROOT)),
                assigned == null ? List.of() : List.of(assigned.split(",", -1)));
    }

    public ReadOptions declaring(@Nullable Charset charset) {
        return new ReadOptions(conventions, charset, encoding, decimalMark, columns);
    }

    public ReadOptions withColumns(List<String> assigned) {
        return new ReadOptions(conventions, declared, encoding, decimalMark, assigned);
    }

    /// Returns the decimal mark to assume until the file's numbers show one.
    public DecimalMark likelyMark() {
        return decimalMark == null ? conventions.decimalMark() : decimalMark;
    }

    public boolean assignsColumns() {
        return !columns.isEmpty();
    }

    /// The user's choices, for the fingerprint of an idempotent request. Empty without any.
    public String choices() {
        return encoding == null && decimalMark == null && columns.isEmpty()
                ? ""
                : " " + encoding + " " + decimalMark + " " + columns;
    }
}

package io.yike.tables;

import java.nio.charset.Charset;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// How to read one file: the country's conventions, and the choices of the user who uploads it.
///
/// @param declared the encoding in the request's content type, which is often wrong; the content overrules it
/// @param encoding chosen by the user; null to detect it
/// @param decimalMark chosen by the user; null to detect it
/// @param columns chosen by the user, by position: a field, [#IGNORE] or [#AUTO]. Unless the list is empty, a file
///     is read whatever its headings are
/// @param allSheets whether to read every matching sheet of a workbook instead of refusing the file
public record ReadOptions(
        Conventions conventions,
        @Nullable Charset declared,
        @Nullable String encoding,
        @Nullable DecimalMark decimalMark,
        List<String> columns,
        boolean allSheets) {

    static final String AUTO = "auto";
    static final String IGNORE = "ignore";

    public ReadOptions {
        columns = List.copyOf(columns);
    }

    /// Detects everything.
    ///
    /// @param country ISO 3166-1 alpha-2
    public static ReadOptions in(String country) {
        return new ReadOptions(Conventions.of(country), null, null, null, List.of(), false);
    }

    /// With the request parameters that all imports share; null where one is absent.
    ///
    /// @param assigned separated by commas
    /// @param mark `point` or `comma`
    public ReadOptions choosing(@Nullable String assigned, @Nullable String mark, @Nullable String charset) {
        return new ReadOptions(
                conventions,
                declared,
                charset,
                mark == null ? null : DecimalMark.valueOf(mark.toUpperCase(Locale.ROOT)),
                assigned == null ? List.of() : List.of(assigned.split(",", -1)),
                allSheets);
    }

    public ReadOptions declaring(@Nullable Charset charset) {
        return new ReadOptions(conventions, charset, encoding, decimalMark, columns, allSheets);
    }

    public ReadOptions withAllSheets(boolean all) {
        return new ReadOptions(conventions, declared, encoding, decimalMark, columns, all);
    }

    public boolean assignsColumns() {
        return !columns.isEmpty();
    }

    /// The user's choices, for the fingerprint of an idempotent request. Empty without any, so that the keys of
    /// earlier releases still match.
    public String choices() {
        return encoding == null && decimalMark == null && columns.isEmpty()
                ? ""
                : " " + encoding + " " + decimalMark + " " + columns;
    }
}

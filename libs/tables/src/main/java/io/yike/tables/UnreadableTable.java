package io.yike.tables;

import java.io.IOException;

/// The file is not a table with a header that the import recognises. No row of it has been imported.
public final class UnreadableTable extends IOException {

    private final Kind kind;
    private final String detail;

    /// The reason why the file cannot be read.
    public enum Kind {
        /// A binary file that is no workbook.
        NOT_TEXT,
        /// Some bytes do not fit the chosen or detected encoding.
        ENCODING_UNCLEAR,
        /// A quote joins rows or is not closed, or text follows the closing quote.
        STRAY_QUOTE,
        /// A column that the import reads has a formula without a result.
        UNCALCULATED_FORMULA,
        /// An `.ods` file.
        OPEN_DOCUMENT,
        /// An HTML or XML file without a table.
        WEB_PAGE,
        /// An Excel 4 workbook of several sheets.
        OLD_WORKBOOK,
        /// A workbook that opens only with a password.
        PROTECTED_WORKBOOK,
        DAMAGED_WORKBOOK,
        /// A JSON or GeoJSON file with a syntax error, or one that ends early.
        DAMAGED_JSON,
        /// The workbook's content exceeds a size limit.
        TOO_LARGE,

        /// The file has neither a known heading nor two columns.
        NO_HEADING,
        COLUMN_TWICE,
        /// The user assigned a column to a field that the import does not have.
        UNKNOWN_FIELD,
        /// The user chose an encoding that does not exist.
        UNKNOWN_ENCODING
    }

    UnreadableTable(Kind kind, String detail) {
        this(kind, detail, describe(kind) + (detail.isEmpty() ? "" : ": " + detail));
    }

    private UnreadableTable(Kind kind, String detail, String message) {
        super(message);
        this.kind = kind;
        this.detail = detail;
    }

    /// Creates the exception for a fault in one line. The pages take the number from the start of the message.
    public static UnreadableTable atLine(Kind kind, long line) {
        return new UnreadableTable(kind, "", "Line " + line + ": " + describe(kind));
    }

    private static String describe(Kind kind) {
        return switch (kind) {
            case NOT_TEXT -> "The file is neither text nor a workbook";
            case ENCODING_UNCLEAR ->
                "The text does not decode; name its encoding in the parameter encoding, or save the file as .xlsx";
            case STRAY_QUOTE ->
                "A quote is not closed or stands in the wrong place; correct it, or save the file as .xlsx";
            case UNCALCULATED_FORMULA -> "A formula has no result; open the file in a spreadsheet and save it again";
            case OPEN_DOCUMENT -> "The file is an OpenDocument spreadsheet; save it as .xlsx";
            case WEB_PAGE -> "The file is a web page without a table";
            case OLD_WORKBOOK -> "The workbook's format is too old; save it as .xlsx";
            case PROTECTED_WORKBOOK -> "The workbook has a password; save it without one";
            case DAMAGED_WORKBOOK -> "The workbook is damaged or incomplete; save it again";
            case DAMAGED_JSON -> "The JSON is damaged or incomplete; export it again";
            case TOO_LARGE -> "The workbook's content is too large; split it, or save it as CSV";

            case NO_HEADING -> "The file has no table";
            case COLUMN_TWICE -> "A column occurs twice";
            case UNKNOWN_FIELD -> "A column is assigned to an unknown field";
            case UNKNOWN_ENCODING -> "The encoding is unknown";
        };
    }

    public Kind kind() {
        return kind;
    }

    /// Returns the names of the affected sheets or columns, or the exceeded limit, or an empty string.
    public String detail() {
        return detail;
    }
}

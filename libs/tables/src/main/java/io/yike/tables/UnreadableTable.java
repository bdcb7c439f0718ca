package io.yike.tables;

import java.io.IOException;

/// The file is not a table with a header that the import recognises. No row of it has been imported.
public final class UnreadableTable extends IOException {

    private final Kind kind;
    private final String detail;

    /// The reason why the file cannot be read.
    public enum Kind {
        /// The file is neither text in a known encoding nor a workbook.
        NOT_TEXT,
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
        /// More than one sheet has matching columns.
        SEVERAL_SHEETS,
        /// No line contains a known column heading.
        NO_HEADING,
        COLUMN_TWICE,
        /// The user assigned a column to a field that the import does not have.
        UNKNOWN_FIELD,
        /// The user chose an encoding that does not exist.
        UNKNOWN_ENCODING
    }

    UnreadableTable(Kind kind, String detail) {
        super(describe(kind) + (detail.isEmpty() ? "" : ": " + detail));
        this.kind = kind;
        this.detail = detail;
    }

    private static String describe(Kind kind) {
        return switch (kind) {
            case NOT_TEXT -> "The file is neither text in a known encoding nor a workbook";
            case WEB_PAGE -> "The file is a web page without a table";
            case OLD_WORKBOOK -> "The workbook's format is too old; save it as .xlsx";
            case PROTECTED_WORKBOOK -> "The workbook has a password; save it without one";
            case DAMAGED_WORKBOOK -> "The workbook is damaged or incomplete; save it again";
            case DAMAGED_JSON -> "The JSON is damaged or incomplete; export it again";
            case TOO_LARGE -> "The workbook's content is too large; split it, or save it as CSV";
            case SEVERAL_SHEETS -> "Several sheets have matching columns";
            case NO_HEADING -> "No line has a known column heading";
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

    /// Returns the [#detail], or else a sentence about the cause.
    public String explanation() {
        return detail.isEmpty() ? describe(kind) : detail;
    }
}

package io.yike.tables;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// How a file was read, for the preview of an import. The API uses the same field names.
/// @param encoding the file's encoding; null for a workbook that stores Unicode
/// @param encodings the encodings that the user can choose instead
/// @param decimalMark `point` or `comma`
/// @param headingLine the header's line number, counted from 1; 0 if the file has no header
/// @param fields the fields to which a column can be assigned
/// @param skippedRows the first of the `skippedCount` skipped rows, in file order
public record TableReading(
        @Nullable String encoding,
        List<String> encodings,
        String decimalMark,
        long headingLine,
        List<String> fields,
        List<Column> columns,
        List<SampleRow> sampleRows,
        long skippedCount,
        List<SkippedRow> skippedRows) {

    /// A column of the file.
    ///
    /// @param field null if the column is ignored
    /// @param example its first value
    public record Column(String heading, @Nullable String field, String example) {}

    /// A row as the import understood it.
    public record SampleRow(long line, Map<String, String> values) {}

    /// A row that is not blank and was left out.
    public record SkippedRow(long line, String reason, String text) {}

    /// Returns a copy with other fields and columns, for an import whose internal fields differ from those that
    /// users see.
    public TableReading with(List<String> shownFields, List<Column> shownColumns) {
        return new TableReading(
                encoding,
                encodings,
                decimalMark,
                headingLine,
                shownFields,
                shownColumns,
                sampleRows,
                skippedCount,
                skippedRows);
    }
}

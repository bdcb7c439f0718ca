package io.yike.tables.wire;

import io.yike.contracts.common.model.TableColumnJson;
import io.yike.contracts.common.model.TableReadingJson;
import io.yike.contracts.common.model.TableSampleRowJson;
import io.yike.contracts.common.model.TableSkippedRowJson;
import io.yike.tables.TableReading;

/// Converts the report of how an imported file was parsed to its API form.
public final class TableReadings {

    private TableReadings() {}

    public static TableReadingJson json(TableReading reading) {
        return new TableReadingJson()
                .encoding(reading.encoding())
                .encodings(reading.encodings())
                .decimalMark(reading.decimalMark())
                .headingLine(reading.headingLine())
                .fields(reading.fields())
                .columns(reading.columns().stream()
                        .map(column -> new TableColumnJson(column.heading(), column.example()).field(column.field()))
                        .toList())
                .sampleRows(reading.sampleRows().stream()
                        .map(row -> new TableSampleRowJson(row.line(), row.values()))
                        .toList())
                .skippedCount(reading.skippedCount())
                .skippedRows(reading.skippedRows().stream()
                        .map(row -> new TableSkippedRowJson(row.line(), row.reason(), row.text()))
                        .toList());
    }
}

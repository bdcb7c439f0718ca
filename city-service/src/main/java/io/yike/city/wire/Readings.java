package io.yike.city.wire;

import io.yike.contracts.city.model.TableColumnJson;
import io.yike.contracts.city.model.TableReadingJson;
import io.yike.contracts.city.model.TableSampleRowJson;
import io.yike.contracts.city.model.TableSkippedRowJson;
import io.yike.tables.TableReading;

/// How a file was read, as JSON.
public final class Readings {

    private Readings() {}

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

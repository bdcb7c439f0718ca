package io.yike.tables.wire;

import io.yike.contracts.common.model.ImportExampleJson;
import io.yike.contracts.common.model.ImportOptionJson;
import io.yike.contracts.common.model.ImportQuestionJson;
import io.yike.contracts.common.model.TableColumnJson;
import io.yike.contracts.common.model.TableReadingJson;
import io.yike.contracts.common.model.TableSampleRowJson;
import io.yike.contracts.common.model.TableSkippedRowJson;
import io.yike.tables.TableReading;
import io.yike.tables.lists.ImportQuestion;
import java.util.List;

/// Converts how a file was read, and the questions about it, to their API form.
public final class TableReadings {

    private TableReadings() {}

    public static List<ImportQuestionJson> json(List<ImportQuestion> questions) {
        return questions.stream()
                .map(question -> new ImportQuestionJson(
                                question.parameter(),
                                question.options().stream()
                                        .map(TableReadings::json)
                                        .toList())
                        .answer(question.answer()))
                .toList();
    }

    private static ImportOptionJson json(ImportQuestion.Option option) {
        return new ImportOptionJson(
                option.value(),
                option.label(),
                option.examples().stream()
                        .map(row -> new ImportExampleJson(row.name(), row.value()))
                        .toList());
    }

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

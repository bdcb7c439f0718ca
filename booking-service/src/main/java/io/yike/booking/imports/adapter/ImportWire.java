package io.yike.booking.imports.adapter;

import io.yike.booking.imports.ImportCounts;
import io.yike.booking.imports.ImportList;
import io.yike.contracts.booking.model.FacilityImportExampleJson;
import io.yike.contracts.booking.model.FacilityImportJson;
import io.yike.contracts.booking.model.FacilityImportOptionJson;
import io.yike.contracts.booking.model.FacilityImportQuestionJson;
import io.yike.tables.lists.ImportQuestion;
import io.yike.tables.lists.ImportQuestion.Option;
import io.yike.tables.wire.TableReadings;

/// Maps the report of an import to its API type.
final class ImportWire {

    private ImportWire() {}

    static FacilityImportJson report(ImportList.Report report) {
        ImportCounts counts = report.counts();
        return new FacilityImportJson(
                        counts.added(),
                        counts.changed(),
                        counts.unchanged(),
                        report.questions().stream().map(ImportWire::question).toList(),
                        TableReadings.json(report.reading()))
                .unitsAdded(counts.unitsAdded());
    }

    private static FacilityImportQuestionJson question(ImportQuestion question) {
        return new FacilityImportQuestionJson(
                        question.parameter(),
                        question.options().stream().map(ImportWire::option).toList())
                .answer(question.answer());
    }

    private static FacilityImportOptionJson option(Option option) {
        return new FacilityImportOptionJson(
                option.value(),
                option.label(),
                option.examples().stream()
                        .map(example -> new FacilityImportExampleJson(example.name(), example.value()))
                        .toList());
    }
}

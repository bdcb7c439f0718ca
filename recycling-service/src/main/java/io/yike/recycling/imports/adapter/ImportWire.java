package io.yike.recycling.imports.adapter;

import io.yike.contracts.recycling.model.ImportedBinsJson;
import io.yike.contracts.recycling.model.ImportedMaterialJson;
import io.yike.contracts.recycling.model.RecyclingImportExampleJson;
import io.yike.contracts.recycling.model.RecyclingImportJson;
import io.yike.contracts.recycling.model.RecyclingImportOptionJson;
import io.yike.contracts.recycling.model.RecyclingImportQuestionJson;
import io.yike.recycling.imports.ImportReport;
import io.yike.recycling.wire.Wire;
import io.yike.tables.lists.ImportQuestion;
import io.yike.tables.lists.ImportQuestion.Option;
import io.yike.tables.wire.TableReadings;

/// Maps the report of an import to its API type.
final class ImportWire {

    private ImportWire() {}

    static RecyclingImportJson report(ImportReport report) {
        ImportReport.Bins bins = report.bins();
        return new RecyclingImportJson(
                        report.added(),
                        report.changed(),
                        report.unchanged(),
                        report.questions().stream().map(ImportWire::question).toList(),
                        TableReadings.json(report.reading()))
                .bins(bins == null ? null : bins(bins));
    }

    private static ImportedBinsJson bins(ImportReport.Bins bins) {
        return new ImportedBinsJson(
                bins.added(),
                bins.sensors(),
                bins.materials().stream()
                        .map(each -> new ImportedMaterialJson(
                                        each.material().code(),
                                        Wire.material(each.material().family()),
                                        each.isNew(),
                                        each.bins(),
                                        each.binsPerDay())
                                .name(each.material().name())
                                .secondName(each.material().secondName()))
                        .toList(),
                bins.places().stream().map(Wire::point).toList());
    }

    private static RecyclingImportQuestionJson question(ImportQuestion question) {
        return new RecyclingImportQuestionJson(
                        question.parameter(),
                        question.options().stream().map(ImportWire::option).toList())
                .answer(question.answer());
    }

    private static RecyclingImportOptionJson option(Option option) {
        return new RecyclingImportOptionJson(
                option.value(),
                option.label(),
                option.examples().stream()
                        .map(example -> new RecyclingImportExampleJson(example.name(), example.value()))
                        .toList());
    }
}

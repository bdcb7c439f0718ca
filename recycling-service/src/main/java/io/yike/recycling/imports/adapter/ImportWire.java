package io.yike.recycling.imports.adapter;

import io.yike.contracts.recycling.model.ImportedBinsJson;
import io.yike.contracts.recycling.model.ImportedMaterialJson;
import io.yike.contracts.recycling.model.RecyclingImportJson;
import io.yike.contracts.recycling.model.RecyclingImportQuestionJson;
import io.yike.recycling.imports.ImportReport;
import io.yike.recycling.wire.Wire;
import io.yike.tables.wire.TableReadings;
import java.util.List;
import tools.jackson.databind.json.JsonMapper;

/// Maps the report of an import to its API type.
final class ImportWire {

    private ImportWire() {}

    static RecyclingImportJson report(ImportReport report, JsonMapper json) {
        ImportReport.Bins bins = report.bins();
        return new RecyclingImportJson(
                        report.added(),
                        report.changed(),
                        report.unchanged(),
                        List.of(json.convertValue(report.questions(), RecyclingImportQuestionJson[].class)),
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
}

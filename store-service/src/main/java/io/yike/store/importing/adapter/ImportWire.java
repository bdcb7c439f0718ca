package io.yike.store.importing.adapter;

import static io.yike.kit.wire.WireValues.time;
import static io.yike.kit.wire.WireValues.timeOrNull;
import static io.yike.kit.wire.WireValues.wireValue;

import io.yike.contracts.store.model.ImportChangesJson;
import io.yike.contracts.store.model.ImportDoubtJson;
import io.yike.contracts.store.model.ImportErrorJson;
import io.yike.contracts.store.model.ImportMainErrorJson;
import io.yike.contracts.store.model.ImportOutcomeJson;
import io.yike.contracts.store.model.ImportedCategoryJson;
import io.yike.contracts.store.model.ImportedGoodsJson;
import io.yike.contracts.store.model.ItemFileColumnJson;
import io.yike.contracts.store.model.ItemFileReadingJson;
import io.yike.contracts.store.model.ItemFileSampleRowJson;
import io.yike.contracts.store.model.ItemFileSkippedRowJson;
import io.yike.contracts.store.model.ItemFileUnitJson;
import io.yike.contracts.store.model.ItemImportJson;
import io.yike.contracts.store.model.PriceMoveJson;
import io.yike.store.importing.ImportDoubt;
import io.yike.store.importing.ImportReport;
import io.yike.store.importing.ItemImports;
import io.yike.store.importing.ItemImports.ItemImport;
import io.yike.store.importing.ItemImports.LineError;
import io.yike.store.importing.reading.LineProblems;
import io.yike.store.importing.reading.TillRows;
import io.yike.store.importing.reading.Units;
import io.yike.store.registering.domain.Licence;
import io.yike.store.wire.Wire;
import io.yike.tables.TableReading;
import io.yike.tables.wire.TableReadings;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Converts imports to JSON.
final class ImportWire {

    private static final int ERRORS_SHOWN = 100;

    private ImportWire() {}

    /// Returns the import with its first errors and its main error.
    static ItemImportJson withErrors(ItemImport found, ItemImports imports, Locale language) {
        return json(found, imports.errors(found.id(), 0, ERRORS_SHOWN), language)
                .mainError(imports.findMainError(found)
                        .map(main -> new ImportMainErrorJson(main.first().code(), main.lines())
                                .column(headingOf(
                                        main.first().field(), found.report().reading()))
                                .message(LineProblems.text(main.first(), language)))
                        .orElse(null));
    }

    /// Returns the heading of the column that a field was read from. For a SKU, that is the first code that is filled.
    private static @Nullable String headingOf(@Nullable String field, @Nullable TableReading reading) {
        if (field == null || reading == null) {
            return null;
        }
        return (field.equals("sku") ? TillRows.CODES : List.of(field))
                .stream()
                        .flatMap(source -> reading.columns().stream().filter(column -> source.equals(column.field())))
                        .min(Comparator.comparing(column -> column.example().isEmpty()))
                        .map(TableReading.Column::heading)
                        .orElse(null);
    }

    private static ImportDoubtJson doubt(ImportDoubt doubt) {
        return new ImportDoubtJson(doubt.line(), doubt.name(), wireValue(doubt.reason()))
                .category(doubt.category())
                .licence(doubt.licence() == null ? null : Wire.licence(doubt.licence()))
                .licenceEvidence(doubt.evidence() == null ? null : wireValue(doubt.evidence()));
    }

    static ItemImportJson json(ItemImport found, List<LineError> errors, Locale language) {
        ImportReport report = found.report();
        ItemImportJson json = new ItemImportJson()
                .id(found.id())
                .state(ItemImportJson.StateEnum.fromValue(wireValue(found.state())))
                .lines(found.lines())
                .accepted(found.lines() - found.rejected())
                .rejected(found.rejected())
                .errors(errors.stream().map(error -> json(error, language)).toList())
                .startedAt(time(found.startedAt()))
                .finishedAt(timeOrNull(found.finishedAt()));
        if (found.isDryRun()) {
            json.trial(true);
        }
        if (!report.ignored().isEmpty()) {
            json.ignoredColumns(report.ignored());
        }
        if (report.priceUnit() != null) {
            json.priceUnit(ItemImportJson.PriceUnitEnum.fromValue(report.priceUnit()));
        }
        if (report.reading() != null) {
            json.reading(reading(report.reading()));
        }
        if (report.questions() != null) {
            json.questions(TableReadings.json(report.questions()));
        }
        if (report.units() != null) {
            json.units(report.units().stream().map(ImportWire::unit).toList());
        }
        return report.changes() == null ? json : json.changes(changes(report.changes()));
    }

    private static ImportOutcomeJson outcome(ImportReport.SaleForecast outcome) {
        return new ImportOutcomeJson(
                outcome.onSale(),
                outcome.offSale(),
                outcome.soldOut(),
                outcome.restricted(),
                outcome.withoutPrice(),
                outcome.repeated(),
                outcome.first().stream()
                        .map(goods -> new ImportedGoodsJson(
                                        goods.name(), Wire.money(goods.price()), Wire.unit(goods.weighed()))
                                .size(goods.size())
                                .category(goods.category()))
                        .toList());
    }

    static ItemFileUnitJson unit(ImportReport.UnitReading unit) {
        return new ItemFileUnitJson(unit.text(), Wire.unit(unit.grams() != Units.PIECE), unit.rows())
                .grams(unit.grams() > 0 ? unit.grams() : null)
                .measureGrams(Units.measure(unit.text()))
                .asSize(unit.asSize() ? Boolean.TRUE : null)
                .chosen(unit.chosen() ? Boolean.TRUE : null);
    }

    static ItemFileReadingJson reading(TableReading reading) {
        return new ItemFileReadingJson()
                .encoding(reading.encoding())
                .encodings(reading.encodings())
                .decimalMark(reading.decimalMark())
                .headingLine(reading.headingLine())
                .fields(reading.fields())
                .columns(reading.columns().stream()
                        .map(column -> new ItemFileColumnJson(column.heading(), column.example()).field(column.field()))
                        .toList())
                .sampleRows(reading.sampleRows().stream()
                        .map(row -> new ItemFileSampleRowJson(row.line(), row.values()))
                        .toList())
                .skippedCount(reading.skippedCount())
                .skippedRows(reading.skippedRows().stream()
                        .map(row -> new ItemFileSkippedRowJson(row.line(), row.reason(), row.text()))
                        .toList());
    }

    static ImportChangesJson changes(ImportReport.Changes changes) {
        ImportReport.Doubts doubts =
                Objects.requireNonNullElse(changes.doubts(), new ImportReport.Doubts(0, 0, List.of()));
        return new ImportChangesJson(
                        changes.added(),
                        changes.absent(),
                        changes.priceMoves(),
                        changes.prices().stream()
                                .map(move -> new PriceMoveJson(
                                        move.sku(), move.name(), Wire.money(move.before()), Wire.money(move.after())))
                                .toList())
                .categories(Objects.requireNonNullElse(changes.categories(), List.<ImportReport.Category>of()).stream()
                        .map(ImportWire::category)
                        .toList())
                .outcome(changes.outcome() == null ? null : outcome(changes.outcome()))
                .differences(changes.differences() == null ? null : DifferencesWire.wire(changes.differences()))
                .doubtCount(doubts.count())
                .heldBack(doubts.heldBack())
                .doubts(doubts.first().stream().map(ImportWire::doubt).toList())
                .waivedLicences(Objects.requireNonNullElse(changes.waived(), List.<Licence>of()).stream()
                        .map(Wire::licence)
                        .toList());
    }

    private static ImportedCategoryJson category(ImportReport.Category category) {
        return new ImportedCategoryJson(category.name())
                .licence(category.licence() == null ? null : Wire.licence(category.licence()))
                .ageRestricted(category.ageRestricted())
                .suggestedLicence(category.suggested() == null ? null : Wire.licence(category.suggested()))
                .answered(category.answered());
    }

    static ImportErrorJson json(LineError error, Locale language) {
        return new ImportErrorJson(error.line(), error.code())
                .field(error.field())
                .message(LineProblems.text(error, language));
    }
}

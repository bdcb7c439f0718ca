package io.yike.store.importing.adapter;

import io.yike.contracts.store.api.ImportsApi;
import io.yike.contracts.store.model.BranchImportJson;
import io.yike.contracts.store.model.CatalogueImportJson;
import io.yike.contracts.store.model.CatalogueProgressJson;
import io.yike.kit.problem.FieldProblem;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.security.CurrentCaller;
import io.yike.store.importing.Catalogue;
import io.yike.store.importing.GoodsRequest;
import io.yike.store.importing.ImportCatalogue;
import io.yike.store.importing.ImportCatalogue.BranchImport;
import io.yike.store.importing.ImportItems;
import io.yike.store.importing.ImportLines;
import io.yike.store.importing.ImportMode;
import io.yike.store.importing.ImportReport;
import io.yike.store.importing.ItemImports;
import io.yike.store.importing.ItemImports.ItemImport;
import io.yike.store.importing.ItemImports.LineError;
import io.yike.store.importing.SummedChanges;
import io.yike.store.importing.reading.CatalogueFile;
import io.yike.store.inventory.Items;
import io.yike.store.registering.StoreAccess;
import io.yike.store.registering.domain.Store;
import io.yike.store.words.LanguageWords;
import io.yike.tables.wire.TableReadings;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.springframework.validation.annotation.Validated;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.json.JsonMapper;

/// Runs a chain's catalogue that [ImportsController] has received, and reports its progress and result.
@RestController
@Validated
class CatalogueImports {

    private static final int ERRORS_SHOWN = 100;
    private static final int PROBLEMS_SHOWN = 20;

    /// The SKUs of this many stores show whether a file only updates known items.
    private static final int STORES_LOOKED_UP = 3;

    private final ImportCatalogue importCatalogue;
    private final ImportItems importItems;
    private final ItemImports imports;
    private final Items items;
    private final LanguageWords words;
    private final StoreAccess access;
    private final CurrentCaller currentCaller;
    private final JsonMapper json;

    CatalogueImports(
            ImportCatalogue importCatalogue,
            ImportItems importItems,
            ItemImports imports,
            Items items,
            LanguageWords words,
            StoreAccess access,
            CurrentCaller currentCaller,
            JsonMapper json) {
        this.importCatalogue = importCatalogue;
        this.importItems = importItems;
        this.imports = imports;
        this.items = items;
        this.words = words;
        this.access = access;
        this.currentCaller = currentCaller;
        this.json = json;
    }

    @GetMapping(
            path = ImportsApi.PATH_GET_CATALOGUE_PROGRESS,
            produces = {"application/json", "application/problem+json"})
    CatalogueProgressJson getCatalogueProgress(
            @PathVariable("chainId") UUID chainId,
            @RequestParam("key") @Pattern(regexp = "^[\\x21-\\x7E]+$") @Size(min = 8, max = 128) String key) {
        access.requireChain(chainId);
        return new CatalogueProgressJson(
                importCatalogue.countFinished(chainId, currentCaller.get().keyScope(), key));
    }

    CatalogueImportJson run(UUID chainId, GoodsFile upload, GoodsRequest request, int maxStores, Locale language)
            throws IOException {
        List<Store> stores = importCatalogue.listStores(chainId);
        var file = new CatalogueFile(
                upload.path(),
                upload.options(),
                words.headings(),
                stores,
                sku -> stores.stream()
                        .limit(STORES_LOOKED_UP)
                        .anyMatch(store -> items.find(store.id(), sku).isPresent()));
        if (!upload.isNdjson() && !request.isDryRun()) {
            raiseQuestions(file, request.mode());
        }
        try (Catalogue catalogue = upload.isNdjson() ? file.openNdjson(json) : file.openTable()) {
            check(catalogue);
            return result(
                    catalogue,
                    importCatalogue.run(catalogue, request, maxStores, upload.progress()),
                    request,
                    language);
        }
    }

    private void raiseQuestions(CatalogueFile file, ImportMode mode) throws IOException {
        List<Store> asked = file.stores().stream()
                .filter(store -> importItems.mayAsk(store.id(), mode))
                .toList();
        if (asked.isEmpty()) {
            return;
        }
        try (Catalogue catalogue = file.openTable()) {
            for (Store store :
                    catalogue.covered().stream().filter(asked::contains).toList()) {
                try (ImportLines lines = catalogue.open(store)) {
                    importItems.raiseQuestions(store.id(), lines, mode);
                }
            }
        }
    }

    private void check(Catalogue catalogue) throws IOException {
        long excess = importCatalogue.excessItems(catalogue);
        if (excess > 0) {
            String detail = String.format(Locale.ROOT, "The stores would have %,d items too many", excess);
            throw new ProblemException(
                    new Problem(413, "shelves_full", "The file exceeds the item capacity", detail, List.of(), null));
        }
        if (catalogue.covered().stream()
                .limit(STORES_LOOKED_UP)
                .anyMatch(store -> importItems.areInOtherUnit(store.id(), catalogue.detectedPrices()))) {
            throw ImportsController.otherUnit();
        }
    }

    private CatalogueImportJson result(
            Catalogue catalogue, List<BranchImport> branches, GoodsRequest request, Locale language) {
        Catalogue.Leftovers leftovers = catalogue.leftovers();
        List<ItemImport> ended = branches.stream().map(BranchImport::ended).toList();
        List<LineError> errors = firstErrors(leftovers.errors(), ended);
        long accepted =
                ended.stream().mapToLong(each -> each.lines() - each.rejected()).sum();
        long rejected = ended.stream().mapToLong(ItemImport::rejected).sum() + leftovers.unknownBranchRows();
        if (accepted == 0 && !request.isDryRun()) {
            List<FieldProblem> first = errors.stream()
                    .limit(PROBLEMS_SHOWN)
                    .map(error -> ImportsController.problem(error, language))
                    .toList();
            String detail = branches.isEmpty() ? "The file covers no store of the chain" : null;
            throw new ProblemException(
                    new Problem(422, "nothing_imported", "No line of the file was imported", detail, first, null));
        }
        ImportReport report =
                catalogue.report().asking(request.mode().questions().list());
        List<ImportReport.Changes> changes = ended.stream()
                .flatMap(each -> Stream.ofNullable(each.report().changes()))
                .toList();
        return new CatalogueImportJson(
                        catalogue.covered().size(),
                        accepted + rejected,
                        accepted,
                        rejected,
                        errors.stream()
                                .map(error -> ImportWire.json(error, language))
                                .toList(),
                        leftovers.unknownBranchRows(),
                        leftovers.unknownBranches(),
                        leftovers.ignoredStockRows(),
                        branches.stream().map(CatalogueImports::wire).toList())
                .priceUnit(report.priceUnit())
                .changes(changes.isEmpty() ? null : ImportWire.changes(SummedChanges.of(changes)))
                .reading(report.reading() == null ? null : ImportWire.reading(report.reading()))
                .questions(report.questions() == null ? null : TableReadings.json(report.questions()))
                .units(
                        report.units() == null
                                ? null
                                : report.units().stream().map(ImportWire::unit).toList());
    }

    /// A row for all stores is listed once, however many of them reject it.
    private List<LineError> firstErrors(List<LineError> ofFile, List<ItemImport> ended) {
        NavigableMap<Long, LineError> byLine = new TreeMap<>();
        Stream.concat(
                        ofFile.stream(),
                        ended.stream()
                                .filter(each -> each.rejected() > 0)
                                .flatMap(each -> imports.errors(each.id(), 0, ERRORS_SHOWN).stream()))
                .forEach(error -> {
                    byLine.putIfAbsent(error.line(), error);
                    if (byLine.size() > ERRORS_SHOWN) {
                        byLine.pollLastEntry();
                    }
                });
        return List.copyOf(byLine.values());
    }

    private static BranchImportJson wire(BranchImport branch) {
        Store store = branch.store();
        ItemImport ended = branch.ended();
        ImportReport.Changes changes = ended.report().changes();
        return new BranchImportJson(
                        store.id(),
                        store.profile().name(),
                        ended.id(),
                        ended.lines() - ended.rejected(),
                        ended.rejected())
                .reference(store.profile().reference())
                .added(changes == null ? null : changes.added())
                .dropped(
                        changes == null || changes.differences() == null
                                ? null
                                : changes.differences().dropped());
    }
}

package io.yike.store.importing.adapter;

import static io.yike.kit.wire.WireValues.constant;

import io.yike.contracts.store.api.ImportsApi;
import io.yike.contracts.store.model.ItemImportJson;
import io.yike.facts.CityFacts;
import io.yike.kit.compute.LongComputation;
import io.yike.kit.problem.BodyTooLarge;
import io.yike.kit.problem.FieldProblem;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.security.CurrentCaller;
import io.yike.store.StoreSettings;
import io.yike.store.importing.ImportCatalogue.CatalogueRequest;
import io.yike.store.importing.ImportItems;
import io.yike.store.importing.ImportItems.ReadOutcome;
import io.yike.store.importing.ImportItems.StartOutcome;
import io.yike.store.importing.ImportLines;
import io.yike.store.importing.ImportMode;
import io.yike.store.importing.ImportReview;
import io.yike.store.importing.ItemImports;
import io.yike.store.importing.ItemImports.ItemImport;
import io.yike.store.importing.ItemImports.LineError;
import io.yike.store.importing.reading.ImportOptions;
import io.yike.store.importing.reading.ItemColumns;
import io.yike.store.importing.reading.ItemTable;
import io.yike.store.importing.reading.LineProblems;
import io.yike.store.importing.reading.NdjsonLines;
import io.yike.store.importing.reading.UnitChoices;
import io.yike.store.inventory.Items;
import io.yike.store.inventory.TillContacts;
import io.yike.store.inventory.domain.StockSource;
import io.yike.store.registering.StoreAccess;
import io.yike.store.registering.domain.Licence;
import io.yike.store.registering.domain.Store;
import io.yike.store.words.LanguageWords;
import io.yike.tables.MoneyUnit;
import io.yike.tables.ReadOptions;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.io.IOException;
import java.net.URI;
import java.time.Clock;
import java.time.OffsetDateTime;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.format.annotation.DateTimeFormat;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.validation.annotation.Validated;
import org.springframework.web.HttpMediaTypeNotSupportedException;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.json.JsonMapper;

/// Receives import files over HTTP and streams them to disk. It uses the generated paths but not the generated
/// interface, which would hold the whole body in memory. A store's file and a chain's catalogue take the same options.
@RestController
@Validated
class ImportsController {

    private static final String NO_LICENCE = "none:";

    /// An import also waits for the database. With fewer threads, small files would wait for a few large ones.
    private static final LongComputation IMPORTS = new LongComputation("item-import", 8);

    private static final int PROBLEMS_SHOWN = 20;
    private static final MediaType NDJSON = new MediaType("application", "x-ndjson");

    /// The accepted content types. The real format is detected from the content, because browsers on Windows send CSV
    /// with Excel's type.
    private static final List<MediaType> TABLES = List.of(
            new MediaType("text", "csv"),
            new MediaType("text", "tab-separated-values"),
            new MediaType("application", "vnd.ms-excel"),
            new MediaType("application", "vnd.openxmlformats-officedocument.spreadsheetml.sheet"),
            NDJSON);

    private final ImportItems importItems;
    private final CatalogueImports catalogues;
    private final ItemImports imports;
    private final Items items;
    private final TillContacts tillContacts;
    private final LanguageWords words;
    private final StoreAccess access;
    private final CurrentCaller currentCaller;
    private final StoreSettings settings;
    private final CityFacts city;
    private final JsonMapper json;
    private final Clock clock;

    ImportsController(
            ImportItems importItems,
            CatalogueImports catalogues,
            ItemImports imports,
            Items items,
            TillContacts tillContacts,
            LanguageWords words,
            StoreAccess access,
            CurrentCaller currentCaller,
            StoreSettings settings,
            CityFacts city,
            JsonMapper json,
            Clock clock) {
        this.importItems = importItems;
        this.catalogues = catalogues;
        this.imports = imports;
        this.items = items;
        this.tillContacts = tillContacts;
        this.words = words;
        this.access = access;
        this.currentCaller = currentCaller;
        this.settings = settings;
        this.city = city;
        this.json = json;
        this.clock = clock;
    }

    @PostMapping(
            path = {
                ImportsApi.PATH_IMPORT_ITEMS,
                ImportsApi.PATH_TRY_IMPORT,
                ImportsApi.PATH_IMPORT_CATALOGUE,
                ImportsApi.PATH_TRY_CATALOGUE
            },
            produces = {"application/json", "application/problem+json"})
    ResponseEntity<?> importItems(
            @PathVariable(value = "storeId", required = false) @Nullable UUID storeId,
            @PathVariable(value = "chainId", required = false) @Nullable UUID chainId,
            @RequestHeader("Idempotency-Key") @Pattern(regexp = "^[\\x21-\\x7E]+$") @Size(min = 8, max = 128) String key,
            @RequestHeader(value = HttpHeaders.CONTENT_TYPE, required = false) @Nullable MediaType contentType,
            @RequestHeader(value = HttpHeaders.ACCEPT_LANGUAGE, required = false) @Nullable String language,
            @RequestParam(value = "priceUnit", required = false) @Pattern(regexp = "major|minor") @Nullable String priceUnit,
            @RequestParam(value = "countedAt", required = false)
                    @DateTimeFormat(iso = DateTimeFormat.ISO.DATE_TIME)
                    @Nullable OffsetDateTime countedAt,
            @RequestParam(value = "columns", required = false)
                    @Pattern(regexp = "[A-Za-z,]+") @Size(max = 4000) @Nullable String columns,
            @RequestParam(value = "decimalMark", required = false) @Pattern(regexp = "point|comma") @Nullable String decimalMark,
            @RequestParam(value = "encoding", required = false)
                    @Pattern(regexp = "[A-Za-z0-9_-]+") @Size(max = 40) @Nullable String encoding,
            @RequestParam(value = "licences", required = false) @Size(max = 2000) @Nullable String licences,
            @RequestParam(value = "units", required = false) @Size(max = 2000) @Nullable String units,
            @RequestParam(value = "review", required = false) @Nullable Boolean review,
            @RequestParam(value = "confirmedLines", required = false)
                    @Pattern(regexp = "[0-9,]+") @Size(max = 5000) @Nullable String confirmedLines,
            @RequestParam(value = "lineLicences", required = false) @Size(max = 2000) @Nullable String lineLicences,
            @RequestParam(value = "sheet", required = false) @Size(max = 200) @Nullable String sheet,
            @RequestParam(value = "branch", required = false) @Size(max = 200) @Nullable String branch,
            @RequestParam(value = "priceColumn", required = false) @Pattern(regexp = "[0-9]{1,3}") @Nullable String priceColumn,
            @RequestParam(value = "nameColumn", required = false) @Pattern(regexp = "[0-9]{1,3}") @Nullable String nameColumn,
            @RequestParam(value = "discount", required = false)
                    @Pattern(regexp = "none|[0-9]{1,3}:(price|percent|amount|share|rows)")
                    @Nullable String discount,
            @RequestParam(value = "visibilityColumn", required = false) @Pattern(regexp = "[0-9]{1,3}") @Nullable String visibilityColumn,
            @RequestParam(value = "soldBy", required = false) @Pattern(regexp = "flag|unit") @Nullable String soldBy,
            @RequestParam(value = "addTax", required = false)
                    @Pattern(regexp = "rows|[0-9]{1,2}(\\.[0-9]{1,3})?")
                    @Nullable String addTax,
            @RequestParam(value = "uncounted", required = false) @Pattern(regexp = "missing|all") @Nullable String uncounted,
            @RequestParam(value = "ask", required = false) @Nullable Boolean ask,
            @RequestParam(value = "stockSource", required = false)
                    @Pattern(regexp = "shelf|till|till_recounted") @Nullable String stockSource,
            @RequestParam(value = "dropAbsent", required = false) @Nullable Boolean dropAbsent,
            @RequestParam(value = "maxBranches", required = false) @Min(1) @Max(100_000) @Nullable Integer maxBranches,
            HttpServletRequest request)
            throws IOException, HttpMediaTypeNotSupportedException {
        Store store = storeId == null ? null : access.editable(storeId);
        if (chainId != null) {
            access.requireChain(chainId);
        }
        if (contentType == null || TABLES.stream().noneMatch(contentType::equalsTypeAndSubtype)) {
            throw new HttpMediaTypeNotSupportedException(contentType, TABLES);
        }
        boolean isDryRun = request.getRequestURI().endsWith("/import-trials");
        Map<String, String> fileAnswers = new TreeMap<>();
        fileAnswers.compute("sheet", (_, _) -> sheet);
        fileAnswers.compute("branch", (_, _) -> store == null ? null : branch);
        fileAnswers.compute("priceColumn", (_, _) -> priceColumn);
        fileAnswers.compute("nameColumn", (_, _) -> nameColumn);
        fileAnswers.compute("discount", (_, _) -> discount);
        fileAnswers.compute("visibilityColumn", (_, _) -> visibilityColumn);
        fileAnswers.compute("soldBy", (_, _) -> soldBy);
        fileAnswers.compute("addTax", (_, _) -> addTax);
        fileAnswers.compute("uncounted", (_, _) -> uncounted);
        // Empty without these parameters, so that a retry across an upgrade has the same hash.
        String answered = fileAnswers.isEmpty() ? "" : fileAnswers.toString();
        fileAnswers.compute("priceUnit", (_, _) -> priceUnit);
        ImportOptions importOptions = new ImportOptions(
                ReadOptions.in(city.country())
                        .declaring(contentType.getCharset())
                        .choosing(columns, decimalMark, encoding),
                priceUnit == null ? null : constant(MoneyUnit.class, priceUnit),
                settings.currency(),
                countedAt == null ? clock.instant() : countedAt.toInstant(),
                store == null ? city.zone() : store.profile().zone(),
                licences == null ? Map.of() : licencesByCategory(licences),
                UnitChoices.parse(units, city.country())
                        .orElseThrow(
                                () -> malformed("units", "malformed", "Write each line like 100:100 g, or 0:500 g")),
                fileAnswers,
                isDryRun && Objects.requireNonNullElse(ask, "auto".equals(columns)));
        ImportReview answers = new ImportReview(
                !Boolean.FALSE.equals(review),
                lineNumbers(confirmedLines),
                licencesByLine(lineLicences),
                plainCategories(licences));
        var mode = new ImportMode(
                access.author(),
                stockSource == null ? StockSource.UNSTATED : constant(StockSource.class, stockSource),
                Boolean.TRUE.equals(dropAbsent));
        String parameters = (priceUnit == null ? "" : priceUnit)
                + (countedAt == null ? "" : countedAt.toInstant())
                + importOptions.options().choices()
                + Objects.requireNonNullElse(licences, "")
                + Objects.requireNonNullElse(units, "")
                + Objects.requireNonNullElse(lineLicences, "")
                + answered
                + mode.parameters()
                + (Boolean.TRUE.equals(review) || confirmedLines != null ? "review" + confirmedLines : "");
        boolean isNdjson = NDJSON.equalsTypeAndSubtype(contentType);
        try (Upload upload = Upload.receive(request.getInputStream(), parameters)) {
            if (store == null) {
                var catalogue = new CatalogueRequest(
                        isDryRun, currentCaller.get().keyScope(), key, upload.hash(), answers, mode);
                return ResponseEntity.ok(IMPORTS.run(() -> catalogues.run(
                        Objects.requireNonNull(chainId),
                        new CatalogueImports.CatalogueUpload(upload.path(), importOptions, isNdjson),
                        catalogue,
                        isDryRun && maxBranches != null ? maxBranches : Integer.MAX_VALUE,
                        LineProblems.language(language))));
            }
            ItemImport ended = IMPORTS.run(() -> {
                try (ImportLines lines = open(store.id(), upload, importOptions, isNdjson)) {
                    return switch (importItems.begin(
                            store.id(), isDryRun, currentCaller.get().keyScope(), key, upload.hash())) {
                        case StartOutcome.Started(ItemImport started) ->
                            read(store, started, lines, answers, mode, upload.hash());
                        case StartOutcome.Repeated(ItemImport finished) -> finished;
                        case StartOutcome.InProgress _ -> throw inProgress();
                        case StartOutcome.KeyReused _ -> throw keyReused();
                    };
                }
            });
            if (!isDryRun) {
                tillContacts.record(store.id(), mode.author(), mode.source());
            }
            return response(ended, LineProblems.language(language));
        } catch (ImportLines.Malformed malformed) {
            throw malformed(malformed.field(), malformed.code(), String.valueOf(malformed.getMessage()));
        } catch (BodyTooLarge tooLarge) {
            throw new ProblemException(Problem.bodyTooLarge(tooLarge.limitBytes()));
        }
    }

    private static Set<Long> lineNumbers(@Nullable String list) {
        try {
            return list == null
                    ? Set.of()
                    : Stream.of(list.split(",", -1)).map(Long::valueOf).collect(Collectors.toSet());
        } catch (NumberFormatException notANumber) {
            throw malformed("confirmedLines", "malformed", "Write the line numbers like 3,17");
        }
    }

    private static Map<Long, Licence> licencesByLine(@Nullable String pairs) {
        Map<Long, Licence> licences = new HashMap<>();
        for (String pair : pairs == null ? List.<String>of() : List.of(pairs.split(",", -1))) {
            if (!pair.matches("[0-9]{1,9}:(alcohol|tobacco|medicine)")) {
                throw malformed("lineLicences", "malformed", "Write the lines like 3:alcohol,17:medicine");
            }
            String[] parts = pair.split(":", 2);
            licences.put(Long.valueOf(parts[0]), constant(Licence.class, parts[1]));
        }
        return licences;
    }

    private static Set<String> plainCategories(@Nullable String pairs) {
        return Objects.requireNonNullElse(pairs, "")
                .lines()
                .filter(pair -> pair.startsWith(NO_LICENCE))
                .map(pair -> pair.substring(NO_LICENCE.length()).strip())
                .collect(Collectors.toSet());
    }

    private static Map<String, Licence> licencesByCategory(String pairs) {
        Map<String, Licence> licences = new HashMap<>();
        for (String pair :
                pairs.lines().filter(each -> !each.startsWith(NO_LICENCE)).toList()) {
            String[] parts = pair.split(":", 2);
            Licence licence = Stream.of(Licence.values())
                    .filter(each -> parts.length == 2
                            && !parts[1].isBlank()
                            && each.name().equalsIgnoreCase(parts[0]))
                    .findAny()
                    .orElseThrow(() -> malformed("licences", "malformed", "Write each line like alcohol:Hard Seltzer"));
            licences.put(parts[1].strip(), licence);
        }
        return licences;
    }

    private ImportLines open(UUID storeId, Upload upload, ImportOptions importOptions, boolean isNdjson)
            throws IOException {
        long maxLines = importItems.maxLines(storeId);
        if (upload.lines() > maxLines) {
            throw shelvesFull(upload.lines(), maxLines);
        }
        if (isNdjson) {
            return NdjsonLines.open(upload.path(), importOptions, json);
        }
        ItemTable table = ItemTable.open(
                upload.path(),
                ItemColumns.with(words.headings()),
                importOptions,
                sku -> items.find(storeId, sku).isPresent());
        boolean asksForUnit = importOptions.asks() && table.hasQuestion("priceUnit");
        if (!asksForUnit && importItems.areInOtherUnit(storeId, table.firstPrices())) {
            table.close();
            throw otherUnit();
        }
        return table;
    }

    static ImportLines.Malformed otherUnit() {
        return new ImportLines.Malformed(
                "price", "price_unit_unclear", "The store's current prices for these items differ by a factor of 100");
    }

    private ItemImport read(
            Store store, ItemImport started, ImportLines lines, ImportReview review, ImportMode mode, String hash)
            throws IOException {
        return switch (importItems.read(store, started, lines, review, mode, hash)) {
            case ReadOutcome.Finished(ItemImport finished) -> finished;
            case ReadOutcome.Superseded _ -> throw inProgress();
        };
    }

    /// Returns the import's result, or responds with 422 if no line was imported, because scripts check only the
    /// status.
    private ResponseEntity<ItemImportJson> response(ItemImport ended, Locale language) {
        URI place = URI.create("/v1/stores/" + ended.storeId() + "/imports/" + ended.id());
        if (ended.state() == ItemImports.State.FAILED) {
            List<FieldProblem> first = imports.errors(ended.id(), 0, PROBLEMS_SHOWN).stream()
                    .map(error -> problem(error, language))
                    .toList();
            throw new ProblemException(new Problem(
                    422, "nothing_imported", "No line of the file was imported", place.toString(), first, null));
        }
        return ResponseEntity.created(place).body(ImportWire.withErrors(ended, imports, language));
    }

    static FieldProblem problem(LineError error, Locale language) {
        return new FieldProblem(
                Objects.requireNonNullElse(error.field(), "line"), error.code(), LineProblems.text(error, language));
    }

    private static ProblemException malformed(String field, String code, String message) {
        return new ProblemException(new Problem(
                400,
                "malformed_request",
                "The request is not valid",
                null,
                List.of(new FieldProblem(field, code, message)),
                null));
    }

    private static ProblemException shelvesFull(long lines, long maxLines) {
        return new ProblemException(new Problem(
                413,
                "shelves_full",
                "The file exceeds the item capacity",
                String.format(Locale.ROOT, "The file has %,d lines; the store may have %,d items", lines, maxLines),
                List.of(),
                null));
    }

    static ProblemException inProgress() {
        return new ProblemException(
                Problem.conflict("idempotency_key_in_progress", "A request with this Idempotency-Key is in progress"));
    }

    static ProblemException keyReused() {
        return new ProblemException(Problem.unprocessable(
                "idempotency_key_reused", "The Idempotency-Key was used with a different request"));
    }
}

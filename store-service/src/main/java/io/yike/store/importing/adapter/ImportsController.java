package io.yike.store.importing.adapter;

import static io.yike.kit.wire.WireValues.constant;

import io.yike.contracts.store.api.ImportsApi;
import io.yike.facts.CityFacts;
import io.yike.kit.compute.LongComputation;
import io.yike.kit.problem.FieldProblem;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.security.CurrentCaller;
import io.yike.store.StoreSettings;
import io.yike.store.importing.GoodsRequest;
import io.yike.store.importing.ImportItems;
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
import io.yike.tables.lists.FileQuestions;
import io.yike.tables.lists.ListImports;
import io.yike.tables.lists.UnclearList;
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
import org.springframework.core.io.Resource;
import org.springframework.format.annotation.DateTimeFormat;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.validation.annotation.Validated;
import org.springframework.web.HttpMediaTypeNotSupportedException;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.json.JsonMapper;

/// Receives lists of goods. A store's file and a chain's catalogue take the same options, so one method serves their
/// four generated paths.
@RestController
@Validated
class ImportsController {

    private static final String NO_LICENCE = "none:";

    /// An import also waits for the database. With fewer threads, small files would wait for a few large ones.
    private static final LongComputation IMPORTS = new LongComputation("item-import", 8);

    private static final int PROBLEMS_SHOWN = 20;

    /// The parameters that answer the questions about a file.
    private static final Set<String> QUESTIONS = Set.of(
            "sheet",
            "branch",
            "rows",
            "priceColumn",
            "nameColumn",
            "discount",
            "visibilityColumn",
            "soldBy",
            "addTax",
            "uncounted",
            "existing");
    private static final MediaType NDJSON = new MediaType("application", "x-ndjson");

    /// The accepted content types. The real format is detected from the content, because browsers on Windows send CSV
    /// with Excel's type.
    private static final List<MediaType> TABLES = List.of(
            new MediaType("text", "csv"),
            new MediaType("text", "tab-separated-values"),
            new MediaType("application", "vnd.ms-excel"),
            new MediaType("application", "vnd.openxmlformats-officedocument.spreadsheetml.sheet"),
            NDJSON);

    private final ListImports lists;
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
            ListImports lists,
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
        this.lists = lists;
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
    ResponseEntity<Object> importItems(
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
            @RequestParam(value = "rows", required = false) @Size(max = 200) @Nullable String rows,
            @RequestParam(value = "existing", required = false) @Pattern(regexp = "keep|replace") @Nullable String existing,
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
            @RequestParam(value = "uncounted", required = false) @Pattern(regexp = "missing|all|marked") @Nullable String uncounted,
            @RequestParam(value = "ask", required = false) @Nullable Boolean ask,
            @RequestParam(value = "stockSource", required = false)
                    @Pattern(regexp = "shelf|till|till_recounted") @Nullable String stockSource,
            @RequestParam(value = "dropAbsent", required = false) @Nullable Boolean dropAbsent,
            @RequestParam(value = "maxBranches", required = false) @Min(1) @Max(100_000) @Nullable Integer maxBranches,
            @RequestBody Resource body,
            HttpServletRequest request)
            throws HttpMediaTypeNotSupportedException {
        Store store = storeId == null ? null : access.editable(storeId);
        if (chainId != null) {
            access.requireChain(chainId);
        }
        if (contentType == null || TABLES.stream().noneMatch(contentType::equalsTypeAndSubtype)) {
            throw new HttpMediaTypeNotSupportedException(contentType, TABLES);
        }
        boolean isDryRun = request.getRequestURI().endsWith("/import-trials");
        Map<String, String> fileAnswers = new TreeMap<>();
        QUESTIONS.forEach(name -> fileAnswers.compute(name, (_, _) -> request.getParameter(name)));
        if (store == null) {
            fileAnswers.remove("branch");
        }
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
                        .orElseThrow(() ->
                                new UnclearList("units", "malformed", "Write each line like 100:100 g, or 0:500 g")),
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
                Boolean.TRUE.equals(dropAbsent),
                store == null,
                new FileQuestions(fileAnswers, importOptions.asks()));
        String parameters = (priceUnit == null ? "" : priceUnit)
                + (countedAt == null ? "" : countedAt.toInstant())
                + importOptions.options().choices()
                + Objects.requireNonNullElse(licences, "")
                + Objects.requireNonNullElse(units, "")
                + Objects.requireNonNullElse(lineLicences, "")
                + (fileAnswers.isEmpty() ? "" : fileAnswers)
                + mode.parameters()
                + (Boolean.TRUE.equals(review) || confirmedLines != null ? "review" + confirmedLines : "");
        boolean isNdjson = NDJSON.equalsTypeAndSubtype(contentType);
        Locale locale = LineProblems.language(language);
        return lists.receive(body, IMPORTS, upload -> {
            var file = new GoodsFile(upload.path(), importOptions, isNdjson, upload.progress());
            var stated = new GoodsRequest(
                    isDryRun, currentCaller.get().keyScope(), key, upload.hash(parameters), answers, mode);
            int maxStores = isDryRun && maxBranches != null ? maxBranches : Integer.MAX_VALUE;
            return store == null
                    ? ResponseEntity.ok(
                            catalogues.run(Objects.requireNonNull(chainId), file, stated, maxStores, locale))
                    : response(run(store, file, stated), locale);
        });
    }

    private ItemImport run(Store store, GoodsFile file, GoodsRequest request) throws IOException {
        ImportMode mode = request.mode();
        if (!request.isDryRun() && !file.isNdjson() && importItems.mayAsk(store.id(), mode)) {
            try (ImportLines lines = open(store.id(), file)) {
                importItems.raiseQuestions(store.id(), lines, mode);
            }
        }
        ItemImport ended;
        try (ImportLines lines = open(store.id(), file)) {
            ended = importItems.run(store, lines, request, request.key());
        }
        if (!request.isDryRun()) {
            tillContacts.record(store.id(), mode.author(), mode.source());
        }
        return ended;
    }

    private static Set<Long> lineNumbers(@Nullable String list) {
        try {
            return list == null
                    ? Set.of()
                    : Stream.of(list.split(",", -1)).map(Long::valueOf).collect(Collectors.toSet());
        } catch (NumberFormatException notANumber) {
            throw new UnclearList("confirmedLines", "malformed", "Write the line numbers like 3,17");
        }
    }

    private static Map<Long, Licence> licencesByLine(@Nullable String pairs) {
        Map<Long, Licence> licences = new HashMap<>();
        for (String pair : pairs == null ? List.<String>of() : List.of(pairs.split(",", -1))) {
            if (!pair.matches("[0-9]{1,9}:(alcohol|tobacco|medicine)")) {
                throw new UnclearList("lineLicences", "malformed", "Write the lines like 3:alcohol,17:medicine");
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
                    .orElseThrow(() ->
                            new UnclearList("licences", "malformed", "Write each line like alcohol:Hard Seltzer"));
            licences.put(parts[1].strip(), licence);
        }
        return licences;
    }

    private ImportLines open(UUID storeId, GoodsFile file) throws IOException {
        long maxLines = importItems.maxLines(storeId);
        long lines = file.countLines();
        if (lines > maxLines) {
            throw shelvesFull(lines, maxLines);
        }
        file.progress().expect(0);
        if (file.isNdjson()) {
            return NdjsonLines.open(file.path(), file.options(), json);
        }
        ItemTable table = ItemTable.open(
                file.path(),
                ItemColumns.with(words.headings()),
                file.options(),
                sku -> items.find(storeId, sku).isPresent(),
                file.progress());

        if (importItems.areInOtherUnit(storeId, table.firstPrices())) {
            table.close();
            throw otherUnit();
        }
        return table;
    }

    static UnclearList otherUnit() {
        return new UnclearList(
                "price", "price_unit_unclear", "The store's current prices for these items differ by a factor of 100");
    }

    /// Returns the import's result, or responds with 422 if no line was imported, because scripts check only the
    /// status.
    private ResponseEntity<Object> response(ItemImport ended, Locale language) {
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

    private static ProblemException shelvesFull(long lines, long maxLines) {
        return new ProblemException(new Problem(
                413,
                "shelves_full",
                "The file exceeds the item capacity",
                String.format(Locale.ROOT, "The file has %,d lines; the store may have %,d items", lines, maxLines),
                List.of(),
                null));
    }
}

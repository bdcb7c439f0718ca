package io.yike.city.imports;

import static io.yike.kit.wire.WireValues.constant;
import static io.yike.kit.wire.WireValues.time;
import static io.yike.kit.wire.WireValues.wireValue;

import io.yike.city.imports.ImportOutlets.Decision;
import io.yike.city.imports.ImportOutlets.DecisionResult;
import io.yike.city.imports.OutletImports.ImportLine;
import io.yike.city.imports.OutletImports.OutletImport;
import io.yike.city.imports.OutletImports.Verdict;
import io.yike.city.outlets.Outlet;
import io.yike.city.outlets.Outlets;
import io.yike.city.register.Entry;
import io.yike.city.register.Flaw;
import io.yike.city.register.Register;
import io.yike.city.rules.Rulebooks;
import io.yike.city.wire.Places;
import io.yike.city.wire.Refusals;
import io.yike.contracts.city.api.OutletImportsApi;
import io.yike.contracts.city.model.ImportLineJson;
import io.yike.contracts.city.model.ImportLinePageJson;
import io.yike.contracts.city.model.LineDecisionJson;
import io.yike.contracts.city.model.LineVerdictJson;
import io.yike.contracts.city.model.OutletImportJson;
import io.yike.contracts.city.model.OutletImportPageJson;
import io.yike.contracts.city.model.SameOutletJson;
import io.yike.kit.page.Cursor;
import io.yike.kit.page.Page;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.tables.lists.ListImports;
import io.yike.tables.lists.Upload;
import io.yike.tables.wire.TableReadings;
import io.yike.travel.Coordinate;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.Resource;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

/// The HTTP API for importing registers of outlets and reviewing their lines.
@RestController
class OutletImportsController implements OutletImportsApi {

    private static final int MAX_LISTED_COLUMNS = 200;

    private final ImportOutlets importOutlets;
    private final ExportMapOutlets mapOutlets;
    private final OutletImports imports;
    private final Outlets outlets;
    private final Rulebooks rulebooks;
    private final PlaceImports placeImports;
    private final ListImports lists;

    private final CurrentCaller currentCaller;

    OutletImportsController(
            ImportOutlets importOutlets,
            ExportMapOutlets mapOutlets,
            OutletImports imports,
            Outlets outlets,
            Rulebooks rulebooks,
            PlaceImports placeImports,
            ListImports lists,
            CurrentCaller currentCaller) {
        this.importOutlets = importOutlets;
        this.mapOutlets = mapOutlets;
        this.imports = imports;
        this.outlets = outlets;
        this.rulebooks = rulebooks;
        this.placeImports = placeImports;
        this.lists = lists;

        this.currentCaller = currentCaller;
    }

    @Override
    public ResponseEntity<OutletImportJson> importOutlets(
            String idempotencyKey,
            Resource body,
            @Nullable String datum,
            Boolean trial,
            Boolean allSheets,
            @Nullable String name,
            @Nullable String columns,
            @Nullable String decimalMark,
            @Nullable String encoding,
            @Nullable String sheet,
            @Nullable String rows,
            @Nullable String coordinates,
            @Nullable String partial) {
        return placeImports.once(
                "importOutlets",
                idempotencyKey,
                body,
                OutletImportJson.class,
                upload -> importRegister(allSheets ? upload.withAnswers(Map.of("sheet", "*")) : upload, name));
    }

    private ResponseEntity<OutletImportJson> importRegister(Upload upload, @Nullable String name) {
        record ImportWithResponse(ImportOutlets.Imported imported, OutletImportJson json) {}
        ImportWithResponse outcome = lists.run(Register.LAYOUT, "outlets", upload, (file, _) -> {
            Register register = Register.read(file, placeImports.surroundings(), placeImports.kinds());
            ImportOutlets.Imported imported = importOutlets.importRegister(register, name, file.isDryRun());
            return new ImportWithResponse(
                    imported,
                    json(imported.summary())
                            .unreadHours(register.count(Flaw.HOURS_UNKNOWN))
                            .reading(TableReadings.json(file.table().reading()))
                            .questions(TableReadings.json(file.questions().list())));
        });
        if (upload.isDryRun()) {
            // The lines of a dry run can be listed too.
            imports.add(outcome.imported().summary(), outcome.imported().lines());
        }
        return ResponseEntity.created(
                        URI.create("/v1/outlet-imports/" + outcome.json().getImportId()))
                .body(outcome.json());
    }

    @Override
    public ResponseEntity<OutletImportPageJson> listOutletImports(@Nullable String cursor, Integer limit) {
        currentCaller.get().require(Role.OPERATOR);
        Page<OutletImport> page = Page.of(
                limit,
                fetchLimit -> imports.list(Page.after(cursor), fetchLimit),
                last -> new Cursor(last.importedAt(), last.id()));
        return ResponseEntity.ok(
                new OutletImportPageJson(page.map(OutletImportsController::json)).nextCursor(page.nextCursor()));
    }

    @Override
    public ResponseEntity<OutletImportJson> getOutletImport(UUID importId) {
        return ResponseEntity.ok(json(requireImport(importId)));
    }

    @Override
    public ResponseEntity<String> exportMapOutlets() {
        currentCaller.get().require(Role.OPERATOR);
        return ResponseEntity.ok(mapOutlets.csv());
    }

    private OutletImport requireImport(UUID importId) {
        currentCaller.get().require(Role.OPERATOR);
        return imports.find(importId).orElseThrow(Refusals::notFound);
    }

    @Override
    public ResponseEntity<ImportLinePageJson> listOutletImportLines(
            UUID importId, @Nullable LineVerdictJson verdict, @Nullable String cursor, Integer limit) {
        OutletImport outletImport = requireImport(importId);
        Cursor after = Page.after(cursor);
        Page<ImportLine> page = Page.of(
                limit,
                fetchLimit -> imports.list(
                        importId,
                        verdict == null ? null : constant(Verdict.class, verdict.getValue()),
                        after == null ? 0 : after.line(),
                        fetchLimit),
                last -> new Cursor(outletImport.importedAt(), importId, Math.toIntExact(last.number())));
        return ResponseEntity.ok(new ImportLinePageJson(json(page.items())).nextCursor(page.nextCursor()));
    }

    @Override
    public ResponseEntity<ImportLineJson> decideOutletImportLine(UUID importId, Long line, LineDecisionJson body) {
        currentCaller.get().require(Role.OPERATOR);
        Coordinate place = Places.coordinateOrNull(body.getPoint());
        UUID sameAs = body.getOutletId();
        String category = body.getCategory();
        if (category != null && rulebooks.rules().find(category).isEmpty()) {
            throw Refusals.unknownCategory("category");
        }
        Decision decision = switch (body.getDecision()) {
            case SAME_AS ->
                new Decision.SameAs(sameAs == null ? new UUID(0, 0) : sameAs, Boolean.TRUE.equals(body.getMove()));
            case NEW_OUTLET -> new Decision.NewOutlet(place, category);
            case REFUSE -> new Decision.Refuse();
        };
        return switch (importOutlets.decide(importId, line, decision, Boolean.TRUE.equals(body.getAlike()))) {
            case DecisionResult.Done(ImportLine decided) ->
                ResponseEntity.ok(json(List.of(decided)).getFirst());
            case DecisionResult.NoSuchLine() -> throw Refusals.notFound();
            case DecisionResult.NotUnderReview() ->
                throw Refusals.conflict("line_decided", "The line is not marked for review");
            case DecisionResult.NoSuchOutlet() ->
                throw Refusals.unprocessable("outlet_unknown", "No such outlet", "outletId");
            case DecisionResult.PlaceMissing() ->
                throw Refusals.malformed("point", "required", "the line has no location or no category");
        };
    }

    private static OutletImportJson json(OutletImport outletImport) {
        return new OutletImportJson()
                .importId(outletImport.id())
                .name(outletImport.name())
                .trial(outletImport.trial())
                .lines(outletImport.lines())
                .taken(outletImport.taken())
                .review(outletImport.review())
                .refused(outletImport.refused())
                .added(outletImport.added())
                .merged(outletImport.merged())
                .moved(outletImport.moved())
                .unchanged(outletImport.unchanged())
                .ignoredColumns(outletImport.ignoredColumns().stream()
                        .limit(MAX_LISTED_COLUMNS)
                        .toList())
                .importedAt(time(outletImport.importedAt()));
    }

    private List<ImportLineJson> json(List<ImportLine> lines) {
        Map<UUID, Outlet> candidates = outlets.findAll(
                lines.stream().flatMap(line -> line.candidates().stream()).toList());
        return lines.stream().map(line -> json(line, candidates)).toList();
    }

    private static ImportLineJson json(ImportLine line, Map<UUID, Outlet> candidates) {
        Entry entry = line.entry();
        Coordinate place = entry.place();
        return new ImportLineJson()
                .line(line.number())
                .verdict(LineVerdictJson.fromValue(wireValue(line.verdict())))
                .reason(line.reason())
                .cells(cells(entry))
                .name(entry.name())
                .point(place == null ? null : Places.point(place))
                .categories(entry.kind() == null ? List.of() : List.of(entry.kind()))
                .outletId(line.outletId())
                .candidates(line.candidates().stream()
                        .flatMap(id -> Stream.ofNullable(candidates.get(id)))
                        .map(outlet -> new SameOutletJson()
                                .outletId(outlet.id())
                                .name(outlet.profile().name())
                                .distanceMetres(
                                        place == null
                                                ? 0
                                                : (int) Math.round(
                                                        outlet.profile().point().metresTo(place))))
                        .toList());
    }

    private static Map<String, String> cells(Entry entry) {
        Map<String, String> cells = new LinkedHashMap<>();
        put(cells, "name", entry.name());
        put(cells, "secondName", entry.secondName());
        put(cells, "address", entry.address());
        put(cells, "category", entry.kind() == null ? entry.trade() : entry.kind());
        put(cells, "district", entry.district());
        put(cells, "creditCode", entry.creditCode());
        put(cells, "phone", entry.phone());
        put(cells, "hours", entry.hours());
        return cells;
    }

    private static void put(Map<String, String> cells, String column, @Nullable String text) {
        if (text != null && !text.isEmpty()) {
            cells.put(column, text);
        }
    }
}

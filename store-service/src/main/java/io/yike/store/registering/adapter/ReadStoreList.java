package io.yike.store.registering.adapter;

import io.yike.contracts.store.model.ImportErrorJson;
import io.yike.contracts.store.model.ImportedStoreJson;
import io.yike.contracts.store.model.ItemFileReadingJson;
import io.yike.contracts.store.model.StoreImportJson;
import io.yike.facts.CityFacts;
import io.yike.kit.problem.FieldProblem;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.time.OpeningHours;
import io.yike.memory.MemoryBudget;
import io.yike.store.StoreSettings;
import io.yike.store.photos.LicencePhotos;
import io.yike.store.registering.Editor;
import io.yike.store.registering.ImportStores;
import io.yike.store.registering.ImportStores.Imported;
import io.yike.store.registering.ImportStores.RowEffect;
import io.yike.store.registering.domain.Profile;
import io.yike.store.wire.Wire;
import io.yike.tables.TableRow;
import io.yike.tables.lists.EarlierImports;
import io.yike.tables.lists.FileQuestions;
import io.yike.tables.lists.ListFile;
import io.yike.tables.lists.ListImports;
import io.yike.tables.lists.UnclearList;
import io.yike.tables.lists.UnusableRow;
import io.yike.tables.places.Area;
import io.yike.tables.places.ListedPlaces;
import io.yike.tables.places.ListedPlaces.Surroundings;
import io.yike.tables.wire.TableReadings;
import jakarta.validation.Validator;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.Resource;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/// Reads a chain's list of stores, as a table or as lines of JSON, and reports what [ImportStores] makes of each row.
@Component
class ReadStoreList {

    private static final Pattern NDJSON = Pattern.compile("\\s*\\{");
    private static final int PROBLEMS_SHOWN = 20;

    /// The memory of the file as one text and as lines.
    private static final int TEXT_BYTES_PER_BYTE = 5;

    private final ListImports lists;
    private final ImportStores importStores;
    private final StoreSettings settings;
    private final CityFacts city;
    private final Validator validator;
    private final LicencePhotos photos;
    private final JsonMapper json;

    ReadStoreList(
            ListImports lists,
            ImportStores importStores,
            StoreSettings settings,
            CityFacts city,
            Validator validator,
            LicencePhotos photos,
            JsonMapper json) {
        this.lists = lists;
        this.importStores = importStores;
        this.settings = settings;
        this.city = city;
        this.validator = validator;
        this.photos = photos;
        this.json = json;
    }

    /// What applies to the rows of a table that do not say it.
    record Defaults(@Nullable OpeningHours hours, int radiusMetres, boolean isChainOnly) {}

    ResponseEntity<StoreImportJson> read(
            UUID chainId, Editor editor, Resource body, boolean isDryRun, Defaults defaults) {
        var profiles = new ListedProfiles(
                chainId, editor instanceof Editor.Operator, settings.closesOnHolidaysIn(city), validator, photos, json);

        String list = "stores " + chainId;
        return lists.receive(body, upload -> {
            MemoryBudget.hold(TEXT_BYTES_PER_BYTE * body.contentLength());
            String text = new String(body.getContentAsByteArray(), StandardCharsets.UTF_8).replace("\uFEFF", "");
            if (NDJSON.matcher(text).lookingAt()) {
                EarlierImports earlier = lists.earlier(list, new FileQuestions(upload.answers(), isDryRun))
                        .loadAll();
                List<String> lines = text.lines().limit(StoreTable.MAX_ROWS + 1).toList();
                return respond(
                        readLines(lines, importStores.begin(chainId, editor, isDryRun, earlier), profiles), isDryRun);
            }
            try (ListFile file = ListFile.open(StoreTable.KIND, upload)) {
                file.require("No column has the stores' numbers", "storeNumber");
                var table = new StoreTable(
                        city,
                        file.table(),
                        places(file),
                        defaults.hours(),
                        defaults.radiusMetres(),
                        defaults.isChainOnly());
                EarlierImports earlier = lists.earlier(list, file.questions()).loadAll();
                ImportStores.Run run = importStores.begin(chainId, editor, isDryRun, earlier);
                if (!isDryRun && run.mayAsk()) {
                    raiseQuestions(file, table, importStores.begin(chainId, editor, true, earlier), profiles);
                }
                return respond(readRows(file, table, run, profiles), isDryRun);
            }
        });
    }

    /// A store that lies further out than other places may still deliver into the city.
    private ListedPlaces places(ListFile file) {
        Surroundings around = Surroundings.of(city);
        Area known = around.knownArea();
        return new ListedPlaces(file, around.within(known == null ? Area.EARTH : known.widened()));
    }

    private static StoreImportJson emptyReport() {
        return new StoreImportJson(0, 0, 0, new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    }

    private static ResponseEntity<StoreImportJson> respond(StoreImportJson report, boolean isDryRun) {
        if (!isDryRun && report.getStores().isEmpty()) {
            throw nothingImported(report.getErrors());
        }
        return ResponseEntity.ok(report);
    }

    private static StoreImportJson readLines(List<String> lines, ImportStores.Run run, ListedProfiles profiles) {
        StoreImportJson report = emptyReport();
        if (lines.size() > StoreTable.MAX_ROWS) {
            throw UnclearList.tooLarge(StoreTable.MAX_ROWS, "rows");
        }
        for (int i = 0; i < lines.size(); i++) {
            try {
                if (!lines.get(i).isBlank()) {
                    add(report, i + 1L, run.apply(profiles.ofJson(lines.get(i))));
                }
            } catch (UnusableRow unusable) {
                reject(report, i + 1L, unusable);
            }
        }
        return report;
    }

    /// Each row has its own transaction, so a dry run must find a missing answer first.
    private static void raiseQuestions(
            ListFile list, StoreTable table, ImportStores.Run dryRun, ListedProfiles profiles) {
        for (TableRow row : list.rows()) {
            try {
                dryRun.apply(profiles.ofTable(table, row));
            } catch (UnusableRow _) {
                // The import itself reports the row.
            }
        }
    }

    private StoreImportJson readRows(ListFile list, StoreTable table, ImportStores.Run run, ListedProfiles profiles) {
        StoreImportJson report = emptyReport();
        for (TableRow row : list.rows()) {
            try {
                Imported imported = run.apply(profiles.ofTable(table, row));
                add(report, row.line(), imported);
                list.used(row, () -> preview(imported.profile()));
            } catch (UnusableRow unusable) {
                reject(report, row.line(), unusable);
                list.skip(row, unusable.reason());
            }
        }
        return report.reading(json.convertValue(list.table().reading(), ItemFileReadingJson.class))
                .questions(TableReadings.json(list.questions().list()));
    }

    private static void add(StoreImportJson report, long line, Imported imported) {
        Profile profile = imported.profile();
        RowEffect effect = imported.effect();
        report.addStoresItem(new ImportedStoreJson(
                        line,
                        Objects.requireNonNull(profile.reference()),
                        profile.name(),
                        Wire.point(profile.point()),
                        ImportedStoreJson.OutcomeEnum.valueOf(effect.name()))
                .storeId(imported.storeId()));
        switch (effect) {
            case ADDED -> report.setAdded(report.getAdded() + 1);
            case CHANGED -> report.setChanged(report.getChanged() + 1);
            case UNCHANGED -> report.setUnchanged(report.getUnchanged() + 1);
        }
    }

    private static void reject(StoreImportJson report, long line, UnusableRow unusable) {
        report.addErrorsItem(new ImportErrorJson(line, unusable.reason())
                .field(unusable.field())
                .message(unusable.getMessage()));
    }

    private static Map<String, String> preview(Profile profile) {
        Map<String, String> values = new HashMap<>(Map.of("name", profile.name(), "address", profile.address()));
        values.compute("storeNumber", (_, _) -> profile.reference());
        values.compute("phone", (_, _) -> profile.phone());
        values.put(
                "latitude", String.format(Locale.ROOT, "%.5f", profile.point().latitude()));
        values.put(
                "longitude", String.format(Locale.ROOT, "%.5f", profile.point().longitude()));
        values.put("hours", ListedHours.text(profile.hours()));
        return values;
    }

    private static ProblemException nothingImported(List<ImportErrorJson> errors) {
        List<FieldProblem> first = errors.stream()
                .limit(PROBLEMS_SHOWN)
                .map(error -> new FieldProblem(String.valueOf(error.getField()), error.getCode(), error.getMessage()))
                .toList();
        return new ProblemException(
                new Problem(422, "nothing_imported", "No line of the file was imported", null, first, null));
    }
}

package io.yike.recycling.imports.adapter;

import io.yike.contracts.recycling.api.RecyclingImportsApi;
import io.yike.contracts.recycling.model.RecyclingImportJson;
import io.yike.contracts.recycling.model.RecyclingListJson;
import io.yike.facts.CityFacts;
import io.yike.kit.compute.LongComputation;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.security.Caller;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.recycling.imports.ImportReport;
import io.yike.recycling.imports.items.ImportItems;
import io.yike.recycling.imports.points.ImportPoints;
import io.yike.recycling.wire.Wire;
import io.yike.tables.ReadOptions;
import io.yike.tables.lists.ListImports;
import io.yike.tables.lists.ListReader;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.Resource;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
class ImportsController implements RecyclingImportsApi {

    private static final LongComputation IMPORTS = new LongComputation("recycling-import");

    private final ImportPoints importPoints;
    private final ImportItems importItems;
    private final CityFacts city;
    private final CurrentCaller currentCaller;

    ImportsController(ImportPoints importPoints, ImportItems importItems, CityFacts city, CurrentCaller currentCaller) {
        this.importPoints = importPoints;
        this.importItems = importItems;
        this.city = city;
        this.currentCaller = currentCaller;
    }

    @Override
    public ResponseEntity<RecyclingImportJson> importRecyclingList(
            RecyclingListJson list,
            Resource body,
            Boolean trial,
            @Nullable String columns,
            @Nullable String decimalMark,
            @Nullable String encoding,
            @Nullable String sheet,
            @Nullable String answers,
            @Nullable String rows) {
        Caller caller = currentCaller.get();
        caller.require(Role.OPERATOR);
        Map<String, String> given = parse(Objects.requireNonNullElse(answers, ""));
        given.compute("sheet", (_, _) -> sheet);
        given.compute("rows", (_, _) -> rows);
        ReadOptions options = ReadOptions.in(city.country()).choosing(columns, decimalMark, encoding);
        var upload = new ListReader.Upload(
                ListImports.explaining(body::getFilePath), options, given, trial, caller.subject());
        ImportReport report = IMPORTS.run(() -> switch (list) {
            case POINTS -> importPoints.run(upload);
            case ITEMS -> importItems.run(upload);
        });
        if (!trial && report.hasNoEntries()) {
            throw Wire.unprocessable("nothing_imported", "No row of the file was imported", "body");
        }
        return ResponseEntity.ok(ImportWire.report(report));
    }

    private static Map<String, String> parse(String answers) {
        Map<String, String> parsed = new HashMap<>();
        for (String answer : answers.split(",", -1)) {
            int sign = answer.indexOf('=');
            if (sign > 0) {
                parsed.put(answer.substring(0, sign), answer.substring(sign + 1));
            } else if (!answer.isEmpty()) {
                throw new ProblemException(Problem.malformed("answers", "malformed", "Write each answer as key=value"));
            }
        }
        return parsed;
    }
}

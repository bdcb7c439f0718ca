package io.yike.recycling.imports.adapter;

import io.yike.contracts.recycling.api.RecyclingImportsApi;
import io.yike.contracts.recycling.model.RecyclingImportJson;
import io.yike.contracts.recycling.model.RecyclingListJson;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.recycling.imports.ImportReport;
import io.yike.recycling.imports.items.ImportItems;
import io.yike.recycling.imports.points.ImportPoints;
import io.yike.tables.lists.ListImports;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.Resource;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.json.JsonMapper;

@RestController
class ImportsController implements RecyclingImportsApi {

    private final ImportPoints importPoints;
    private final ImportItems importItems;
    private final ListImports lists;
    private final JsonMapper json;
    private final CurrentCaller currentCaller;

    ImportsController(
            ImportPoints importPoints,
            ImportItems importItems,
            ListImports lists,
            JsonMapper json,
            CurrentCaller currentCaller) {
        this.importPoints = importPoints;
        this.importItems = importItems;
        this.lists = lists;
        this.json = json;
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
        currentCaller.get().require(Role.OPERATOR);
        Map<String, String> given = parse(Objects.requireNonNullElse(answers, ""));
        return lists.receive(body, upload -> {
            ImportReport report = switch (list) {
                case POINTS -> importPoints.run(upload.withAnswers(given));
                case ITEMS -> importItems.run(upload.withAnswers(given));
            };
            return ResponseEntity.ok(ImportWire.report(report, json));
        });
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

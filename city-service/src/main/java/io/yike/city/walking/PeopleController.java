package io.yike.city.walking;

import io.yike.city.imports.PlaceImports;
import io.yike.city.register.PopulationTable;
import io.yike.city.walking.ImportPopulation.Imported;
import io.yike.contracts.city.api.PeopleApi;
import io.yike.contracts.city.model.PopulationJson;
import io.yike.facts.CityFacts;
import io.yike.kit.wire.WireValues;
import io.yike.tables.lists.ListFile;
import io.yike.tables.lists.ListImports;
import io.yike.tables.places.ListedPlaces.Surroundings;
import io.yike.tables.wire.TableReadings;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.Resource;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

/// The HTTP API for importing the population.
@RestController
class PeopleController implements PeopleApi {

    private final ImportPopulation importPopulation;
    private final PlaceImports imports;
    private final ListImports lists;
    private final CityFacts facts;

    PeopleController(ImportPopulation importPopulation, PlaceImports imports, ListImports lists, CityFacts facts) {
        this.importPopulation = importPopulation;
        this.imports = imports;
        this.lists = lists;
        this.facts = facts;
    }

    @Override
    public ResponseEntity<PopulationJson> importPopulation(
            String idempotencyKey,
            Resource body,
            @Nullable String datum,
            Boolean trial,
            @Nullable String columns,
            @Nullable String decimalMark,
            @Nullable String encoding,
            @Nullable String sheet,
            @Nullable String rows,
            @Nullable String coordinates,
            @Nullable String partial) {
        return imports.once(
                "importPopulation",
                idempotencyKey,
                body,
                PopulationJson.class,
                upload -> lists.run(PopulationTable.LAYOUT, "population", upload, (file, _) -> save(file)));
    }

    private ResponseEntity<PopulationJson> save(ListFile file) throws IOException {
        Imported imported = importPopulation.save(file, Surroundings.of(facts));
        return ResponseEntity.status(HttpStatus.CREATED)
                .body(new PopulationJson()
                        .people(imported.census().people())
                        .places(imported.census().places())
                        .skipped(imported.skipped())
                        .importedAt(WireValues.time(imported.census().importedAt()))
                        .reading(TableReadings.json(file.table().reading()))
                        .questions(TableReadings.json(file.questions().list())));
    }
}

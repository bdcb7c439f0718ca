package io.yike.city.register;

import io.yike.city.register.PopulationTable.Dwelling;
import io.yike.tables.ReadOptions;
import io.yike.tables.TableReading;
import io.yike.tables.lists.ListFile;
import io.yike.tables.lists.ListLayout;
import io.yike.tables.lists.Upload;
import io.yike.tables.places.Area;
import io.yike.tables.places.ListedPlaces.Surroundings;
import io.yike.travel.Datum;
import java.io.IOException;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Reads the lists of a city.
///
/// @param datum the request's answer; null for none
record TestCity(@Nullable String datum, @Nullable Area area, CategoryMatcher kinds, String country) {

    Register register(Path path) throws IOException {
        try (ListFile file = open(Register.LAYOUT, path)) {
            return Register.read(file, surroundings(), kinds);
        }
    }

    IdleSpaces spaces(Path path) throws IOException {
        try (ListFile file = open(IdleSpaces.LAYOUT, path)) {
            return IdleSpaces.read(file, surroundings(), kinds);
        }
    }

    TableReading population(Path path, Consumer<Dwelling> dwellings) throws IOException {
        try (ListFile file = open(PopulationTable.LAYOUT, path)) {
            PopulationTable.read(file, surroundings(), dwellings);
            return file.table().reading();
        }
    }

    private ListFile open(ListLayout layout, Path path) throws IOException {
        Map<String, String> answers = datum == null ? Map.of() : Map.of("datum", datum);
        return ListFile.open(layout, new Upload(path, ReadOptions.in(country), answers, false));
    }

    private Surroundings surroundings() {
        return new Surroundings(
                area,
                null,
                country,
                ZoneOffset.ofHours(Map.of("CN", 8, "US", -5).getOrDefault(country, 0)),
                Datum.WGS84);
    }
}

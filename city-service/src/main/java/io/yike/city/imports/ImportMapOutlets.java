package io.yike.city.imports;

import io.yike.city.imports.OutletImports.OutletImport;
import io.yike.city.register.MapRegister;
import io.yike.city.register.Register;
import io.yike.tables.ReadOptions;
import io.yike.tables.lists.ListFile;
import io.yike.tables.lists.Upload;
import io.yike.tables.places.ListedPlaces.Surroundings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.springframework.stereotype.Service;

/// Imports the places of the city's own extract, like an uploaded register.
@Service
public class ImportMapOutlets {

    private static final String NAME = "OpenStreetMap";

    private final ExportMapOutlets export;
    private final ImportOutlets importOutlets;
    private final PlaceImports placeImports;

    ImportMapOutlets(ExportMapOutlets export, ImportOutlets importOutlets, PlaceImports placeImports) {
        this.placeImports = placeImports;
        this.export = export;
        this.importOutlets = importOutlets;
    }

    /// A finished import.
    ///
    /// @param added the number of new outlets
    public record Imported(UUID importId, int added) {}

    /// Reads the extract's places; empty if it has none. This takes long, so call it before the transaction.
    public Optional<Register> read() {
        String csv = export.csv();
        if (csv.equals(MapRegister.HEADER)) {
            return Optional.empty();
        }
        try {
            Path file = Files.createTempFile("yike-map-outlets", null);
            Surroundings city = placeImports.surroundings();
            Upload upload = new Upload(file, ReadOptions.in(city.country()), Map.of("datum", "wgs84"), false);
            try {
                Files.writeString(file, csv);
                try (ListFile list = ListFile.open(Register.LAYOUT, upload)) {
                    return Optional.of(Register.read(list, city, placeImports.kinds()));
                }
            } finally {
                Files.deleteIfExists(file);
            }
        } catch (IOException disk) {
            throw new UncheckedIOException(disk);
        }
    }

    /// Imports the places in the caller's transaction.
    public Imported save(Register places) {
        OutletImport outletImport =
                importOutlets.importRegister(places, NAME, false).summary();
        return new Imported(outletImport.id(), outletImport.added());
    }
}

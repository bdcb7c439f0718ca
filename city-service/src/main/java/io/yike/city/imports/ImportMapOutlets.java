package io.yike.city.imports;

import io.yike.city.imports.OutletImports.OutletImport;
import io.yike.city.register.ImportSettings;
import io.yike.city.register.MapRegister;
import io.yike.city.register.Register;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import org.springframework.stereotype.Service;

/// Imports the places of the city's own extract, like an uploaded register.
@Service
public class ImportMapOutlets {

    private static final String NAME = "OpenStreetMap";

    private final ExportMapOutlets export;
    private final ImportOutlets importOutlets;

    ImportMapOutlets(ExportMapOutlets export, ImportOutlets importOutlets) {
        this.export = export;
        this.importOutlets = importOutlets;
    }

    /// A finished import.
    ///
    /// @param added the number of new outlets
    public record Imported(UUID importId, int added) {}

    /// Reads the extract's places; empty if it has none. This takes long, so call it before the transaction.
    public Optional<Register> read(ImportSettings settings) {
        String csv = export.csv();
        if (csv.equals(MapRegister.HEADER)) {
            return Optional.empty();
        }
        try {
            Path file = Files.createTempFile("yike-map-outlets", null);
            try {
                return Optional.of(Register.read(Files.writeString(file, csv), settings));
            } finally {
                Files.deleteIfExists(file);
            }
        } catch (IOException disk) {
            throw new UncheckedIOException(disk);
        }
    }

    /// Imports the places in the caller's transaction.
    public Imported save(Register places) {
        OutletImport outletImport = importOutlets.importRegister(places, NAME, false);
        return new Imported(outletImport.id(), outletImport.added());
    }
}

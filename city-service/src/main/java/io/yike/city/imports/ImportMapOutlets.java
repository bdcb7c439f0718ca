package io.yike.city.imports;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.yike.city.imports.OutletImports.OutletImport;
import io.yike.city.register.ImportSettings;
import io.yike.city.register.MapRegister;
import io.yike.city.register.Register;
import io.yike.city.wire.Uploads;
import java.util.Optional;
import java.util.UUID;
import org.springframework.core.io.ByteArrayResource;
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
        return Optional.of(export.csv())
                .filter(csv -> !csv.equals(MapRegister.HEADER))
                .map(csv -> Uploads.read(
                        new ByteArrayResource(csv.getBytes(UTF_8)), file -> Register.read(file, settings)));
    }

    /// Imports the places in the caller's transaction.
    public Imported save(Register places) {
        OutletImport outletImport = importOutlets.importRegister(places, NAME, false);
        return new Imported(outletImport.id(), outletImport.added());
    }
}

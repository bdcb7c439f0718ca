package io.yike.store.importing;

import io.yike.kit.importjob.ImportProgress;
import io.yike.store.importing.ItemImports.ItemImport;
import io.yike.store.registering.Stores;
import io.yike.store.registering.domain.Store;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.springframework.stereotype.Service;

/// Imports a chain's catalogue as one import for each store. Each has its own idempotency key, made from the request's,
/// so a repeated request skips the finished stores and restarts the interrupted one.
///
/// No master catalogue is stored, because items, stock, reservations and the search index belong to single stores.
@Service
public class ImportCatalogue {

    private final ImportItems importItems;
    private final ItemImports imports;
    private final Stores stores;

    ImportCatalogue(ImportItems importItems, ItemImports imports, Stores stores) {
        this.importItems = importItems;
        this.imports = imports;
        this.stores = stores;
    }

    /// One store's ended import.
    public record BranchImport(Store store, ItemImport ended) {}

    /// Returns the chain's stores that a catalogue can cover.
    public List<Store> listStores(UUID chainId) {
        return stores.listOfChain(chainId).stream()
                .filter(store -> !store.isRetired())
                .toList();
    }

    /// Returns by how many items the catalogue exceeds the capacity of the index, which all stores share.
    public long excessItems(Catalogue catalogue) {
        long free = importItems.freeCapacity();
        long added = catalogue.covered().stream()
                .mapToLong(store -> Math.max(0, catalogue.rowsOf(store) - (importItems.maxLines(store.id()) - free)))
                .sum();
        return Math.max(0, added - free);
    }

    /// Imports the first `maxStores` stores that the catalogue covers.
    public List<BranchImport> run(Catalogue catalogue, GoodsRequest request, int maxStores, ImportProgress progress)
            throws IOException {
        List<BranchImport> branches = new ArrayList<>();
        progress.expect(Math.min(maxStores, catalogue.covered().size()));
        for (Store store : catalogue.covered().stream().limit(maxStores).toList()) {
            // The lines are opened first, so that an unreadable file leaves no import running.
            try (ImportLines lines = catalogue.open(store)) {
                branches.add(
                        new BranchImport(store, importItems.run(store, lines, request, keyOf(request.key(), store))));
            }
            progress.advance();
        }
        return branches;
    }

    /// Counts the chain's stores whose import with this key has ended.
    public int countFinished(UUID chainId, String clientId, String key) {
        return imports.countEnded(
                clientId,
                listStores(chainId).stream().map(store -> keyOf(key, store)).toList());
    }

    /// No request's key has a space, so this one is never that of a single store's import.
    private static String keyOf(String key, Store store) {
        return key + " " + store.id();
    }
}

package io.yike.store.importing;

import io.yike.store.importing.ItemImports.LineError;
import io.yike.store.registering.domain.Store;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/// A file with the items of several stores.
public interface Catalogue extends Closeable {

    /// The rows that no store imports in full.
    ///
    /// @param errors the first rows with an unknown branch
    /// @param unknownBranches the first of their branches
    /// @param ignoredStockRows the number of rows for all stores that have a stock figure
    record Leftovers(
            List<LineError> errors, long unknownBranchRows, List<String> unknownBranches, long ignoredStockRows) {}

    /// Returns the stores that the file has rows for, in the order of their ids.
    List<Store> covered();

    /// Returns the least number of items that the file gives a store.
    long rowsOf(Store store);

    /// Opens a store's lines. Open the stores in the order of [#covered].
    ImportLines open(Store store) throws IOException;

    Leftovers leftovers();

    /// Returns how the file was read, with the sample rows of the first store.
    ImportReport report();

    /// Returns prices by SKU whose unit was detected; see [ImportItems#areInOtherUnit].
    Map<String, Long> detectedPrices();
}

package io.yike.store.stocking;

import io.yike.payments.Money;
import io.yike.tables.TableReading;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What is told of an import beside its counts.
///
/// @param heading the file's columns, in their order
/// @param ignored those of them that were not read
/// @param priceUnit `major` or `minor`; null without prices
/// @param changes of a trial, once it has ended
/// @param reading of a table; null for NDJSON and for imports of earlier releases
public record ImportReport(
        List<String> heading,
        List<String> ignored,
        @Nullable String priceUnit,
        @Nullable Changes changes,
        @Nullable TableReading reading) {

    static final ImportReport NONE = new ImportReport(List.of(), List.of(), null, null, null);

    /// What would change.
    ///
    /// @param added items that the store does not have yet
    /// @param absent items on sale that the file does not name
    /// @param priceMoves prices that would move by more than half
    /// @param prices the first of them
    public record Changes(long added, long absent, long priceMoves, List<PriceMove> prices) {}

    public record PriceMove(String sku, String name, Money before, Money after) {}

    ImportReport with(Changes found) {
        return new ImportReport(heading, ignored, priceUnit, found, reading);
    }
}

package io.yike.store.importing;

import io.yike.payments.Money;
import io.yike.store.registering.domain.Licence;
import io.yike.tables.TableReading;
import io.yike.tables.lists.ImportQuestion;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The details of an import besides its line counts.
///
/// @param heading the file's columns, in their order
/// @param ignored the columns that were not read
/// @param priceUnit `major` or `minor`; null without prices
/// @param changes the result of a finished dry run
/// @param reading how a table was interpreted; null for NDJSON and for imports of earlier releases
/// @param units how the table's units were read; null like `reading`
/// @param questions what the file leaves open; null like `reading`
public record ImportReport(
        List<String> heading,
        List<String> ignored,
        @Nullable String priceUnit,
        @Nullable Changes changes,
        @Nullable TableReading reading,
        @Nullable List<UnitReading> units,
        @Nullable List<ImportQuestion> questions) {

    /// Creates the report of a file without units.
    public ImportReport(
            List<String> heading,
            List<String> ignored,
            @Nullable String priceUnit,
            @Nullable Changes changes,
            @Nullable TableReading reading) {
        this(heading, ignored, priceUnit, changes, reading, null, null);
    }

    static final ImportReport NONE = new ImportReport(List.of(), List.of(), null, null, null);

    /// The changes that importing the file would make.
    ///
    /// @param added the number of items that the store does not have yet
    /// @param absent the number of items on sale that the file does not list
    /// @param priceMoves the number of prices that would change by more than half
    /// @param prices the first of those price changes
    /// @param categories the first categories that gain items; null for dry runs of earlier releases
    /// @param waived the licences that no item needs; null for dry runs of earlier releases
    /// @param doubts null for dry runs of earlier releases
    /// @param outcome null for dry runs of earlier releases
    /// @param differences null for dry runs of earlier releases
    public record Changes(
            long added,
            long absent,
            long priceMoves,
            List<PriceMove> prices,
            @Nullable List<Category> categories,
            @Nullable List<Licence> waived,
            @Nullable Doubts doubts,
            @Nullable SaleForecast outcome,
            ItemDifferences.@Nullable Summary differences) {}

    /// How many of the file's items buyers could order, and how many not. Each item counts once.
    ///
    /// @param withoutPrice the lines that are rejected because their price is missing or 0
    /// @param repeated the valid lines whose item an earlier line has
    public record SaleForecast(
            long onSale,
            long offSale,
            long soldOut,
            long restricted,
            long withoutPrice,
            long repeated,
            List<Goods> first) {}

    /// An item as buyers would see it.
    public record Goods(
            String name, @Nullable String size, @Nullable String category, Money price, boolean weighed) {}

    /// The valid lines that look wrong.
    ///
    /// @param heldBack the number of those that a review rejects unless they are confirmed
    public record Doubts(long count, long heldBack, List<ImportDoubt> first) {}

    /// A category with the licence and age limit that the operator's list sets for it, if any.
    ///
    /// @param answered true if the store has said whether it is restricted, and otherwise null
    /// @param suggested the kind that an unanswered category looks like
    public record Category(
            String name,
            @Nullable Licence licence,
            @Nullable Boolean ageRestricted,
            @Nullable Boolean answered,
            @Nullable Licence suggested) {

        boolean needsAnswer() {
            return licence == null && ageRestricted == null && answered == null;
        }
    }

    /// How the rows with one text in the column `unit` were read.
    ///
    /// @param grams as in [io.yike.store.inventory.domain.DescriptionUpdate#unitGrams]
    /// @param asSize whether the text became the items' size
    /// @param chosen whether the request set this reading
    public record UnitReading(String text, int grams, boolean asSize, boolean chosen, long rows) {

        public UnitReading withRows(long count) {
            return new UnitReading(text, grams, asSize, chosen, count);
        }
    }

    public record PriceMove(String sku, String name, Money before, Money after) {}

    /// Returns the report of a table with further questions.
    public ImportReport asking(List<ImportQuestion> further) {
        return questions == null
                ? this
                : new ImportReport(
                        heading,
                        ignored,
                        priceUnit,
                        changes,
                        reading,
                        units,
                        Stream.concat(questions.stream(), further.stream()).toList());
    }

    ImportReport with(Changes found) {
        return new ImportReport(heading, ignored, priceUnit, found, reading, units, questions);
    }
}

package io.yike.store.inventory.domain;

import io.yike.payments.Money;
import io.yike.store.ranking.Codes;
import io.yike.store.ranking.Pounds;
import io.yike.store.ranking.Weight;
import io.yike.store.registering.domain.Capability;
import io.yike.store.registering.domain.Licence;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A partial update of an item's description. A null field keeps its current value.
///
/// @param category an empty text removes it; the same applies to `picture`, `barcode` and `taxRate`
/// @param grams 0 means unknown; the same applies to `millilitres`
/// @param barcode the first barcode
/// @param barcodes all barcodes; takes precedence over `barcode`
/// @param unitGrams as in [Description], or [#ANY_WEIGHT]
public record DescriptionUpdate(
        @Nullable String name,
        @Nullable Money price,
        @Nullable Stated<Capability> capability,
        @Nullable Stated<Licence> licence,
        @Nullable String category,
        @Nullable String picture,
        @Nullable String barcode,
        @Nullable Integer grams,
        @Nullable Integer millilitres,
        @Nullable Boolean cold,
        @Nullable List<String> barcodes,
        @Nullable Integer unitGrams,
        Presentation presentation,
        @Nullable String taxRate) {

    /// The item is sold by the piece.
    public static final int PIECE = 0;

    /// The item is sold by weight, in the unit that it already has, or else by the kilogram or the [pound][Pounds].
    public static final int ANY_WEIGHT = -1;

    public static final DescriptionUpdate NONE = new DescriptionUpdate(null, null, null, null, null, null, null);

    /// Creates an update that leaves the weight, volume, cooling, unit and optional texts unchanged.
    public DescriptionUpdate(
            @Nullable String name,
            @Nullable Money price,
            @Nullable Stated<Capability> capability,
            @Nullable Stated<Licence> licence,
            @Nullable String category,
            @Nullable String picture,
            @Nullable String barcode) {
        this(
                name,
                price,
                capability,
                licence,
                category,
                picture,
                barcode,
                null,
                null,
                null,
                null,
                null,
                Presentation.NONE,
                null);
    }

    /// A value that the update sets explicitly. A null value clears the field.
    ///
    /// @param isReviewed whether the value is a decision about this one item, and not a field that a till or a file
    ///     sends for all of them
    public record Stated<T>(@Nullable T value, boolean isReviewed) {

        public Stated(@Nullable T value) {
            this(value, false);
        }
    }

    public DescriptionUpdate withLicence(@Nullable Stated<Licence> stated) {
        return new DescriptionUpdate(
                name,
                price,
                capability,
                stated,
                category,
                picture,
                barcode,
                grams,
                millilitres,
                cold,
                barcodes,
                unitGrams,
                presentation,
                taxRate);
    }

    /// Returns an update that leaves these fields unchanged. The size is part of the field `name`.
    public DescriptionUpdate without(Set<String> fields) {
        return new DescriptionUpdate(
                fields.contains("name") ? null : name,
                price,
                fields.contains("capability") ? null : capability,
                fields.contains("licence") ? null : licence,
                fields.contains("category") ? null : category,
                fields.contains("picture") ? null : picture,
                barcode,
                fields.contains("grams") ? null : grams,
                fields.contains("millilitres") ? null : millilitres,
                fields.contains("cold") ? null : cold,
                barcodes,
                unitGrams,
                new Presentation(
                        fields.contains("secondName") ? null : presentation.secondName(),
                        fields.contains("name") ? null : presentation.size(),
                        fields.contains("keywords") ? null : presentation.keywords(),
                        fields.contains("details") ? null : presentation.details(),
                        fields.contains("secondDetails") ? null : presentation.secondDetails()),
                fields.contains("taxRate") ? null : taxRate);
    }

    /// Whether the description has the licence and capability that this update states.
    public boolean hasRequirementsOf(Description description) {
        return updated(licence, description.licence()) == description.licence()
                && updated(capability, description.capability()) == description.capability();
    }

    /// Returns a copy that sets only these barcodes. Without any, it leaves the item's barcodes unchanged.
    public DescriptionUpdate withBarcodes(List<String> stated) {
        return new DescriptionUpdate(
                name,
                price,
                capability,
                licence,
                category,
                picture,
                stated.size() == 1 ? stated.getFirst() : null,
                grams,
                millilitres,
                cold,
                stated.size() > 1 ? stated : null,
                unitGrams,
                presentation,
                taxRate);
    }

    /// Returns the barcodes that this update sets.
    public List<String> statedBarcodes() {
        if (barcodes != null) {
            return barcodes;
        }
        return barcode == null || barcode.isBlank() ? List.of() : List.of(barcode);
    }

    /// Returns the item's `unitGrams` after this update: 0 for a piece, otherwise the weight of its unit.
    public int unitGramsAfter(@Nullable Description before) {
        int currentUnitGrams = before == null ? 0 : before.unitGrams();
        if (unitGrams == null || (unitGrams == ANY_WEIGHT && currentUnitGrams > 0)) {
            return currentUnitGrams;
        }
        int usual = price != null && Pounds.areUsedFor(price) ? WeightUnit.POUND : Weight.GRAMS_PER_KG;
        return unitGrams == ANY_WEIGHT ? usual : unitGrams;
    }

    /// Returns the item's description after this update; null if it lacks a name, or a price in its unit.
    ///
    /// @param before the current description; null for a new item
    /// @param statedPrice this update's price, converted to a price per piece or kilogram
    /// @param addsBarcode whether `barcode` is added to the item's barcodes instead of replacing the first
    public @Nullable Description after(@Nullable Description before, @Nullable Money statedPrice, boolean addsBarcode) {
        int unitNow = unitGramsAfter(before);
        String nameNow = name == null && before != null ? before.name() : name;
        Money priceNow = statedPrice == null && before != null && before.isWeighed() == (unitNow > 0)
                ? before.price()
                : statedPrice;
        if (nameNow == null || priceNow == null) {
            return null;
        }
        Description current = before == null ? new Description(nameNow, priceNow) : before;
        return new Description(
                nameNow,
                priceNow,
                updated(capability, current.capability()),
                updated(licence, current.licence()),
                updated(category, current.category()),
                updated(picture, current.picture()),
                barcodesAfter(current.barcodes(), addsBarcode),
                grams == null ? current.grams() : grams,
                millilitres == null ? current.millilitres() : millilitres,
                cold == null ? current.cold() : cold,
                unitNow,
                current.presentation().with(presentation),
                updated(taxRate, current.taxRate()));
    }

    private List<String> barcodesAfter(List<String> before, boolean adds) {
        if (barcodes == null && barcode == null) {
            return before;
        }
        List<String> all = new ArrayList<>(statedBarcodes());
        if (barcodes == null && barcode != null && !barcode.isBlank()) {
            String key = Codes.key(barcode);
            boolean keepsFirst = adds || before.stream().map(Codes::key).anyMatch(key::equals);
            before.stream().skip(keepsFirst ? 0 : 1).forEach(all::add);
        }
        Map<String, String> distinct = new LinkedHashMap<>();
        all.forEach(code -> distinct.putIfAbsent(Codes.key(code), code));
        return List.copyOf(distinct.values());
    }

    private static <T> @Nullable T updated(@Nullable Stated<T> stated, @Nullable T before) {
        return stated == null ? before : stated.value();
    }

    private static @Nullable String updated(@Nullable String stated, @Nullable String before) {
        if (stated == null) {
            return before;
        }
        return stated.isBlank() ? null : stated;
    }
}

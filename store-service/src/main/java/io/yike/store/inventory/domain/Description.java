package io.yike.store.inventory.domain;

import io.yike.payments.Money;
import io.yike.store.registering.domain.Capability;
import io.yike.store.registering.domain.Licence;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A store's description of an item.
///
/// @param price the store's regular price, per piece or per kilogram
/// @param capability the capability that the store must offer at the time of the sale
/// @param licence the licence that the store must hold to sell it
/// @param category the category under which buyers find it
/// @param picture a URL or an id
/// @param barcodes the codes that a scanner may read besides the SKU
/// @param grams the weight of one packed piece; 0 if not known
/// @param millilitres the volume of one packed piece; 0 if not known
/// @param cold whether it must stay cold during delivery
/// @param unitGrams 0 if it is sold by the piece; otherwise the weight that amounts in the store's files refer to
/// @param taxRate the rate of the tax that the price includes, in percent; null if the store's [TaxRates] apply
public record Description(
        String name,
        Money price,
        @Nullable Capability capability,
        @Nullable Licence licence,
        @Nullable String category,
        @Nullable String picture,
        List<String> barcodes,
        int grams,
        int millilitres,
        boolean cold,
        int unitGrams,
        Presentation presentation,
        @Nullable String taxRate) {

    public Description {
        barcodes = List.copyOf(barcodes);
        taxRate = taxRate == null ? null : TaxRates.normalise(taxRate);
    }

    /// Creates a description with only a name and a price.
    public Description(String name, Money price) {
        this(name, price, 0);
    }

    public Description(String name, Money price, int unitGrams) {
        this(name, price, null, null, null, null, List.of(), 0, 0, false, unitGrams, Presentation.NONE, null);
    }

    public Description restrictedBy(@Nullable Capability needed, @Nullable Licence required, @Nullable String under) {
        return new Description(
                name,
                price,
                needed,
                required,
                under,
                picture,
                barcodes,
                grams,
                millilitres,
                cold,
                unitGrams,
                presentation,
                taxRate);
    }

    /// Whether the price is per kilogram and the stock in grams.
    public boolean isWeighed() {
        return unitGrams > 0;
    }

    /// Returns the first barcode.
    public @Nullable String barcode() {
        return barcodes.isEmpty() ? null : barcodes.getFirst();
    }

    /// Returns the weight, volume and transport needs of one piece.
    public Load load() {
        boolean isMedicine = licence == Licence.MEDICINE || capability == Capability.MEDICINE;
        return new Load(grams, millilitres, cold, isMedicine);
    }
}

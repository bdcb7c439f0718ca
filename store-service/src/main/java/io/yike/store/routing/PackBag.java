package io.yike.store.routing;

import io.yike.store.inventory.Barcodes;
import io.yike.store.inventory.CategoryTaxRates;
import io.yike.store.inventory.Items;
import io.yike.store.inventory.ReserveStock;
import io.yike.store.inventory.ReserveStock.Reservation;
import io.yike.store.inventory.domain.Item;
import io.yike.store.registering.domain.Capability;
import io.yike.store.registering.domain.Store;
import io.yike.store.restrictions.RestrictedCategories;
import io.yike.store.routing.Routings.LockedOffer;
import io.yike.store.routing.domain.AnswerOutcome;
import io.yike.store.routing.domain.AnswerRefusal;
import io.yike.store.routing.domain.CategoryDefaults;
import io.yike.store.routing.domain.ItemSnapshot;
import io.yike.store.routing.domain.LineChange;
import io.yike.store.routing.domain.Offer;
import io.yike.store.routing.domain.PackedLine;
import io.yike.store.routing.domain.Packing;
import io.yike.store.routing.domain.Packing.Replacement;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.interceptor.TransactionAspectSupport;

/// Applies a store's changes and substitutes to an offer's bag, and reserves the goods, in the caller's transaction.
@Component
class PackBag {

    private final Items items;
    private final Barcodes barcodes;
    private final CategoryTaxRates taxRates;
    private final RestrictedCategories restricted;
    private final ReserveStock stock;

    PackBag(
            Items items,
            Barcodes barcodes,
            CategoryTaxRates taxRates,
            RestrictedCategories restricted,
            ReserveStock stock) {
        this.items = items;
        this.barcodes = barcodes;
        this.taxRates = taxRates;
        this.restricted = restricted;
        this.stock = stock;
    }

    /// Returns the change with its substitute's barcode, if it names one, resolved to the store's SKU.
    LineChange withSku(LineChange change, UUID storeId) {
        LineChange.Substitute substitute = change.substitute();
        if (substitute == null) {
            return change;
        }
        return new LineChange(
                change.line(),
                change.quantity(),
                new LineChange.Substitute(
                        barcodes.skuOf(storeId, substitute.sku()), substitute.quantity(), substitute.grams()),
                change.grams());
    }

    Packing pack(
            LockedOffer locked, @Nullable List<PackedLine> before, List<LineChange> changes, Store store, Instant now) {
        return Packing.of(
                locked.offer().terms().lines(),
                before,
                changes,
                replacements(changes, locked, store, now),
                locked.routing().order().atStorePrices());
    }

    /// Replaces the previous reservation with the packed goods. Changes nothing if they are not in stock.
    AnswerOutcome.@Nullable Rejected exchange(
            LockedOffer locked, List<PackedLine> before, Packing.Packed packed, List<LineChange> changes, Instant now) {
        if (packed.pieces().equals(new Packing.Packed(before).pieces())) {
            return null;
        }
        Reservation reservation = stock.exchange(
                locked.routing().order().id(), locked.offer().storeId(), packed.pieces(), packed.weighed(), now);
        String unavailableSku = switch (reservation) {
            case Reservation.Reserved _ -> null;
            case Reservation.NotCarried(String sku) -> sku;
            case Reservation.SoldOut(String sku) -> sku;
        };
        if (unavailableSku == null) {
            return null;
        }
        TransactionAspectSupport.currentTransactionStatus().setRollbackOnly();
        for (int i = 0; i < changes.size(); i++) {
            LineChange.Substitute substitute = changes.get(i).substitute();
            if (substitute != null && substitute.sku().equals(unavailableSku)) {
                return new AnswerOutcome.Rejected(AnswerRefusal.SUBSTITUTE_SOLD_OUT, i);
            }
        }
        return new AnswerOutcome.Rejected(
                AnswerRefusal.ITEM_SOLD_OUT, positionOf(unavailableSku, locked.offer(), changes));
    }

    /// Returns the requested substitutes that the store may sell, by SKU. One may be age-restricted only if the
    /// order already is, because only then is the age checked. Items that only rounds and programmes sell are
    /// excluded, because their limits did not count a substitute. So are those of a hidden category.
    private Map<String, Replacement> replacements(
            List<LineChange> changes, LockedOffer locked, Store store, Instant now) {
        Map<String, Replacement> replacements = new HashMap<>();
        for (LineChange change : changes) {
            if (change.substitute() != null) {
                var licences = new LicenceCheck(
                        restricted.rulesOf(store.id()), locked.routing().order(), store, now);
                items.find(store.id(), change.substitute().sku())
                        .filter(item -> item.sale().on()
                                && !item.sale().kept()
                                && locked.routing().order().permitsAsSubstitute(item)
                                && isOffered(item, store, now)
                                && !licences.rules()
                                        .settingOf(item.description().category())
                                        .isHidden()
                                && licences.allows(item)
                                && (locked.offer().terms().ageRestricted() || !licences.isAgeRestricted(item)))
                        .ifPresent(item -> replacements.put(
                                item.sku(),
                                new Replacement(
                                        item.name(),
                                        item.price(),
                                        item.description().load(),
                                        item.isWeighed(),
                                        ItemSnapshot.of(
                                                item,
                                                new CategoryDefaults(
                                                        taxRates.of(store.id()),
                                                        licences.rules().pictures())))));
            }
        }
        return replacements;
    }

    private static boolean isOffered(Item item, Store store, Instant now) {
        Capability capability = item.description().capability();
        return capability == null || store.offersAt(capability, now);
    }

    private static int positionOf(String sku, Offer offer, List<LineChange> changes) {
        for (int i = 0; i < changes.size(); i++) {
            int number = changes.get(i).line();
            if (offer.terms().lines().stream()
                    .anyMatch(line -> line.line() == number && line.sku().equals(sku))) {
                return i;
            }
        }
        return 0;
    }
}

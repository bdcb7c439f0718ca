package io.yike.store.ranking;

import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// What identifies an item beyond its store. This is the only rule for whether two stores sell the same goods:
///
/// - They share a manufacturer's barcode, and their sizes agree if both have one. Shops put a can's barcode on a
///   six-pack.
/// - Or they have the same SKU and the same name. A SKU alone means something only inside its store.
///
/// The relation is not transitive: an item without a size matches both the can and the six-pack. So always compare with
/// the item that the buyer saw.
///
/// @param name with the size; empty if the item is not known
/// @param barcodes the manufacturer's, without leading zeros
public record Goods(String sku, String name, @Nullable String size, List<String> barcodes) {

    private static final Pattern NUMBER_WITH_UNIT = Pattern.compile("\\d[\\s-]?[\\p{L}&&[^xX]]");

    public Goods {
        barcodes = List.copyOf(barcodes);
    }

    public static Goods of(String sku, Label label) {
        return of(sku, label.cachedName(), label.statedSize(), label.barcodes());
    }

    /// Identifies an item.
    ///
    /// @param statedSize the item's own field, which may say more than its name. Bare numbers such as `1*24`
    ///     describe the supplier's carton, and do not count beside a size in the name
    /// @param barcodes all of the item's, also those that the store has assigned
    public static Goods of(String sku, ItemName name, @Nullable String statedSize, List<String> barcodes) {
        List<String> manufacturers = new ArrayList<>();
        for (String barcode : barcodes) {
            if (isManufacturers(Codes.key(barcode))) {
                manufacturers.add(Codes.key(barcode));
            }
        }
        // A shorter SKU is the store's own number, of which one in ten happens to end in a check digit.
        String key = Codes.key(sku);
        if (sku.length() >= 12 && key.length() > 8 && isManufacturers(key) && !manufacturers.contains(key)) {
            manufacturers.add(key);
        }
        boolean saysMore = statedSize != null
                && !statedSize.equals(name.size())
                && NUMBER_WITH_UNIT.matcher(statedSize).find();
        return new Goods(sku, name.full(), saysMore ? statedSize : name.size(), manufacturers);
    }

    /// Identifies an item that its store does not have, which matches only if its SKU is a barcode.
    public static Goods unknown(String sku) {
        return of(sku, new ItemName("", null, ""), null, List.of());
    }

    public boolean isSameAs(Goods other) {
        if (!Collections.disjoint(barcodes, other.barcodes)
                && ((name.equals(other.name) && Objects.equals(size, other.size))
                        || PackSize.of(name, size).agreesWith(PackSize.of(other.name, other.size)))) {
            return true;
        }
        return Codes.key(sku).equals(Codes.key(other.sku))
                && (name.equals(other.name) || folded(name).equals(folded(other.name)));
    }

    /// Returns the SKU under which the store has these goods, or null. If it has several such items, one that is in
    /// stock wins.
    public @Nullable String skuAt(IndexedStore store) {
        String soldOut = null;
        for (int i = -1; i < barcodes.size(); i++) {
            String candidate = store.skuOf(i < 0 ? sku : barcodes.get(i));
            ShelfItem item = store.shelf().get(candidate);
            if (item != null && isSameAs(of(candidate, item.label()))) {
                if (item.spare(0) > 0) {
                    return candidate;
                }
                soldOut = soldOut == null ? candidate : soldOut;
            }
        }
        return soldOut;
    }

    /// Whether a code without leading zeros is a GTIN outside the prefixes that GS1 reserves for restricted
    /// circulation and coupons: 0 and 2 of a GTIN-8, and otherwise 02, 04, 05, 2, 98 and 99. Nine or ten digits are
    /// taken for a store's own number that its till has padded with zeros.
    private static boolean isManufacturers(String key) {
        return Codes.hasCheckDigit(key)
                && switch (key.length()) {
                    case 8 -> key.charAt(0) != '2';
                    case 11 -> true;
                    case 12 -> isUnrestricted("0" + key);
                    case 13 -> isUnrestricted(key);
                    case 14 -> isUnrestricted(key.substring(1));
                    default -> false;
                };
    }

    private static boolean isUnrestricted(String thirteenDigits) {
        return switch (thirteenDigits.substring(0, 2)) {
            case "02", "04", "05", "98", "99" -> false;
            default -> thirteenDigits.charAt(0) != '2';
        };
    }

    /// Removes differences of letter case, character width and spacing.
    static String folded(String text) {
        return Normalizer.normalize(text, Normalizer.Form.NFKC)
                .toLowerCase(Locale.ROOT)
                .replace(" ", "");
    }
}

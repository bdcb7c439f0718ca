package io.yike.store.ranking;

import java.lang.ref.SoftReference;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// How a store presents an item to buyers. There are millions, so the texts of each are one array.
///
/// A change to an item replaces its label, so what a label caches for search is never stale.
public final class Label {

    /// The name, picture, second name, size and keywords, in UTF-8 and separated by U+0000, which no stored text
    /// contains.
    private final byte[] texts;

    private final @Nullable String category;
    private final List<String> barcodes;

    /// The cached search analysis. The reference is soft, because the index's memory limit does not count it.
    private volatile @Nullable SoftReference<Object> analysed;

    /// What comparing goods has parsed from the texts; soft for the same reason.
    private volatile @Nullable SoftReference<Identity> identity;

    private record Identity(String sku, Goods goods, long productId) {}

    /// 0 until it is first needed.
    private int nameHash;

    private Label(byte[] texts, @Nullable String category, List<String> barcodes) {
        this.texts = texts;
        this.category = category;
        this.barcodes = barcodes;
    }

    /// The optional texts of an item.
    ///
    /// @param keywords separated by commas
    public record Extras(
            @Nullable String secondName,
            @Nullable String size,
            @Nullable String keywords) {

        public static final Extras NONE = new Extras(null, null, null);
    }

    /// Creates a label without barcodes or extras.
    ///
    /// @param picture a URL or an id
    public static Label of(String name, @Nullable String category, @Nullable String picture) {
        return of(name, category, picture, List.of());
    }

    public static Label of(String name, @Nullable String category, @Nullable String picture, List<String> barcodes) {
        return of(name, category, picture, barcodes, Extras.NONE);
    }

    public static Label of(
            String name, @Nullable String category, @Nullable String picture, List<String> barcodes, Extras extras) {
        List<String> keys = barcodes.isEmpty()
                ? List.of()
                : List.copyOf(
                        barcodes.stream().filter(Codes::isCode).map(Codes::key).toList());
        String texts =
                name + field(picture) + field(extras.secondName()) + field(extras.size()) + field(extras.keywords());
        // Intern the category: there are few, and browsing looks one up for every item.
        return new Label(texts.getBytes(StandardCharsets.UTF_8), category == null ? null : category.intern(), keys);
    }

    private static String field(@Nullable String text) {
        return text == null ? "\0" : "\0" + text;
    }

    public ItemName name() {
        return ItemName.of(Objects.requireNonNullElse(text(0), ""), text(3));
    }

    /// Identifies the item that has this label and SKU.
    public Goods goods(String sku) {
        return identity(sku).goods();
    }

    /// Returns the cached [ItemName#productId] of the item that has this label and SKU.
    public long productId(String sku) {
        return identity(sku).productId();
    }

    private Identity identity(String sku) {
        SoftReference<Identity> cached = identity;
        Identity known = cached == null ? null : cached.get();
        if (known == null || !known.sku().equals(sku)) {
            ItemName name = name();
            known = new Identity(sku, Goods.of(sku, name, text(3), barcodes), name.productId());
            identity = new SoftReference<>(known);
        }
        return known;
    }

    int nameHash() {
        int hash = nameHash;
        if (hash == 0) {
            hash = Goods.folded(name().full()).hashCode();
            nameHash = hash;
        }
        return hash;
    }

    public @Nullable ItemName secondName() {
        String second = text(2);
        return second == null ? null : ItemName.of(second, name().size());
    }

    public @Nullable String category() {
        return category;
    }

    /// Returns the barcodes without leading zeros.
    public List<String> barcodes() {
        return barcodes;
    }

    public @Nullable String picture() {
        return text(1);
    }

    /// Returns the keywords, separated by commas.
    public @Nullable String keywords() {
        return text(4);
    }

    /// Returns the cached result of a search analysis of this label, and computes it if needed. Memory pressure
    /// may drop it.
    public <T> T analysed(Class<T> type, Function<Label, T> analysis) {
        SoftReference<Object> cached = analysed;
        Object cachedResult = cached == null ? null : cached.get();
        if (type.isInstance(cachedResult)) {
            return type.cast(cachedResult);
        }
        T fresh = analysis.apply(this);
        analysed = new SoftReference<>(fresh);
        return fresh;
    }

    private @Nullable String text(int field) {
        int from = 0;
        for (int skipped = 0; skipped < field; from++) {
            skipped += texts[from] == 0 ? 1 : 0;
        }
        int end = from;
        while (end < texts.length && texts[end] != 0) {
            end++;
        }
        return end == from ? null : new String(texts, from, end - from, StandardCharsets.UTF_8);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Label label
                && Arrays.equals(texts, label.texts)
                && Objects.equals(category, label.category)
                && barcodes.equals(label.barcodes);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(texts);
    }

    @Override
    public String toString() {
        return name().full();
    }
}

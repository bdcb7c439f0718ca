package io.yike.store.ranking;

import io.yike.payments.Money;
import io.yike.store.registering.domain.Capability;
import io.yike.store.registering.domain.Restriction;
import java.lang.ref.SoftReference;
import java.time.Instant;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The items of a store by SKU, packed into arrays. An item takes about 25 bytes plus its label, which stores share. An
/// object is created only when the item is read.
///
/// Reads never block, and there is one writer at a time.
final class Shelf extends AbstractMap<String, ShelfItem> {

    private final Articles articles;

    /// The blocks of items, sorted by article number. A block is never empty and never changes: a write replaces
    /// it.
    private volatile AtomicReferenceArray<Block> blocks = new AtomicReferenceArray<>(0);

    /// Maps a barcode to the SKUs that have ever had it, both as their numbers in `articles`. Changes arrive in any
    /// order, so entries are never removed, and readers check that the item still has the barcode.
    private final Map<Integer, int[]> aliases = new ConcurrentHashMap<>();

    Shelf(Articles articles) {
        this.articles = articles;
    }

    /// The attributes that many items have in common, stored once per block.
    private record Terms(
            String currency,
            @Nullable Capability capability,
            Restriction restriction,
            boolean weighed,
            boolean kept,
            @Nullable Reduction reduction,
            @Nullable Instant soldOutUntil) {}

    /// Up to 64 items, sorted by article number.
    private static final class Block {

        static final int CAPACITY = 64;

        private final int[] numbers;
        private final int[] available;
        private final long[] prices;
        private final Terms[] terms;
        private final Label[] labels;

        /// The cached search analysis. The reference is soft, because the index's memory limit does not count
        /// it.
        private volatile @Nullable SoftReference<Object> analysed;

        /// Whether any item has a special price; null until it is first needed.
        private volatile @Nullable Boolean hasReductions;

        Block(int size) {
            this.numbers = new int[size];
            this.available = new int[size];
            this.prices = new long[size];
            this.terms = new Terms[size];
            this.labels = new Label[size];
        }

        static Block of(int number, ShelfItem item) {
            Block block = new Block(1);
            block.set(0, number, item);
            return block;
        }

        int size() {
            return numbers.length;
        }

        boolean hasReductions() {
            Boolean known = hasReductions;
            if (known == null) {
                known = Arrays.stream(terms).anyMatch(each -> each.reduction != null);
                hasReductions = known;
            }
            return known;
        }

        ShelfItem item(int place) {
            Terms attributes = terms[place];
            return new ShelfItem(
                    available[place],
                    new Money(prices[place], attributes.currency),
                    attributes.capability,
                    labels[place],
                    attributes.restriction,
                    attributes.weighed,
                    attributes.kept,
                    attributes.reduction,
                    attributes.soldOutUntil);
        }

        Block part(int from, int to) {
            Block part = new Block(to - from);
            copy(from, part, 0, to - from);
            return part;
        }

        /// Returns a copy in which `removed` items at the position are replaced with `added` blank slots.
        Block changed(int place, int removed, int added) {
            Block changed = new Block(size() - removed + added);
            copy(0, changed, 0, place);
            copy(place + removed, changed, place + added, size() - place - removed);
            return changed;
        }

        private void copy(int from, Block to, int place, int count) {
            System.arraycopy(numbers, from, to.numbers, place, count);
            System.arraycopy(available, from, to.available, place, count);
            System.arraycopy(prices, from, to.prices, place, count);
            System.arraycopy(terms, from, to.terms, place, count);
            System.arraycopy(labels, from, to.labels, place, count);
        }

        void set(int place, int number, ShelfItem item) {
            Terms attributes = new Terms(
                    item.price().currency(),
                    item.capability(),
                    item.restriction(),
                    item.weighed(),
                    item.kept(),
                    item.reduction(),
                    item.soldOutUntil());
            for (Terms existingTerms : terms) {
                if (attributes.equals(existingTerms)) {
                    attributes = existingTerms;
                    break;
                }
            }
            numbers[place] = number;
            available[place] = item.available();
            prices[place] = item.price().amount();
            terms[place] = attributes;
            labels[place] = item.label();
        }
    }

    @Override
    public @Nullable ShelfItem get(@Nullable Object sku) {
        int number = sku instanceof String text ? articles.find(text) : Articles.NONE;
        AtomicReferenceArray<Block> snapshot = blocks;
        int at = blockIndex(snapshot, number);
        if (number == Articles.NONE || at < 0) {
            return null;
        }
        Block block = snapshot.get(at);
        int place = Arrays.binarySearch(block.numbers, number);
        return place < 0 ? null : block.item(place);
    }

    @Override
    public boolean containsKey(@Nullable Object sku) {
        return get(sku) != null;
    }

    @Override
    public @Nullable ShelfItem put(String sku, ShelfItem item) {
        int number = articles.add(sku);
        if (blocks.length() == 0) {
            replace(0, 0, Block.of(number, item));
            return null;
        }
        int at = Math.max(0, blockIndex(blocks, number));
        Block block = blocks.get(at);
        int place = Arrays.binarySearch(block.numbers, number);
        if (place >= 0) {
            Block changed = block.changed(place, 1, 1);
            changed.set(place, number, item);
            changed.analysed = item.label().equals(block.labels[place]) ? block.analysed : null;
            replace(at, 1, changed);
            return block.item(place);
        }
        place = -place - 1;
        if (block.size() < Block.CAPACITY) {
            Block changed = block.changed(place, 0, 1);
            changed.set(place, number, item);
            replace(at, 1, changed);
        } else if (place == Block.CAPACITY) {
            // New articles arrive in ascending order, so starting a new block keeps the full ones full.
            replace(at + 1, 0, Block.of(number, item));
        } else {
            replace(at, 1, block.part(0, Block.CAPACITY / 2), block.part(Block.CAPACITY / 2, Block.CAPACITY));
            return put(sku, item);
        }
        return null;
    }

    @Override
    public @Nullable ShelfItem remove(@Nullable Object sku) {
        ShelfItem before = get(sku);
        if (before != null && sku instanceof String text) {
            int number = articles.find(text);
            int at = blockIndex(blocks, number);
            Block block = blocks.get(at);
            if (block.size() == 1) {
                replace(at, 1);
            } else {
                replace(at, 1, block.changed(Arrays.binarySearch(block.numbers, number), 1, 0));
            }
        }
        return before;
    }

    @Override
    public void forEach(BiConsumer<? super String, ? super ShelfItem> action) {
        forEachWith(_ -> true, action);
    }

    void forEachWith(Predicate<Label> filter, BiConsumer<? super String, ? super ShelfItem> action) {
        AtomicReferenceArray<Block> snapshot = blocks;
        for (int at = 0; at < snapshot.length(); at++) {
            Block block = snapshot.get(at);
            for (int place = 0; place < block.size(); place++) {
                if (filter.test(block.labels[place])) {
                    action.accept(articles.sku(block.numbers[place]), block.item(place));
                }
            }
        }
    }

    void forEachBatch(Consumer<ItemBatch> action) {
        AtomicReferenceArray<Block> snapshot = blocks;
        for (int at = 0; at < snapshot.length(); at++) {
            action.accept(new Batch(snapshot.get(at), articles));
        }
    }

    private record Batch(Block block, Articles articles) implements ItemBatch {

        @Override
        public int size() {
            return block.size();
        }

        @Override
        public int article(int place) {
            return block.numbers[place];
        }

        @Override
        public String sku(int place) {
            return articles.sku(block.numbers[place]);
        }

        @Override
        public Label label(int place) {
            return block.labels[place];
        }

        @Override
        public ShelfItem item(int place) {
            return block.item(place);
        }

        @Override
        public boolean isReduced(int place) {
            return block.terms[place].reduction != null;
        }

        @Override
        public <T> T analysed(Class<T> type, Function<ItemBatch, T> analysis) {
            SoftReference<Object> cached = block.analysed;
            Object cachedResult = cached == null ? null : cached.get();
            if (type.isInstance(cachedResult)) {
                return type.cast(cachedResult);
            }
            T fresh = analysis.apply(this);
            block.analysed = new SoftReference<>(fresh);
            return fresh;
        }
    }

    /// Returns the SKU of the item that has this barcode, or this SKU with leading zeros. If items from an earlier
    /// release share the code, the lowest SKU wins.
    @Nullable String ownerOf(String key) {
        int[] numbers = aliases.isEmpty() ? null : aliases.get(articles.find(key));
        String owner = null;
        for (int i = 0; numbers != null && i < numbers.length; i++) {
            String sku = articles.sku(numbers[i]);
            ShelfItem item = get(sku);
            boolean hasCode = item != null
                    && (Codes.key(sku).equals(key) || item.label().barcodes().contains(key));
            if (hasCode && (owner == null || sku.compareTo(owner) < 0)) {
                owner = sku;
            }
        }
        return owner;
    }

    boolean hasReductions() {
        AtomicReferenceArray<Block> snapshot = blocks;
        for (int at = 0; at < snapshot.length(); at++) {
            if (snapshot.get(at).hasReductions()) {
                return true;
            }
        }
        return false;
    }

    boolean isShared(String code) {
        if (articles.isShared(code)) {
            return true;
        }
        String otherForm = Codes.otherUpcForm(code);
        return otherForm != null && articles.find(otherForm) != Articles.NONE;
    }

    /// Records another code of an item.
    ///
    /// @return false if it was recorded before
    boolean addAlias(String key, String sku) {
        int code = articles.add(key);
        int number = articles.add(sku);
        int[] known = aliases.getOrDefault(code, new int[0]);
        if (Arrays.stream(known).anyMatch(each -> each == number)) {
            return false;
        }
        int[] extended = Arrays.copyOf(known, known.length + 1);
        extended[known.length] = number;
        aliases.put(code, extended);
        return true;
    }

    /// Whether any item passes the test. It stops at the first match, whereas `values()` would unpack the whole
    /// shelf.
    boolean anyMatch(Predicate<ShelfItem> filter) {
        AtomicReferenceArray<Block> snapshot = blocks;
        for (int at = 0; at < snapshot.length(); at++) {
            Block block = snapshot.get(at);
            for (int place = 0; place < block.size(); place++) {
                if (filter.test(block.item(place))) {
                    return true;
                }
            }
        }
        return false;
    }

    @Override
    public int size() {
        int size = 0;
        AtomicReferenceArray<Block> snapshot = blocks;
        for (int at = 0; at < snapshot.length(); at++) {
            size += snapshot.get(at).size();
        }
        return size;
    }

    /// Returns a snapshot of the items.
    @Override
    public Set<Map.Entry<String, ShelfItem>> entrySet() {
        Map<String, ShelfItem> items = new LinkedHashMap<>();
        forEach(items::put);
        return items.entrySet();
    }

    /// Returns the index of the last block whose first article is not above this one; -1 if there is none.
    private static int blockIndex(AtomicReferenceArray<Block> blocks, int number) {
        int from = 0;
        int to = blocks.length();
        while (from < to) {
            int middle = (from + to) >>> 1;
            if (blocks.get(middle).numbers[0] <= number) {
                from = middle + 1;
            } else {
                to = middle;
            }
        }
        return from - 1;
    }

    private void replace(int at, int removed, Block... others) {
        if (removed == 1 && others.length == 1) {
            blocks.set(at, others[0]);
            return;
        }
        List<Block> changed = new ArrayList<>(blocks.length() + others.length);
        for (int each = 0; each < blocks.length(); each++) {
            changed.add(blocks.get(each));
        }
        changed.subList(at, at + removed).clear();
        changed.addAll(at, List.of(others));
        blocks = new AtomicReferenceArray<>(changed.toArray(Block[]::new));
    }
}

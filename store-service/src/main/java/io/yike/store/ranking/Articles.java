package io.yike.store.ranking;

import io.yike.store.registering.domain.Capability;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Gives each SKU of any store a number, counting from 0 in the order in which they are added. A million SKUs take
/// about 30 MB.
///
/// Reads never block, and there is one writer at a time. A SKU is never removed.
final class Articles {

    /// The article number that means "not found".
    static final int NONE = -1;

    private static final int PAGE_SIZE = 1 << 10;
    private static final List<Capability> CAPABILITIES = List.of(Capability.values());

    /// A random odd hash multiplier, so that an attacker cannot craft SKUs that all collide.
    private static final long HASH_MULTIPLIER = ThreadLocalRandom.current().nextLong() | 1;

    private volatile Page[] pages = new Page[0];

    /// A hash table with linear probing. Each slot holds an article number plus 1, or 0 if it is free.
    private volatile AtomicIntegerArray slots = new AtomicIntegerArray(1 << 8);

    private volatile int size;

    /// The data of articles with consecutive numbers. It is written before the hash slot that leads a reader to it,
    /// which publishes it safely.
    private static final class Page {

        private final int[] ends = new int[PAGE_SIZE];
        private final @Nullable Label[] labels = new @Nullable Label[PAGE_SIZE];
        /// The ordinal of each article's required capability plus 1; 0 for none.
        private final byte[] capabilities = new byte[PAGE_SIZE];

        /// How often each article was added to a shelf, as a SKU or as a barcode, counted up to 2.
        private final byte[] uses = new byte[PAGE_SIZE];

        private volatile byte[] skus = new byte[PAGE_SIZE * 8];

        int begin(int place) {
            return place == 0 ? 0 : ends[place - 1];
        }

        void add(int place, byte[] sku) {
            int begin = begin(place);
            ends[place] = begin + sku.length;
            byte[] bytes = ends[place] <= skus.length ? skus : Arrays.copyOf(skus, 2 * ends[place]);
            System.arraycopy(sku, 0, bytes, begin, sku.length);
            skus = bytes;
        }
    }

    int size() {
        return size;
    }

    /// Returns the SKU's article number, or [#NONE].
    int find(String sku) {
        return find(slots, sku.getBytes(StandardCharsets.UTF_8));
    }

    /// Adds the SKU if it is new, and returns its article number, which never changes.
    int add(String sku) {
        byte[] bytes = sku.getBytes(StandardCharsets.UTF_8);
        int existingNumber = find(slots, bytes);
        if (existingNumber != NONE) {
            return existingNumber;
        }
        int number = size;
        if (number % PAGE_SIZE == 0) {
            pages = Stream.concat(Arrays.stream(pages), Stream.of(new Page())).toArray(Page[]::new);
        }
        pages[number / PAGE_SIZE].add(number % PAGE_SIZE, bytes);
        if (slots.length() < 2 * number) {
            AtomicIntegerArray largerTable = new AtomicIntegerArray(2 * slots.length());
            for (int each = 0; each < number; each++) {
                insert(largerTable, sku(each).getBytes(StandardCharsets.UTF_8), each);
            }
            slots = largerTable;
        }
        insert(slots, bytes, number);
        size = number + 1;
        return number;
    }

    String sku(int number) {
        Page page = pages[number / PAGE_SIZE];
        int begin = page.begin(number % PAGE_SIZE);
        return new String(page.skus, begin, page.ends[number % PAGE_SIZE] - begin, StandardCharsets.UTF_8);
    }

    /// Returns the article's previous label if it is equal. Most stores label an article alike, so this saves memory.
    Label share(int number, Label label) {
        @Nullable Label[] labels = pages[number / PAGE_SIZE].labels;
        Label previousLabel = labels[number % PAGE_SIZE];
        if (previousLabel != null && previousLabel.equals(label)) {
            return previousLabel;
        }
        labels[number % PAGE_SIZE] = label;
        return label;
    }

    void countUse(int number) {
        byte[] uses = pages[number / PAGE_SIZE].uses;
        uses[number % PAGE_SIZE] = (byte) Math.min(2, uses[number % PAGE_SIZE] + 1);
    }

    /// Whether more than one item has ever had the code.
    boolean isShared(String code) {
        int number = find(code);
        return number != NONE && pages[number / PAGE_SIZE].uses[number % PAGE_SIZE] > 1;
    }

    /// Returns the capability that selling the article requires, according to the last store that declared one.
    @Nullable Capability capability(int number) {
        int capabilityCode = pages[number / PAGE_SIZE].capabilities[number % PAGE_SIZE];
        return capabilityCode == 0 ? null : CAPABILITIES.get(capabilityCode - 1);
    }

    void setCapability(int number, Capability capability) {
        pages[number / PAGE_SIZE].capabilities[number % PAGE_SIZE] = (byte) (CAPABILITIES.indexOf(capability) + 1);
    }

    private int find(AtomicIntegerArray table, byte[] sku) {
        for (int slot = hash(sku); ; slot++) {
            int number = table.get(slot & (table.length() - 1)) - 1;
            if (number == NONE || hasSku(number, sku)) {
                return number;
            }
        }
    }

    private static void insert(AtomicIntegerArray table, byte[] sku, int number) {
        int slot = hash(sku);
        while (!table.compareAndSet(slot & (table.length() - 1), 0, number + 1)) {
            slot++;
        }
    }

    private boolean hasSku(int number, byte[] sku) {
        Page page = pages[number / PAGE_SIZE];
        int place = number % PAGE_SIZE;
        return Arrays.equals(page.skus, page.begin(place), page.ends[place], sku, 0, sku.length);
    }

    private static int hash(byte[] sku) {
        long hash = HASH_MULTIPLIER;
        for (byte value : sku) {
            hash = (hash ^ value) * HASH_MULTIPLIER;
        }
        return (int) (hash >>> 32);
    }
}

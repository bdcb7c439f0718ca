package io.yike.store.ranking;

import io.yike.payments.Money;
import io.yike.store.registering.domain.Capability;
import io.yike.store.registering.domain.Restriction;
import java.lang.ref.SoftReference;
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

/// The items of a store by SKU. An item takes some 25 bytes and its label, which stores share; it becomes an object
/// when
/// somebody looks at it.
///
/// Readers never wait; one writer at a time.
final class Shelf extends AbstractMap<String, ShelfItem> {

    private final Articles articles;

    /// In the order of the articles' numbers; none is empty, and none changes: another one takes its place.
    private volatile AtomicReferenceArray<Board> boards = new AtomicReferenceArray<>(0);

    /// The article numbers of the items that have had a code besides their SKU, by the code's article number. Changes
    /// arrive in any order, so entries are never removed, and readers check them.
    private final Map<Integer, int[]> aliases = new ConcurrentHashMap<>();

    Shelf(Articles articles) {
        this.articles = articles;
    }

    /// What many items have in common.
    private record Terms(
            String currency, @Nullable Capability capability, Restriction restriction, boolean weighed, boolean kept) {}

    /// Some neighbours, in the order of their numbers.
    private static final class Board {

        static final int ROOM = 64;

        private final int[] numbers;
        private final int[] available;
        private final long[] prices;
        private final Terms[] terms;
        private final Label[] labels;

        /// Soft, because the index's memory limit does not count it.
        private volatile @Nullable SoftReference<Object> analysed;

        Board(int size) {
            this.numbers = new int[size];
            this.available = new int[size];
            this.prices = new long[size];
            this.terms = new Terms[size];
            this.labels = new Label[size];
        }

        static Board of(int number, ShelfItem item) {
            Board board = new Board(1);
            board.set(0, number, item);
            return board;
        }

        int size() {
            return numbers.length;
        }

        ShelfItem item(int place) {
            Terms told = terms[place];
            return new ShelfItem(
                    available[place],
                    new Money(prices[place], told.currency),
                    told.capability,
                    labels[place],
                    told.restriction,
                    told.weighed,
                    told.kept);
        }

        Board part(int from, int to) {
            Board part = new Board(to - from);
            copy(from, part, 0, to - from);
            return part;
        }

        /// With other items at a place: so many fewer, then so many more, which are still blank.
        Board changed(int place, int fewer, int more) {
            Board changed = new Board(size() - fewer + more);
            copy(0, changed, 0, place);
            copy(place + fewer, changed, place + more, size() - place - fewer);
            return changed;
        }

        private void copy(int from, Board to, int place, int count) {
            System.arraycopy(numbers, from, to.numbers, place, count);
            System.arraycopy(available, from, to.available, place, count);
            System.arraycopy(prices, from, to.prices, place, count);
            System.arraycopy(terms, from, to.terms, place, count);
            System.arraycopy(labels, from, to.labels, place, count);
        }

        void set(int place, int number, ShelfItem item) {
            Terms told = new Terms(
                    item.price().currency(), item.capability(), item.restriction(), item.weighed(), item.kept());
            for (Terms known : terms) {
                if (told.equals(known)) {
                    told = known;
                    break;
                }
            }
            numbers[place] = number;
            available[place] = item.available();
            prices[place] = item.price().amount();
            terms[place] = told;
            labels[place] = item.label();
        }
    }

    @Override
    public @Nullable ShelfItem get(@Nullable Object sku) {
        int number = sku instanceof String text ? articles.find(text) : Articles.NONE;
        AtomicReferenceArray<Board> read = boards;
        int at = board(read, number);
        if (number == Articles.NONE || at < 0) {
            return null;
        }
        Board board = read.get(at);
        int place = Arrays.binarySearch(board.numbers, number);
        return place < 0 ? null : board.item(place);
    }

    @Override
    public boolean containsKey(@Nullable Object sku) {
        return get(sku) != null;
    }

    @Override
    public @Nullable ShelfItem put(String sku, ShelfItem item) {
        int number = articles.add(sku);
        if (boards.length() == 0) {
            replace(0, 0, Board.of(number, item));
            return null;
        }
        int at = Math.max(0, board(boards, number));
        Board board = boards.get(at);
        int place = Arrays.binarySearch(board.numbers, number);
        if (place >= 0) {
            Board changed = board.changed(place, 1, 1);
            changed.set(place, number, item);
            changed.analysed = item.label().equals(board.labels[place]) ? board.analysed : null;
            replace(at, 1, changed);
            return board.item(place);
        }
        place = -place - 1;
        if (board.size() < Board.ROOM) {
            Board changed = board.changed(place, 0, 1);
            changed.set(place, number, item);
            replace(at, 1, changed);
        } else if (place == Board.ROOM) {
            // New articles come in the order of their numbers: full boards stay full.
            replace(at + 1, 0, Board.of(number, item));
        } else {
            replace(at, 1, board.part(0, Board.ROOM / 2), board.part(Board.ROOM / 2, Board.ROOM));
            return put(sku, item);
        }
        return null;
    }

    @Override
    public @Nullable ShelfItem remove(@Nullable Object sku) {
        ShelfItem before = get(sku);
        if (before != null && sku instanceof String text) {
            int number = articles.find(text);
            int at = board(boards, number);
            Board board = boards.get(at);
            if (board.size() == 1) {
                replace(at, 1);
            } else {
                replace(at, 1, board.changed(Arrays.binarySearch(board.numbers, number), 1, 0));
            }
        }
        return before;
    }

    @Override
    public void forEach(BiConsumer<? super String, ? super ShelfItem> action) {
        forEachWith(_ -> true, action);
    }

    void forEachWith(Predicate<Label> wanted, BiConsumer<? super String, ? super ShelfItem> action) {
        AtomicReferenceArray<Board> read = boards;
        for (int at = 0; at < read.length(); at++) {
            Board board = read.get(at);
            for (int place = 0; place < board.size(); place++) {
                if (wanted.test(board.labels[place])) {
                    action.accept(articles.sku(board.numbers[place]), board.item(place));
                }
            }
        }
    }

    void forEachBatch(Consumer<ItemBatch> action) {
        AtomicReferenceArray<Board> read = boards;
        for (int at = 0; at < read.length(); at++) {
            action.accept(new Batch(read.get(at), articles));
        }
    }

    private record Batch(Board board, Articles articles) implements ItemBatch {

        @Override
        public int size() {
            return board.size();
        }

        @Override
        public String sku(int place) {
            return articles.sku(board.numbers[place]);
        }

        @Override
        public Label label(int place) {
            return board.labels[place];
        }

        @Override
        public ShelfItem item(int place) {
            return board.item(place);
        }

        @Override
        public <T> T analysed(Class<T> type, Function<ItemBatch, T> analysis) {
            SoftReference<Object> cached = board.analysed;
            Object known = cached == null ? null : cached.get();
            if (type.isInstance(known)) {
                return type.cast(known);
            }
            T fresh = analysis.apply(this);
            board.analysed = new SoftReference<>(fresh);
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
        int[] more = Arrays.copyOf(known, known.length + 1);
        more[known.length] = number;
        aliases.put(code, more);
        return true;
    }

    /// Stops at the first match, whereas `values()` would unpack the whole shelf.
    boolean anyMatch(Predicate<ShelfItem> wanted) {
        AtomicReferenceArray<Board> read = boards;
        for (int at = 0; at < read.length(); at++) {
            Board board = read.get(at);
            for (int place = 0; place < board.size(); place++) {
                if (wanted.test(board.item(place))) {
                    return true;
                }
            }
        }
        return false;
    }

    @Override
    public int size() {
        int size = 0;
        AtomicReferenceArray<Board> read = boards;
        for (int at = 0; at < read.length(); at++) {
            size += read.get(at).size();
        }
        return size;
    }

    /// As it is now.
    @Override
    public Set<Map.Entry<String, ShelfItem>> entrySet() {
        Map<String, ShelfItem> items = new LinkedHashMap<>();
        forEach(items::put);
        return items.entrySet();
    }

    /// The last board that does not begin behind an article; below 0 if all do.
    private static int board(AtomicReferenceArray<Board> boards, int number) {
        int from = 0;
        int to = boards.length();
        while (from < to) {
            int middle = (from + to) >>> 1;
            if (boards.get(middle).numbers[0] <= number) {
                from = middle + 1;
            } else {
                to = middle;
            }
        }
        return from - 1;
    }

    private void replace(int at, int fewer, Board... others) {
        if (fewer == 1 && others.length == 1) {
            boards.set(at, others[0]);
            return;
        }
        List<Board> changed = new ArrayList<>(boards.length() + others.length);
        for (int each = 0; each < boards.length(); each++) {
            changed.add(boards.get(each));
        }
        changed.subList(at, at + fewer).clear();
        changed.addAll(at, List.of(others));
        boards = new AtomicReferenceArray<>(changed.toArray(Board[]::new));
    }
}

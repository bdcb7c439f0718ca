package io.yike.store.importing;

import io.yike.store.importing.ImportReport.Changes;
import io.yike.store.importing.ImportReport.Doubts;
import io.yike.store.importing.ImportReport.SaleForecast;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/// Adds up the dry runs of a chain's stores. A line or category that several stores have is listed once.
public final class SummedChanges {

    private static final int SHOWN = 100;
    private static final int DOUBTS_SHOWN = 500;
    private static final int GOODS_SHOWN = 4;

    private SummedChanges() {}

    public static Changes of(List<Changes> all) {
        List<Doubts> doubts = parts(all, Changes::doubts);
        List<SaleForecast> sales = parts(all, Changes::outcome);
        List<ItemDifferences.Summary> differences = parts(all, Changes::differences);
        List<ImportDoubt> firstDoubts = first(doubts, Doubts::first, ImportDoubt::line, DOUBTS_SHOWN);
        boolean listsAllDoubts = firstDoubts.size() < DOUBTS_SHOWN;
        return new Changes(
                sum(all, Changes::added),
                sum(all, Changes::absent),
                sum(all, Changes::priceMoves),
                first(all, Changes::prices, move -> move, SHOWN),
                categories(all),
                all.getFirst().waived(),
                new Doubts(
                        listsAllDoubts ? firstDoubts.size() : sum(doubts, Doubts::count),
                        sum(doubts, Doubts::heldBack),
                        firstDoubts),
                new SaleForecast(
                        sum(sales, SaleForecast::onSale),
                        sum(sales, SaleForecast::offSale),
                        sum(sales, SaleForecast::soldOut),
                        sum(sales, SaleForecast::restricted),
                        sum(sales, SaleForecast::withoutPrice),
                        sum(sales, SaleForecast::repeated),
                        first(sales, SaleForecast::first, ImportReport.Goods::name, GOODS_SHOWN)),
                new ItemDifferences.Summary(
                        sum(differences, ItemDifferences.Summary::changed),
                        first(differences, ItemDifferences.Summary::first, ItemDifferences.Difference::sku, SHOWN),
                        sum(differences, ItemDifferences.Summary::dropped),
                        first(differences, ItemDifferences.Summary::droppedNames, name -> name, SHOWN)));
    }

    /// A category counts as answered only if every branch has answered it.
    private static List<ImportReport.Category> categories(List<Changes> all) {
        List<ImportReport.Category> unansweredFirst = parts(all, Changes::categories).stream()
                .flatMap(List::stream)
                .sorted(Comparator.comparing(category -> category.answered() != null))
                .toList();
        return first(unansweredFirst, List::of, ImportReport.Category::name, SHOWN);
    }

    private static <T> List<T> parts(List<Changes> all, Function<Changes, @Nullable T> part) {
        return all.stream()
                .<T>map(changes -> Objects.requireNonNull(part.apply(changes)))
                .toList();
    }

    private static <T> long sum(List<T> all, ToLongFunction<T> count) {
        return all.stream().mapToLong(count).sum();
    }

    private static <T, E> List<E> first(List<T> all, Function<T, List<E>> entries, Function<E, Object> key, int limit) {
        Set<Object> seen = new HashSet<>();
        return all.stream()
                .flatMap(each -> entries.apply(each).stream())
                .filter(entry -> seen.add(key.apply(entry)))
                .limit(limit)
                .toList();
    }
}

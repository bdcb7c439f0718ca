package io.yike.benchmarks.store;

import io.yike.benchmarks.store.SampleCatalogue.Item;
import io.yike.benchmarks.store.SampleCatalogue.LabelledQuery;
import io.yike.store.assortment.Products;
import io.yike.store.assortment.Products.Slice;
import java.io.IOException;
import java.io.PrintWriter;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `assortment`: how well and how fast the shop's search finds products, from the query to a page of
/// grouped sizes.
@Command(
        name = "assortment",
        description = "Measure the latency of product search and its top-three rate on model-labelled queries,"
                + " against Lucene with stock analysers.",
        mixinStandardHelpOptions = true,
        sortOptions = false)
public final class AssortmentBench implements Callable<Integer> {

    private static final Slice PAGE = new Slice(null, 0, 50);

    @Parameters(
            paramLabel = "ITEMS",
            defaultValue = "100000",
            description = "Items in range (default: ${DEFAULT-VALUE}).")
    private int items;

    @Option(names = "--stores", defaultValue = "50", description = "Number of stores (default: ${DEFAULT-VALUE}).")
    private int stores;

    @Option(
            names = "--items-per-store",
            defaultValue = "3000",
            description = "Items of each of the 60 independent stores (default: ${DEFAULT-VALUE}).")
    private int itemsPerStore;

    @Option(names = "--rounds", defaultValue = "1000", description = "Timed queries (default: ${DEFAULT-VALUE}).")
    private int rounds;

    @Option(names = "--misses", description = "List the queries that Yike gets wrong.")
    private boolean misses;

    @CommandLine.Spec
    private CommandLine.Model.CommandSpec spec = CommandLine.Model.CommandSpec.create();

    @Override
    public Integer call() throws IOException {
        if (items < 1 || stores < 1 || itemsPerStore < 1 || rounds < 1) {
            throw new CommandLine.ParameterException(
                    spec.commandLine(), "ITEMS, --stores, --items-per-store and --rounds must be positive");
        }
        PrintWriter out = spec.commandLine().getOut();
        List<LabelledQuery> queries = SampleCatalogue.queries();
        SampleCatalogue catalogue = new SampleCatalogue(items);
        Products products = catalogue.inStores(stores);
        long began = System.nanoTime();
        products.search("kele", PAGE);
        double first = (System.nanoTime() - began) / 1e6;
        LuceneItemSearch lucene = new LuceneItemSearch(catalogue.items());

        SampleCatalogue small = new SampleCatalogue(1);
        printQuality(out, queries, small, small.inStores(1), new LuceneItemSearch(small.items()));
        printQuality(out, queries, catalogue, products, lucene);

        out.printf(
                "%nMilliseconds per page of 50, %,d items in %d stores%n%-16s %8s %8s %12s%n",
                catalogue.items().size(), stores, "", "p50", "p99", "p99 of CPU");
        printTimes(
                out,
                "search",
                rounds,
                i -> products.search(queries.get(i % queries.size()).text(), PAGE));
        printTimes(
                out,
                "search, Lucene",
                rounds,
                i -> lucene.search(queries.get(i % queries.size()).text(), PAGE.limit()));
        int reducedRounds = Math.max(1, rounds / 5);
        List<Item> all = catalogue.items();
        printTimes(
                out,
                "a barcode",
                reducedRounds,
                i -> products.search(all.get(i % all.size()).sku(), PAGE));
        printTimes(out, "browse", reducedRounds, _ -> {
            products.browse(PAGE);
            products.categories(false);
        });
        out.printf("The first search analyses the names and took %,.0f ms.%n", first);
        printIndependentStores(out, queries);
        out.flush();
        return ExitCode.OK;
    }

    private void printIndependentStores(PrintWriter out, List<LabelledQuery> queries) {
        IndependentStores.Shop shop = IndependentStores.create(itemsPerStore);
        Products products = shop.products();
        out.printf(
                Locale.ROOT,
                "%n%d stores with %,d items each under their own numbers, half of them with shared barcodes%n",
                IndependentStores.STORES,
                itemsPerStore);
        printTimes(out, "first page", rounds, _ -> {
            products.popular(shop.orderCounts(), PAGE);
            products.categories(false);
            products.hasSpecials();
        });
        printTimes(out, "browse", rounds, _ -> {
            products.browse(PAGE);
            products.categories(false);
        });
        printTimes(
                out,
                "search",
                rounds,
                i -> products.search(queries.get(i % queries.size()).text(), PAGE));
    }

    /// Returns a search that gives the items of its first page, one per product.
    static Function<String, List<Item>> searchOf(SampleCatalogue catalogue, Products products) {
        Map<String, Item> bySku = catalogue.items().stream().collect(Collectors.toMap(Item::sku, item -> item));
        return text -> products.search(text, PAGE).products().stream()
                .map(product -> Objects.requireNonNull(
                        bySku.get(product.sizes().getFirst().sku())))
                .toList();
    }

    static boolean isInTopThree(LabelledQuery query, List<Item> found) {
        return found.stream().limit(3).anyMatch(item -> query.products().contains(item.product()));
    }

    private void printQuality(
            PrintWriter out,
            List<LabelledQuery> queries,
            SampleCatalogue catalogue,
            Products products,
            LuceneItemSearch lucene) {
        Function<String, List<Item>> search = searchOf(catalogue, products);
        out.printf(
                "%nA right product among the first three, %,d items, model-labelled queries%n",
                catalogue.items().size());
        Map<String, Tally> byKind = new LinkedHashMap<>();
        Tally total = new Tally(0, 0, 0);
        for (LabelledQuery query : queries) {
            List<Item> found = search.apply(query.text());
            Tally one = new Tally(
                    1, isInTopThree(query, found) ? 1 : 0, isInTopThree(query, lucene.search(query.text(), 3)) ? 1 : 0);
            byKind.merge(query.kind(), one, Tally::plus);
            total = total.plus(one);
            if (misses && one.yike() == 0) {
                out.printf(
                        "  missed %s: %s%n",
                        query.text(), found.stream().limit(3).map(Item::name).toList());
            }
        }
        byKind.put("all", total);
        out.printf("%-16s %8s %8s %8s%n", "", "queries", "Yike", "Lucene");
        byKind.forEach((kind, tally) -> out.printf(
                "%-16s %8d %7.1f%% %7.1f%%%n",
                kind,
                tally.queries(),
                100.0 * tally.yike() / tally.queries(),
                100.0 * tally.lucene() / tally.queries()));
    }

    /// Times a task and prints percentiles of its elapsed time and CPU time. The two differ on a busy machine.
    private static void printTimes(PrintWriter out, String name, int rounds, IntConsumer task) {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        double[] elapsed = new double[rounds];
        double[] cpu = new double[rounds];
        for (int i = 0; i < rounds / 4; i++) {
            task.accept(i);
        }
        for (int i = 0; i < rounds; i++) {
            long began = System.nanoTime();
            long used = threads.getCurrentThreadCpuTime();
            task.accept(i);
            cpu[i] = (threads.getCurrentThreadCpuTime() - used) / 1e6;
            elapsed[i] = (System.nanoTime() - began) / 1e6;
        }
        Arrays.sort(elapsed);
        Arrays.sort(cpu);
        int p99 = (int) (rounds * 99L / 100);
        out.printf("%-16s %8.1f %8.1f %12.1f%n", name, elapsed[rounds / 2], elapsed[p99], cpu[p99]);
    }

    /// The number of queries, and how many of them each search got right.
    private record Tally(int queries, int yike, int lucene) {

        Tally plus(Tally other) {
            return new Tally(queries + other.queries, yike + other.yike, lucene + other.lucene);
        }
    }
}

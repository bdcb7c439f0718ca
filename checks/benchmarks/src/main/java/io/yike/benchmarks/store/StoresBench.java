package io.yike.benchmarks.store;

import io.yike.benchmarks.Plot;
import io.yike.benchmarks.Plot.Point;
import io.yike.store.ranking.Candidate;
import io.yike.store.ranking.IndexedStore;
import io.yike.store.ranking.Ranking;
import io.yike.store.ranking.RankingRequest;
import io.yike.store.ranking.StoreMap;
import io.yike.travel.StraightLineTravelTimes;
import java.io.PrintWriter;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/// `stores`: the time to find the best eligible store nationwide, compared with general spatial indexes.
@Command(
        name = "stores",
        description = "The first eligible store for an order across many cities, against S2, Lucene, PostgreSQL and"
                + " Redis; and memory per store.",
        mixinStandardHelpOptions = true,
        sortOptions = false)
public final class StoresBench implements Callable<Integer> {

    /// The smallest measurable heap growth in bytes; the JVM's own use varies by this much.
    private static final long MIN_MEASURABLE_BYTES = 4 << 20;

    private static final int STORES_PER_CITY = 3_500;
    private static final int MAX_CITIES = 100;
    private static final int ROUNDS = 7;
    private static final long WARM_UP_NANOS = 10_000_000_000L;

    /// The number of distinct orders that are timed. A real order is in the CPU cache because it was just parsed, and
    /// more than these would not fit.
    private static final int TIMED_ORDERS = 500;

    private static final String OURS = "yike";

    @Parameters(
            paramLabel = "STORES",
            arity = "0..*",
            description = "Numbers of stores (default: 60 6000 280000). 1954000 is the reported national total.")
    private List<Integer> sizes = new ArrayList<>();

    @Option(names = "--seed", description = "Random seed for the stores (default: ${DEFAULT-VALUE}).")
    private long seed = 20_261_123;

    @Option(names = "--questions", description = "Orders per round (default: ${DEFAULT-VALUE}).")
    private int ordersPerRound = 10_000;

    @Option(names = "--alone", description = "Skips the baselines, which are slow and need much memory.")
    private boolean skipsBaselines;

    @Option(names = "--plot", paramLabel = "FILE", description = "Writes an SVG chart.")
    private @Nullable Path plot;

    @CommandLine.Spec
    private CommandLine.Model.CommandSpec spec = CommandLine.Model.CommandSpec.create();

    /// Chooses the store for an order, or returns null if none is eligible.
    private interface Finder {
        @Nullable UUID first(RankingRequest request) throws Exception;
    }

    @Override
    public Integer call() throws Exception {
        if (sizes.isEmpty()) {
            sizes = List.of(60, 6_000, 280_000);
        }
        boolean allCorrect = true;
        Map<String, List<Point>> lines = new LinkedHashMap<>();
        for (int stores : sizes) {
            if (stores < 1 || stores > 5_000_000 || ordersPerRound < 1) {
                throw new ParameterException(
                        spec.commandLine(), "STORES must be between 1 and 5000000, and --questions above 0");
            }
            int cities = Math.clamp(stores / STORES_PER_CITY, 1, MAX_CITIES);
            allCorrect &= compare(new NationwideStores(stores, cities, seed), lines);
        }
        if (plot != null) {
            Plot.of("stores", "CPU µs per decision", lines).write(plot);
        }
        return allCorrect ? ExitCode.OK : ExitCode.SOFTWARE;
    }

    private boolean compare(NationwideStores nation, Map<String, List<Point>> lines) throws Exception {
        PrintWriter out = spec.commandLine().getOut();
        long before = memory();
        long began = System.nanoTime();
        StoreMap map = new StoreMap();
        for (int i = 0; i < nation.stores(); i++) {
            map.put(nation.outlet(i));
        }
        map.pack();
        double seconds = (System.nanoTime() - began) / 1e9;
        long taken = memory() - before;
        out.printf(
                "%n%,d stores, cities: %d; %.1f s to index, %s%n",
                nation.stores(),
                nation.cities(),
                seconds,
                taken < MIN_MEASURABLE_BYTES
                        ? "in less memory than can be measured"
                        : "%,d MB, %,d bytes a store".formatted(taken >> 20, taken / nation.stores()));

        Random random = new Random(seed);
        List<RankingRequest> orders = new ArrayList<>();
        for (int i = 0; i < ordersPerRound; i++) {
            orders.add(nation.order(random));
        }
        Ranking ranking = new Ranking(nation, StraightLineTravelTimes.DEFAULTS);
        Map<String, Finder> finders = new LinkedHashMap<>();
        Finder ours = request -> first(ranking.rank(request, map, 1));
        finders.put(OURS, ours);
        List<IndexedStore> outlets = new ArrayList<>();
        for (int i = 0; i < nation.stores(); i++) {
            outlets.add(map.find(nation.id(i)).orElseThrow());
        }
        boolean allCorrect = check(nation, outlets, ours, orders, out);
        if (skipsBaselines) {
            time(finders, orders, out, nation.stores(), lines);
        } else {
            try (S2Nearest s2 = new S2Nearest(nation, outlets);
                    LuceneNearest lucene = new LuceneNearest(nation, outlets);
                    SqlNearest postgres = new SqlNearest(nation, outlets);
                    RedisNearest redis = new RedisNearest(nation, outlets)) {
                finders.put("S2", request -> id(s2.first(request)));
                finders.put("Lucene", request -> id(lucene.first(request)));
                finders.put("PostgreSQL", request -> id(postgres.first(request)));
                finders.put("Redis", request -> id(redis.first(request)));
                time(finders, orders, out, nation.stores(), lines);
            }
        }
        out.printf("With ownStores, for a chain that has 2 %% of the stores:%n");
        List<RankingRequest> own =
                orders.stream().map(order -> nation.withinAChain(order, random)).toList();
        allCorrect &= check(nation, outlets, ours, own, out);
        time(Map.of(OURS, ours), own, out, nation.stores(), new LinkedHashMap<>());
        measureUpdates(nation, map, outlets, out);
        return allCorrect;
    }

    /// Compares each result with a full scan of the order's city. Other cities are out of reach.
    private static boolean check(
            NationwideStores nation,
            List<IndexedStore> outlets,
            Finder finder,
            List<RankingRequest> orders,
            PrintWriter out)
            throws Exception {
        int wrong = 0;
        int noStoreCount = 0;
        for (RankingRequest request : orders) {
            UUID expected = id(nation.first(request, outlets));
            noStoreCount += expected == null ? 1 : 0;
            wrong += Objects.equals(expected, finder.first(request)) ? 0 : 1;
        }
        out.printf("%,d orders against a full scan: %d wrong; %,d find no store%n", orders.size(), wrong, noStoreCount);
        return wrong == 0;
    }

    /// Times the finders in alternating rounds, so that other load on the machine affects them equally.
    private static void time(
            Map<String, Finder> finders,
            List<RankingRequest> orders,
            PrintWriter out,
            int stores,
            Map<String, List<Point>> lines)
            throws Exception {
        warmUp(finders.values(), orders);
        Map<String, List<Double>> micros = new LinkedHashMap<>();
        long[] decisionNanos = new long[orders.size()];
        for (int round = 0; round < ROUNDS; round++) {
            for (Map.Entry<String, Finder> finder : finders.entrySet()) {
                boolean ours = micros.isEmpty() || finder.getKey().equals(OURS);
                // The baselines are slower, so a tenth of the orders is enough.
                int orderCount = ours ? orders.size() : Math.max(1, orders.size() / 10);
                long wall = System.nanoTime();
                long cpuBefore = cpuNanos();
                for (int i = 0; i < orderCount; i++) {
                    long began = System.nanoTime();
                    finder.getValue().first(orders.get(i % Math.min(TIMED_ORDERS, orders.size())));
                    if (ours) {
                        decisionNanos[i] = System.nanoTime() - began;
                    }
                }
                boolean isExternalProcess =
                        finder.getKey().equals("PostgreSQL") || finder.getKey().equals("Redis");
                long taken = isExternalProcess ? System.nanoTime() - wall : cpuNanos() - cpuBefore;
                micros.computeIfAbsent(finder.getKey(), _ -> new ArrayList<>()).add(taken / 1e3 / orderCount);
            }
        }
        double yikeMicros = median(micros.get(OURS));
        Arrays.sort(decisionNanos);
        out.printf("%-12s %12s %12s %10s%n", "", "µs a decision", "decisions/s", "of ours");
        micros.forEach((name, rounds) ->
                lines.computeIfAbsent(name, _ -> new ArrayList<>()).add(new Point(stores, median(rounds))));
        micros.forEach((name, rounds) -> out.printf(
                "%-12s %12.1f %,12.0f %9.1f ×%n",
                name, median(rounds), 1e6 / median(rounds), median(rounds) / yikeMicros));
        out.printf(
                "yike, wall time: p50 %.1f µs, p99 %.1f µs%n",
                decisionNanos[decisionNanos.length / 2] / 1e3, decisionNanos[decisionNanos.length * 99 / 100] / 1e3);
    }

    /// With few stores, the rounds would otherwise be over before the JIT compiler has finished.
    private static void warmUp(Iterable<Finder> finders, List<RankingRequest> orders) throws Exception {
        long began = System.nanoTime();
        for (int i = 0; System.nanoTime() - began < WARM_UP_NANOS; i++) {
            for (Finder finder : finders) {
                finder.first(orders.get(i % orders.size()));
            }
        }
    }

    /// Measures the CPU cost of 10,000 index updates per second, to stock and to open-order counts.
    private void measureUpdates(NationwideStores nation, StoreMap map, List<IndexedStore> outlets, PrintWriter out) {
        Random random = new Random(seed);
        int changes = 200_000;
        long began = cpuNanos();
        for (int i = 0; i < changes; i++) {
            IndexedStore indexedStore = outlets.get(random.nextInt(outlets.size()));
            int article = random.nextInt(NationwideStores.ARTICLES);
            if (i % 4 == 0) {
                map.put(indexedStore.store(), indexedStore.openOrders());
            } else if (nation.stocksArticle((int) indexedStore.store().id().getLeastSignificantBits(), article)) {
                map.put(
                        indexedStore.store().id(),
                        NationwideStores.SKUS.get(article),
                        NationwideStores.ITEMS.get(article));
            }
        }
        out.printf(
                "10,000 changes a second take %.1f %% of a core%n", (cpuNanos() - began) / 1e9 / changes * 1e4 * 100);
    }

    private static @Nullable UUID first(List<Candidate> ranked) {
        return ranked.isEmpty() || !ranked.getFirst().isEligible()
                ? null
                : ranked.getFirst().storeId();
    }

    private static @Nullable UUID id(@Nullable IndexedStore indexedStore) {
        return indexedStore == null ? null : indexedStore.store().id();
    }

    private static double median(@Nullable List<Double> rounds) {
        return Objects.requireNonNull(rounds).stream()
                .sorted()
                .skip(rounds.size() / 2)
                .findFirst()
                .orElseThrow();
    }

    private static long cpuNanos() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    }

    private static long memory() {
        System.gc();
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }
}

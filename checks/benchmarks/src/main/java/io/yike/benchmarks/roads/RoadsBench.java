package io.yike.benchmarks.roads;

import io.yike.benchmarks.dispatch.RoadRush;
import io.yike.benchmarks.store.RoadDecisions;
import io.yike.osm.ExtractSummary;
import io.yike.osm.UnreadableExtract;
import io.yike.travel.Coordinate;
import io.yike.travel.Mode;
import io.yike.travel.StraightLineTravelTimes;
import io.yike.travel.TravelTime;
import io.yike.travel.streets.StreetMap;
import io.yike.travel.streets.StreetTravelTimes;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.springframework.util.FileSystemUtils;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/// `roads`: accuracy, speed and memory of the street graph.
@Command(
        name = "roads",
        description =
                "Travel times on the streets of an extract and of a city ten times as large, against GraphHopper.",
        mixinStandardHelpOptions = true,
        sortOptions = false)
public final class RoadsBench implements Callable<Integer> {

    private static final int STORES = 60;
    private static final int ORDERS = 300;
    private static final int COURIERS = 1_000;

    @Parameters(paramLabel = "EXTRACT", description = "An .osm.pbf file of a district.")
    private Path extract = Path.of("");

    @Option(names = "--copies", description = "Size of the larger city; 1 skips it (default: ${DEFAULT-VALUE}).")
    private int copies = 10;

    @Option(names = "--samples", description = "Trips, doors and orders to measure (default: ${DEFAULT-VALUE}).")
    private int samples = 1_000;

    @Option(names = "--seed", description = "Random seed for the places (default: ${DEFAULT-VALUE}).")
    private long seed = 1;

    @CommandLine.Spec
    private CommandLine.Model.CommandSpec spec = CommandLine.Model.CommandSpec.create();

    @Override
    public Integer call() throws IOException {
        if (copies < 1 || copies > 50 || samples < 2) {
            throw new ParameterException(spec.commandLine(), "--copies must be 1 to 50, and --samples at least 2");
        }
        if (!Files.isRegularFile(extract)) {
            throw new ParameterException(spec.commandLine(), extract + " is not a file");
        }
        Path folder = Files.createTempDirectory("yike-roads");
        try {
            boolean isExact = measure(String.valueOf(extract.getFileName()), extract, folder.resolve("one"));
            if (copies > 1) {
                Path larger = TiledExtract.write(extract, copies, folder.resolve("larger.osm.pbf"));
                isExact &= measure(copies + " joined copies", larger, folder.resolve("many"));
            }
            return isExact ? ExitCode.OK : ExitCode.SOFTWARE;
        } catch (UnreadableExtract e) {
            throw new ParameterException(spec.commandLine(), String.valueOf(e.getMessage()), e);
        } finally {
            FileSystemUtils.deleteRecursively(folder);
        }
    }

    private boolean measure(String name, Path file, Path folder) throws IOException {
        long heap = usedHeap();
        long began = Timings.now();
        long clock = System.nanoTime();
        StreetMap map = StreetMap.shared(file);
        map.requireRoomForRouting(file, Runtime.getRuntime().maxMemory());
        StreetTravelTimes roads = StreetTravelTimes.on(map, Set.of(Mode.values()));
        double millis = Timings.millisSince(began);
        long elapsed = System.nanoTime() - clock;
        long bytes = usedHeap() - heap;
        print(
                "%n%s: %,d junctions, %,d edges. Times are CPU times of one thread.%n",
                name, map.graph().junctions(), map.graph().edges());
        print("| measure | Yike | GraphHopper |");
        print("|---|---|---|");
        heap = usedHeap();
        clock = System.nanoTime();
        try (GraphHopperPeer peer = new GraphHopperPeer(file, folder)) {
            // GraphHopper imports in several threads, so only elapsed times compare.
            print(
                    "| read and prepare three modes, elapsed | %,d ms (%,.0f ms CPU) | %,d ms |",
                    elapsed / 1_000_000, millis, (System.nanoTime() - clock) / 1_000_000);
            print("| heap | %,.1f MB | %,.1f MB |", bytes / 1e6, (usedHeap() - heap) / 1e6);
            RandomPlaces randomPlaces = new RandomPlaces(map, ExtractSummary.of(file), new Random(seed));
            for (Mode mode : Mode.values()) {
                compareLengths(roads, peer, randomPlaces, mode);
            }
            oneDoorToManyStores(roads, peer, randomPlaces);
            planCouriers(roads, randomPlaces);
            return decideStores(roads, randomPlaces);
        }
    }

    /// Compares Yike's route lengths with GraphHopper's on trips of 0.5 to 3 km in a straight line. A trip that
    /// only GraphHopper can route counts as a miss.
    private void compareLengths(StreetTravelTimes roads, GraphHopperPeer peer, RandomPlaces randomPlaces, Mode mode) {
        List<Double> ratios = new ArrayList<>();
        List<Double> straightRatios = new ArrayList<>();
        for (int trip = 0; trip < samples; trip++) {
            Coordinate from = randomPlaces.next();
            Coordinate to = randomPlaces.near(from, 500, 3_000);
            OptionalDouble theirs = peer.metres(from, to, mode);
            if (theirs.isPresent()) {
                TravelTime ours = roads.between(from, to, mode);
                ratios.add(ours.isByRoad() ? ours.metres() / theirs.getAsDouble() : 0);
                straightRatios.add(
                        StraightLineTravelTimes.DEFAULTS.between(from, to, mode).metres() / theirs.getAsDouble());
            }
        }
        print(
                "| %s: lengths within 15 %% of GraphHopper's | %.1f %% (straight line × 1.3: %.1f %%) | %,d trips |",
                mode.name().toLowerCase(Locale.ROOT),
                percentClose(ratios),
                percentClose(straightRatios),
                ratios.size());
    }

    private static double percentClose(List<Double> ratios) {
        return 100.0
                * ratios.stream().filter(ratio -> Math.abs(ratio - 1) <= 0.15).count()
                / ratios.size();
    }

    /// Times the routing from many stores to one address. Each round uses new places, so no result is cached.
    private void oneDoorToManyStores(StreetTravelTimes roads, GraphHopperPeer peer, RandomPlaces randomPlaces) {
        Timings ours = new Timings();
        Timings theirs = new Timings();
        for (int round = 0; round < samples; round++) {
            Coordinate door = randomPlaces.next();
            List<Coordinate> stores = IntStream.range(0, STORES)
                    .mapToObj(_ -> randomPlaces.near(door, 100, 3_000))
                    .toList();
            ours.measure(() -> roads.table(stores, List.of(door), Mode.RIDING));
            theirs.measure(() -> stores.stream()
                    .map(store -> peer.metres(store, door, Mode.RIDING))
                    .toList());
        }
        print(
                "| one door and %d stores, median (p99) | %.2f (%.2f) ms | %.2f (%.2f) ms |",
                STORES, ours.percentile(50), ours.percentile(99), theirs.percentile(50), theirs.percentile(99));
    }

    /// Times courier planning, including all routing. Each round uses new places and no previous plan.
    private void planCouriers(StreetTravelTimes roads, RandomPlaces randomPlaces) {
        for (int stores : new int[] {STORES, ORDERS}) {
            Timings plans = new Timings();
            long planned = 0;
            for (int round = 0; round < Math.clamp(samples / 100, 1, 10); round++) {
                List<Coordinate> shops = randomPlaces.next(stores);
                List<Coordinate> pickups = IntStream.range(0, ORDERS)
                        .mapToObj(order -> shops.get(order % stores))
                        .toList();
                List<Coordinate> homes = pickups.stream()
                        .map(pickup -> randomPlaces.near(pickup, 100, 2_000))
                        .toList();
                RoadRush rush = new RoadRush(pickups, homes, randomPlaces.next(COURIERS));
                planned = plans.measure(() -> rush.plan(roads, randomPlaces.random()));
            }
            print(
                    "| plan for %d orders of %d stores and %,d couriers, median (worst) | %,.0f (%,.0f) ms, %d planned | |",
                    ORDERS, stores, COURIERS, plans.percentile(50), plans.percentile(100), planned);
        }
    }

    private boolean decideStores(StreetTravelTimes roads, RandomPlaces randomPlaces) {
        RoadDecisions decisions = new RoadDecisions(randomPlaces.next(500), roads, randomPlaces.random());
        Timings timings = new Timings();
        int exactMatchCount = 0;
        int changed = 0;
        for (int round = 0; round < samples; round++) {
            RoadDecisions.Order order = decisions.order(randomPlaces.next());
            var chosen = timings.measure(order::byRanking);
            exactMatchCount += chosen.equals(order.byFullScan()) ? 1 : 0;
            changed += chosen.equals(order.byStraightLine()) ? 0 : 1;
        }
        print(
                "| choice among 500 stores, median (p99) | %.2f (%.2f) ms | |",
                timings.percentile(50), timings.percentile(99));
        print("| choices equal to a full scan | %,d of %,d | |", exactMatchCount, samples);
        print("| choices that differ from the straight line's | %,d of %,d | |", changed, samples);
        return exactMatchCount == samples;
    }

    private static long usedHeap() {
        ManagementFactory.getMemoryMXBean().gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }

    @SuppressWarnings("AnnotateFormatMethod") // Error Prone's FormatMethod annotation is not on the class path.
    private void print(String format, Object... values) {
        spec.commandLine().getOut().println(String.format(Locale.ROOT, format, values));
        spec.commandLine().getOut().flush();
    }
}

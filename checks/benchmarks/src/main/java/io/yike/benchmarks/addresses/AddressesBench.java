package io.yike.benchmarks.addresses;

import io.yike.benchmarks.InvalidInputException;
import io.yike.city.addresses.AddressCollector;
import io.yike.city.addresses.AddressIndex;
import io.yike.city.addresses.AddressStyle;
import io.yike.city.addresses.ExtractAddresses;
import io.yike.city.addresses.Match;
import io.yike.osm.Feature;
import io.yike.osm.Features;
import io.yike.osm.UnreadableExtract;
import io.yike.travel.Coordinate;
import java.io.IOException;
import java.io.PrintWriter;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `addresses`: how often the address search finds an extract's house numbers, and how fast it is in a
/// large city.
@Command(
        name = "addresses",
        description = "Address search: the share of an extract's house numbers and named buildings that is found"
                + " in several spellings, and the latency in a generated city.",
        mixinStandardHelpOptions = true,
        sortOptions = false)
public final class AddressesBench implements Callable<Integer> {

    private static final double FOUND_METRES = 30;
    static final int SUGGESTIONS = 8;
    private static final long MAX_POINTS = 20_000_000;

    @Parameters(
            arity = "0..1",
            paramLabel = "EXTRACT",
            description = "An .osm.pbf file. Without it, only the latency is measured.")
    private @Nullable Path extract;

    @Option(
            names = "--addresses",
            defaultValue = "1000000",
            description = "Addresses in the generated city (default: ${DEFAULT-VALUE}).")
    private int addresses;

    @Option(names = "--rounds", defaultValue = "1000", description = "Queries per kind (default: ${DEFAULT-VALUE}).")
    private int rounds;

    @Option(names = "--misses", description = "Lists the addresses that were not suggested first.")
    private boolean listsMisses;

    @CommandLine.Spec
    private CommandLine.Model.CommandSpec spec = CommandLine.Model.CommandSpec.create();

    private final AddressStyle style = new AddressStyle("PT", "");

    private record House(String street, String number) {}

    @Override
    public Integer call() throws IOException {
        if (addresses < 100 || rounds < 1) {
            throw new CommandLine.ParameterException(
                    spec.commandLine(), "--addresses must be at least 100, and --rounds at least 1");
        }
        PrintWriter out = spec.commandLine().getOut();
        Path file = extract;
        if (file != null) {
            if (!Files.isRegularFile(file)) {
                throw new CommandLine.ParameterException(spec.commandLine(), file + " is not a file");
            }
            try {
                measureAccuracy(file, out);
            } catch (UnreadableExtract unreadable) {
                throw new InvalidInputException(
                        file, String.valueOf(unreadable.getMessage()).replace(file + " ", ""));
            }
        }
        measureLatency(out);
        out.flush();
        return ExitCode.OK;
    }

    private void measureAccuracy(Path file, PrintWriter out) throws IOException {
        List<Feature<House>> all = Features.read(file, MAX_POINTS, (_, tags) -> house(tags));
        List<Feature<House>> houses =
                all.stream().filter(house -> !house.value().street().isEmpty()).toList();
        AddressCollector collector = new AddressCollector();
        new ExtractAddresses("PT", List.of(), collector).read(file, MAX_POINTS);
        AddressIndex index = collector.build();
        out.printf(
                "%n%,d house numbers with a street; %,d more have none and cannot be typed.%n"
                        + "Found within %.0f m, without a hint of where the user is (goal: 95 %%)%n%-22s %8s %12s%n",
                houses.size(), all.size() - houses.size(), FOUND_METRES, "", "first", "among eight");
        for (Spelling spelling : Spelling.values()) {
            Random random = new Random(1);
            int first = 0;
            int suggestedCount = 0;
            for (Feature<House> house : houses) {
                String text = spelling.of(house.value().street(), house.value().number(), random);
                List<Match> found = index.search(text, null, style, SUGGESTIONS);
                int rank = rank(found, new Coordinate(house.latitude(), house.longitude()));
                first += rank == 0 ? 1 : 0;
                suggestedCount += rank >= 0 ? 1 : 0;
                if (listsMisses && rank != 0) {
                    out.printf(
                            "  %s -> %s%n",
                            text,
                            found.isEmpty()
                                    ? "nothing"
                                    : found.getFirst().place().name());
                }
            }
            int count = Math.max(1, houses.size());
            out.printf(
                    "%-22s %6.1f %% %10.1f %%%n",
                    spelling.label(), 100.0 * first / count, 100.0 * suggestedCount / count);
        }
        List<Feature<String>> buildings =
                Features.read(file, MAX_POINTS, (_, tags) -> tags.containsKey("building") ? tags.get("name") : null);
        new NamedBuildings(buildings, index, style, listsMisses).measure(out);
    }

    private static @Nullable House house(Map<String, String> tags) {
        String number = tags.get("addr:housenumber");
        return number == null
                ? null
                : new House(tags.getOrDefault("addr:street", tags.getOrDefault("addr:place", "")), number);
    }

    private static int rank(List<Match> found, Coordinate expectedPoint) {
        for (int rank = 0; rank < found.size(); rank++) {
            if (found.get(rank).place().point().metresTo(expectedPoint) <= FOUND_METRES) {
                return rank;
            }
        }
        return -1;
    }

    private void measureLatency(PrintWriter out) {
        long heapBefore = usedHeap();
        long began = System.nanoTime();
        AddressCollector collector = new AddressCollector();
        GeneratedCity city = new GeneratedCity(addresses, collector);
        AddressIndex index = collector.build();
        out.printf(
                "%n%,d generated addresses, indexed in %.1f s and %d MB. One thread (goal: p99 under 30 ms)%n"
                        + "%-22s %8s %8s %12s %12s%n",
                addresses,
                (System.nanoTime() - began) / 1e9,
                (usedHeap() - heapBefore) >> 20,
                "",
                "p50 ms",
                "p99 ms",
                "p99 CPU ms",
                "among eight");
        Coordinate centre = new Coordinate(31.25, 121.25);
        for (String kind : GeneratedCity.QUERY_KINDS) {
            Timings times = new Timings(rounds);
            int suggestedCount = 0;
            for (int round = -rounds / 2; round < rounds; round++) {
                GeneratedCity.Query query = city.query(kind);
                List<Match> found =
                        times.measure(Math.max(0, round), () -> index.search(query.text(), centre, style, SUGGESTIONS));
                suggestedCount += round >= 0 && rank(found, query.meant()) >= 0 ? 1 : 0;
            }
            times.print(
                    out,
                    kind,
                    kind.equals("first letters") ? "" : "%.1f %%".formatted(100.0 * suggestedCount / rounds));
        }
        Timings times = new Timings(rounds);
        for (int round = 0; round < rounds; round++) {
            Coordinate point = city.query("Chinese").meant();
            times.measure(round, () -> index.lookUp(point, style, SUGGESTIONS));
        }
        times.print(out, "reverse lookup", "");
    }

    /// Records the elapsed time and CPU time of each query. CPU time stays meaningful on a busy machine.
    private static final class Timings {

        private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        private final double[] elapsed;
        private final double[] cpu;

        Timings(int rounds) {
            elapsed = new double[rounds];
            cpu = new double[rounds];
        }

        List<Match> measure(int round, Supplier<List<Match>> query) {
            long cpuBefore = threads.getCurrentThreadCpuTime();
            long before = System.nanoTime();
            List<Match> found = query.get();
            elapsed[round] = (System.nanoTime() - before) / 1e6;
            cpu[round] = (threads.getCurrentThreadCpuTime() - cpuBefore) / 1e6;
            return found;
        }

        void print(PrintWriter out, String kind, String share) {
            Arrays.sort(elapsed);
            Arrays.sort(cpu);
            int p99 = elapsed.length * 99 / 100;
            out.printf(
                    "%-22s %8.1f %8.1f %12.1f %12s%n",
                    kind, elapsed[elapsed.length / 2], elapsed[p99], cpu[p99], share);
        }
    }

    private static long usedHeap() {
        System.gc();
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }
}

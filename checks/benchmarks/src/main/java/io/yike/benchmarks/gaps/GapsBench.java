package io.yike.benchmarks.gaps;

import io.yike.benchmarks.InvalidInputException;
import io.yike.benchmarks.roads.TiledExtract;
import io.yike.city.homes.Gaps;
import io.yike.city.homes.HomeGroup;
import io.yike.city.homes.HomeReader;
import io.yike.city.homes.MapHomes;
import io.yike.city.homes.Outline;
import io.yike.city.reach.Catchments;
import io.yike.city.reach.CategoryOutlets;
import io.yike.city.reach.GapMap;
import io.yike.city.reach.Pace;
import io.yike.city.reach.Streets;
import io.yike.city.reach.Walk.Verdict;
import io.yike.city.register.CategoryMatcher;
import io.yike.city.register.MapRegister;
import io.yike.city.rules.DefaultRules;
import io.yike.city.rules.Rules;
import io.yike.city.siting.Catchment;
import io.yike.city.siting.Siting;
import io.yike.city.walking.PopulatedHomes;
import io.yike.osm.UnreadableExtract;
import io.yike.travel.Coordinate;
import io.yike.travel.streets.StreetMap;
import java.io.IOException;
import java.io.PrintWriter;
import java.lang.management.ManagementFactory;
import java.lang.ref.Reference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.json.JsonMapper;

/// `gaps`: the CPU time and memory from an extract to its gaps, and the error of an estimated population.
@Command(
        name = "gaps",
        description = "Gap map: CPU time and memory from an extract to gaps and sites, without the database and HTTP;"
                + " or the error of the estimated coverage against a census.",
        mixinStandardHelpOptions = true,
        sortOptions = false)
public final class GapsBench implements Callable<Integer> {

    private static final int PEOPLE_PER_HOME = 7;
    private static final int SITES = 3;

    @Parameters(paramLabel = "EXTRACT", description = "An .osm.pbf file.")
    private Path extract = Path.of("");

    @Option(
            names = "--copies",
            defaultValue = "10",
            description = "Also measures a city of this many copies of the extract (default: ${DEFAULT-VALUE}).")
    private int copies;

    @Option(
            names = "--census",
            paramLabel = "CSV",
            description = "Measures the error instead. The columns are lon, lat, population, schools and healthcare.")
    private @Nullable Path census;

    @CommandLine.Spec
    private CommandLine.Model.CommandSpec spec = CommandLine.Model.CommandSpec.create();

    private final Rules rules = DefaultRules.of("PT", JsonMapper.shared());
    private long lapStart;

    @Override
    public Integer call() throws IOException {
        if (copies < 1 || copies > 20) {
            throw new CommandLine.ParameterException(spec.commandLine(), "--copies must be from 1 to 20");
        }
        if (!Files.isRegularFile(extract)) {
            throw new CommandLine.ParameterException(spec.commandLine(), extract + " is not a file");
        }
        PrintWriter out = spec.commandLine().getOut();
        try {
            if (census == null) {
                measureSizes(out);
            } else {
                new CensusComparison(extract, census).print(out);
            }
        } catch (UnreadableExtract unreadable) {
            throw new InvalidInputException(
                    extract, String.valueOf(unreadable.getMessage()).replace(extract + " ", ""));
        }
        out.flush();
        return ExitCode.OK;
    }

    private void measureSizes(PrintWriter out) throws IOException {
        out.println("CPU seconds of the computing thread. The first row includes the JVM's warm-up.");
        out.println("copies    homes  outlets  first result  slowest category  3 sites  retained MB");
        measure(extract, 1, out);
        measure(extract, 1, out);
        if (copies > 1) {
            Path file = Files.createTempFile("yike-gaps", ".osm.pbf");
            try {
                measure(TiledExtract.writeWithPlaces(extract, copies, file), copies, out);
            } finally {
                Files.delete(file);
            }
        }
    }

    private void measure(Path file, int size, PrintWriter out) throws IOException {
        long heapBefore = usedHeap();
        lap();
        Streets streets = new Streets(StreetMap.read(file, Runtime.getRuntime().maxMemory()));
        MapHomes map = HomeReader.read(file, null);
        if (map.homes().isEmpty()) {
            throw new InvalidInputException(extract, "has no homes or residential streets");
        }
        List<CategoryOutlets> outlets = outlets(file);
        PopulatedHomes homes = PopulatedHomes.of(
                PopulatedHomes.estimate((long) PEOPLE_PER_HOME * map.homes().size(), map.homes()), map.homes());
        GapMap walks = GapMap.of(streets, homes.places(), outlets);
        int worst = IntStream.range(0, outlets.size())
                .boxed()
                .max(Comparator.comparingLong(
                        layer -> outlets.get(layer).outlets().isEmpty()
                                ? -1
                                : Arrays.stream(outOfReach(homes, walks, layer)).sum()))
                .orElseThrow();
        nameGaps(map, homes, outOfReach(homes, walks, worst));
        double first = lap();

        double slowest = 0;
        for (int layer = 0; layer < outlets.size(); layer++) {
            // Like a request, this also counts the people of every category for the menu.
            IntStream.range(0, outlets.size()).forEach(each -> outOfReach(homes, walks, each));
            nameGaps(map, homes, outOfReach(homes, walks, layer));
            slowest = Math.max(slowest, lap());
        }

        long[] unserved = outOfReach(homes, walks, worst);
        Catchments catchments = Catchments.of(streets, homes.places());
        List<Catchment> candidates = map.places().sitesFor(homes.places(), unserved, walks.limit(worst)).stream()
                .map(site -> catchments.around(site, walks.limit(worst)).only((home, _) -> unserved[home] > 0))
                .toList();
        Siting.solve(candidates, unserved, SITES);
        double sites = lap();
        long retained;
        try {
            retained = usedHeap() - heapBefore;
        } finally {
            Reference.reachabilityFence(List.of(map, homes, walks));
        }

        out.println(String.format(
                Locale.ROOT,
                "%6d %,8d %,8d %13.2f %17.2f %8.2f %12.0f",
                size,
                homes.homes().size(),
                outlets.stream().mapToInt(category -> category.outlets().size()).sum(),
                first,
                slowest,
                sites,
                retained / 1e6));
        out.flush();
    }

    /// Returns the map's outlets of each category. A row starts with the category, and ends with the position and
    /// datum.
    private List<CategoryOutlets> outlets(Path file) throws IOException {
        Map<String, List<Coordinate>> byCategory = new HashMap<>();
        String[] rows = MapRegister.write(file, new CategoryMatcher(rules.aliasesByCategory()), code -> code, null)
                .split("\r\n", -1);
        for (String row : rows) {
            String[] cells = row.split(",", -1);
            if (row.endsWith(",wgs84")) {
                byCategory
                        .computeIfAbsent(cells[0], _ -> new ArrayList<>())
                        .add(new Coordinate(
                                Double.parseDouble(cells[cells.length - 3]),
                                Double.parseDouble(cells[cells.length - 2])));
            }
        }
        return rules.categories().stream()
                .map(category -> new CategoryOutlets(
                        Pace.USUAL.metresIn(category.walk()),
                        byCategory.entrySet().stream()
                                .filter(outlets -> category.servedByAnyOf(List.of(outlets.getKey())))
                                .flatMap(outlets -> outlets.getValue().stream())
                                .toList()))
                .toList();
    }

    private static long[] outOfReach(PopulatedHomes homes, GapMap walks, int layer) {
        return IntStream.range(0, homes.homes().size())
                .mapToLong(home -> walks.walk(home, layer).verdict() == Verdict.FAR
                        ? homes.people().get(home).people()
                        : 0)
                .toArray();
    }

    private static void nameGaps(MapHomes map, PopulatedHomes homes, long[] outOfReach) {
        for (HomeGroup gap : Gaps.find(homes.places(), outOfReach)) {
            map.places().nameOfGap(gap.centre(), Set.of());
            Outline.around(gap.homes().stream()
                    .map(home -> homes.homes().get(home).outline())
                    .toList());
        }
    }

    /// Returns the CPU seconds since the previous call.
    private double lap() {
        long start = lapStart;
        lapStart = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        return (lapStart - start) / 1e9;
    }

    private static long usedHeap() {
        ManagementFactory.getMemoryMXBean().gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }
}

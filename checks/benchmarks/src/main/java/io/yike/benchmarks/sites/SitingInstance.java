package io.yike.benchmarks.sites;

import io.yike.benchmarks.InvalidInputException;
import io.yike.city.siting.Catchment;
import io.yike.travel.Coordinate;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;

/// A siting instance: choose which candidates to open in a district whose existing outlets stay.
///
/// @param residents the residents at each point; 0 where an existing outlet reaches the point
/// @param alreadyCovered the number of residents that existing outlets reach
/// @param best the optimal number of residents reached, by the number of new sites; 0 if unknown
record SitingInstance(
        String name, List<Catchment> candidates, List<Long> residents, long alreadyCovered, Map<Integer, Long> best) {

    /// The number of existing outlets, by their reach in metres.
    private static final Map<Integer, Integer> OUTLETS = new TreeMap<>(Map.of(300, 60, 500, 40, 1_000, 12));

    private static final int CANDIDATES = 1_000;
    private static final List<Integer> SITES = List.of(1, 5, 10, 20, 50);

    /// Reads the instances of a file, each a block from `set` to `end`.
    static List<SitingInstance> read(Path file, Path districts) throws IOException {
        List<SitingInstance> instances = new ArrayList<>();
        Map<String, District> districtByName = new HashMap<>();
        Map<String, String> block = new HashMap<>();
        Map<Integer, Long> best = new TreeMap<>();
        int number = 0;
        for (String line : InvalidInputException.lines(file)) {
            number++;
            String[] words = line.strip().split(" ", 2);
            try {
                if (words[0].equals("optimum")) {
                    String[] figures = words[1].split(" ", -1);
                    best.put(Integer.valueOf(figures[0]), Long.valueOf(figures[1]));
                } else if (words[0].equals("end")) {
                    String city = block.getOrDefault("city", "");
                    if (!districtByName.containsKey(city)) {
                        districtByName.put(city, District.read(districts.resolve(city + ".txt")));
                    }
                    instances.add(of(
                            block.getOrDefault("set", city),
                            districtByName.get(city),
                            Integer.parseInt(block.getOrDefault("radius", "")),
                            numbers(block.getOrDefault("existing", "")),
                            numbers(block.getOrDefault("candidates", "")),
                            best));
                    block = new HashMap<>();
                    best = new TreeMap<>();
                } else if (words.length == 2) {
                    block.put(words[0], words[1]);
                }
            } catch (IllegalArgumentException | IndexOutOfBoundsException _) {
                throw new InvalidInputException(file, number, "is no question about a district");
            }
        }
        return instances;
    }

    /// Generates random instances of the same kind, whose optimum is unknown.
    static List<SitingInstance> generate(String name, District district, long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        List<SitingInstance> instances = new ArrayList<>();
        OUTLETS.forEach((metres, outlets) -> {
            int[] order = IntStream.range(0, district.points().size()).toArray();
            for (int i = order.length - 1; i > 0; i--) {
                int other = random.nextInt(i + 1);
                int swapped = order[i];
                order[i] = order[other];
                order[other] = swapped;
            }
            int existingCount = Math.min(outlets, order.length / 4);
            int[] candidates =
                    Arrays.copyOfRange(order, existingCount, Math.min(order.length, existingCount + CANDIDATES));
            Map<Integer, Long> best = new TreeMap<>();
            // With a reach of 1,000 m and over 20 sites, exact solvers take too long.
            SITES.stream().filter(sites -> metres < 1_000 || sites <= 20).forEach(sites -> best.put(sites, 0L));
            instances.add(of(
                    name + "-" + metres + "/" + seed,
                    district,
                    metres,
                    Arrays.copyOf(order, existingCount),
                    candidates,
                    best));
        });
        return instances;
    }

    private static SitingInstance of(
            String name, District district, int metres, int[] outlets, int[] candidates, Map<Integer, Long> best) {
        List<Long> residents = new ArrayList<>(district.residents());
        long alreadyCovered = 0;
        for (Catchment outlet : district.catchments(outlets, metres, Coordinate::metresTo)) {
            for (int point : outlet.points()) {
                alreadyCovered += residents.set(point, 0L);
            }
        }
        return new SitingInstance(
                name, district.catchments(candidates, metres, Coordinate::metresTo), residents, alreadyCovered, best);
    }

    private static int[] numbers(String text) {
        return Arrays.stream(text.split(" ", -1)).mapToInt(Integer::parseInt).toArray();
    }

    long[] weights() {
        return residents.stream().mapToLong(many -> many).toArray();
    }
}

package io.yike.store.assortment;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Chooses the fewest stores that supply all lines of a cart: a set cover, solved by branch and bound. Ties go to the
/// lowest surcharge, and then to the fastest stores. A store is its position in the list of stores, fastest first.
final class FewestStores {

    /// Bounds the time for a huge cart, which gets the best cover found until then. The first is the greedy one.
    private static final int MAX_STEPS = 2_000;

    private static final Comparator<Cover> BEST_FIRST = Comparator.<Cover>comparingInt(
                    cover -> cover.stores().size())
            .thenComparingLong(Cover::surcharge)
            .thenComparingInt(
                    cover -> cover.stores().stream().mapToInt(Integer::intValue).sum());

    private record Cover(Set<Integer> stores, long surcharge) {}

    private final List<Map<Integer, Long>> lines;
    private Cover best = new Cover(Set.of(), 0);
    private int steps;

    private FewestStores(List<Map<Integer, Long>> lines) {
        this.lines = lines;
    }

    /// Returns the chosen stores.
    ///
    /// @param lines for each line, the stores that can supply it, with what it costs there above the shown price.
    ///     Each line has at least one store
    static Set<Integer> covering(List<Map<Integer, Long>> lines) {
        FewestStores search = new FewestStores(lines);
        search.extend(
                new HashSet<>(),
                lines.stream().sorted(Comparator.comparingInt(Map::size)).toList());
        return search.best.stores();
    }

    /// Tries each store of the first open line, which has the fewest.
    private void extend(Set<Integer> chosen, List<Map<Integer, Long>> open) {
        if (open.isEmpty()) {
            Cover cover = new Cover(Set.copyOf(chosen), surcharge(chosen));
            best = best.stores().isEmpty() || BEST_FIRST.compare(cover, best) < 0 ? cover : best;
            return;
        }
        if (isHopeless(chosen)) {
            return;
        }
        Map<Integer, Integer> lineCounts = new HashMap<>();
        open.forEach(line -> line.keySet().forEach(store -> lineCounts.merge(store, 1, Integer::sum)));
        List<Integer> widestFirst = open.getFirst().keySet().stream()
                .sorted(Comparator.<Integer>comparingInt(store -> -lineCounts.getOrDefault(store, 0))
                        .thenComparingInt(Integer::intValue))
                .toList();
        for (Integer store : widestFirst) {
            if (isHopeless(chosen)) {
                return;
            }
            steps++;
            chosen.add(store);
            extend(
                    chosen,
                    open.stream().filter(line -> !line.containsKey(store)).toList());
            chosen.remove(store);
        }
    }

    private boolean isHopeless(Set<Integer> chosen) {
        return !best.stores().isEmpty() && (chosen.size() >= best.stores().size() || steps > MAX_STEPS);
    }

    private long surcharge(Set<Integer> stores) {
        long sum = 0;
        for (Map<Integer, Long> line : lines) {
            long lowest = Long.MAX_VALUE;
            for (Integer store : stores) {
                lowest = Math.min(lowest, line.getOrDefault(store, Long.MAX_VALUE));
            }
            sum += lowest;
        }
        return sum;
    }
}

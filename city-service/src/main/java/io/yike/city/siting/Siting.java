package io.yike.city.siting;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/// Chooses the candidates that cover the greatest weight (the maximal covering problem). Points that already have an
/// outlet have no weight. The search is limited by work, not by time, so it gives the same result on every machine.
///
/// [SwapSearch] finds a first solution, and [BranchAndBound] improves it and computes an upper bound. Most problems of
/// a city's size are solved to proven optimality. Among solutions with equal coverage, one with short walks is
/// preferred.
///
/// A greedy choice misses the optimum. An exact solver such as HiGHS needs native code for each platform, and its
/// result is poor if it is stopped early.
public final class Siting {

    /// The distance for an uncovered point, longer than any real walk.
    private static final int UNCOVERED_METRES = 1 << 20;

    /// The search stops after this many visits per site-point pair, when no improvement is likely.
    private static final int WORK_PER_PAIR = 2_000;

    private Siting() {}

    /// The work budget of a search.
    public enum Effort {
        /// For repeated attempts; takes a few hundredths of a second.
        SLIGHT(5_000_000, 30_000_000, 5_000_000),
        /// Takes at most a few tenths of a second for 1,000 candidates and 8,000 points.
        USUAL(10_000_000, 200_000_000, 30_000_000),
        /// For thousands of candidates; takes a few seconds.
        THOROUGH(200_000_000, 1_000_000_000, 800_000_000);

        private final long swapBudget;
        private final long boundBudget;
        private final long secondSwapBudget;

        Effort(long swapBudget, long boundBudget, long secondSwapBudget) {
            this.swapBudget = swapBudget;
            this.boundBudget = boundBudget;
            this.secondSwapBudget = secondSwapBudget;
        }
    }

    /// Finds the best sites with the usual effort.
    ///
    /// @param weights the weight of each point; 0 if it already has an outlet
    /// @param sites the maximum number of sites to open
    public static SitePlan solve(List<Catchment> candidates, long[] weights, int sites) {
        return solve(candidates, weights, sites, Effort.USUAL);
    }

    /// Finds the best sites with the given effort.
    public static SitePlan solve(List<Catchment> candidates, long[] weights, int sites, Effort effort) {
        return solve(candidates, weights, CoverageMatrix.of(candidates, weights), sites, effort);
    }

    private static SitePlan solve(
            List<Catchment> candidates, long[] weights, CoverageMatrix coverage, int sites, Effort effort) {
        if (sites < 0) {
            throw new IllegalArgumentException("the number of sites must not be negative, but is " + sites);
        }
        int[] first = IntStream.range(0, Math.min(sites, candidates.size())).toArray();
        SwapSearch exchanges = new SwapSearch(coverage, first, 1);
        exchanges.run(Math.min(effort.swapBudget, WORK_PER_PAIR * coverage.pairs()));
        BranchAndBound search =
                new BranchAndBound(coverage, exchanges.best(), exchanges.bestReached(), effort.boundBudget);
        long bound = search.run();
        int[] best = search.best();
        if (search.reached() < bound) {
            SwapSearch secondSearch = new SwapSearch(coverage, first, 2);
            secondSearch.run(Math.min(effort.secondSwapBudget, WORK_PER_PAIR * coverage.pairs()));
            best = secondSearch.bestReached() > search.reached() ? secondSearch.best() : best;
        }
        best = new SwapSearch(coverage, best, 1)
                .shorten(new WalkDistances(candidates, weights, uncoveredDistances(weights.length)));
        return SitePlan.of(candidates, weights, best, bound);
    }

    private static int[] uncoveredDistances(int points) {
        int[] far = new int[points];
        Arrays.fill(far, UNCOVERED_METRES);
        return far;
    }

    /// Finds the fewest sites that cover a share of the weight that all candidates together cover.
    ///
    /// @param share above 0, and at most 1
    public static SitePlan fewest(List<Catchment> candidates, long[] weights, double share) {
        if (!(share > 0 && share <= 1)) {
            throw new IllegalArgumentException("the share must be above 0 and at most 1, not " + share);
        }
        CoverageMatrix coverage = CoverageMatrix.of(candidates, weights);
        int[] fullCover = new FewestSites(coverage).solve();
        SitePlan plan = SitePlan.of(candidates, weights, fullCover, coverage.total());
        long requiredWeight = (long) Math.ceil(share * coverage.total());
        int tooFew = 0;
        while (share < 1 && plan.sites().size() - tooFew > 1) {
            int count = (plan.sites().size() + tooFew) / 2;
            SitePlan fewer = solve(candidates, weights, coverage, count, Effort.SLIGHT);
            if (fewer.reached() >= requiredWeight) {
                plan = fewer;
            } else {
                tooFew = count;
            }
        }
        return plan;
    }
}

package io.yike.benchmarks.sites;

import com.google.ortools.Loader;
import com.google.ortools.linearsolver.MPConstraint;
import com.google.ortools.linearsolver.MPObjective;
import com.google.ortools.linearsolver.MPSolver;
import com.google.ortools.linearsolver.MPSolver.ResultStatus;
import com.google.ortools.linearsolver.MPVariable;
import io.yike.city.siting.Catchment;
import java.util.List;
import java.util.OptionalLong;

/// Solves the maximal covering problem as an integer programme with HiGHS, which comes with OR-Tools. The number of
/// sites is limited, and a point counts only if an open site reaches it.
final class ExactSolver {

    private static final double NO_LIMIT = Double.NEGATIVE_INFINITY;

    private final long milliseconds;

    ExactSolver(double seconds) {
        Loader.loadNativeLibraries();
        this.milliseconds = Math.round(1_000 * seconds);
    }

    /// Returns the weight that the optimal sites cover, or empty if the solver timed out.
    OptionalLong solve(List<Catchment> candidates, long[] weights, int sites) {
        MPSolver solver = MPSolver.createSolver("HIGHS");
        solver.setTimeLimit(milliseconds);
        // Otherwise HiGHS prints a banner for every instance.
        solver.setSolverSpecificParametersAsString("output_flag=false");
        MPVariable[] open = solver.makeBoolVarArray(candidates.size());
        MPConstraint atMost = solver.makeConstraint(0, sites);
        MPConstraint[] reached = new MPConstraint[weights.length];
        MPObjective objective = solver.objective();
        objective.setMaximization();
        for (int site = 0; site < open.length; site++) {
            atMost.setCoefficient(open[site], 1);
            for (int point : candidates.get(site).points()) {
                if (weights[point] > 0 && reached[point] == null) {
                    MPVariable share = solver.makeNumVar(0, 1, "");
                    objective.setCoefficient(share, (double) weights[point]);
                    reached[point] = solver.makeConstraint(NO_LIMIT, 0);
                    reached[point].setCoefficient(share, 1);
                }
                if (weights[point] > 0) {
                    reached[point].setCoefficient(open[site], -1);
                }
            }
        }
        try {
            return solver.solve() == ResultStatus.OPTIMAL
                    ? OptionalLong.of(Math.round(objective.value()))
                    : OptionalLong.empty();
        } catch (IllegalArgumentException _) {
            // OR-Tools has no enum constant for the status that HiGHS returns on a timeout.
            return OptionalLong.empty();
        }
    }
}

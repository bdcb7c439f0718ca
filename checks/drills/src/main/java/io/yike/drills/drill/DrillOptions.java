package io.yike.drills.drill;

import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/// The options that every drill has.
final class DrillOptions {

    /// The peak of a city of a million residents, in orders per second.
    private static final double CITY_PEAK = 8;

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = "A new or empty folder for data and logs, which is kept (default: a temporary folder).")
    private @Nullable Path data;

    @Option(
            names = "--rate",
            paramLabel = "R",
            description = "Orders per second (default: one per two CPUs, at least 1 and at most 8).")
    private double rate = Math.clamp(Runtime.getRuntime().availableProcessors() / 2.0, 1, CITY_PEAK);

    @Option(names = "--seed", paramLabel = "S", description = "Random seed for the city (default: ${DEFAULT-VALUE}).")
    private long seed = 1;

    Optional<Path> data() {
        return Optional.ofNullable(data);
    }

    double rate() {
        return rate;
    }

    long seed() {
        return seed;
    }

    void validate(CommandSpec spec) {
        if (!(rate >= 0.1 && rate <= 100)) {
            throw new ParameterException(spec.commandLine(), "--rate must be between 0.1 and 100");
        }
    }
}

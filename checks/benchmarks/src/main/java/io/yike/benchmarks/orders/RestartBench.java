package io.yike.benchmarks.orders;

import io.yike.benchmarks.InvalidInputException;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// `restart`: how long a crash closes the shops of a district.
@Command(
        name = "restart",
        description = "Time from a kill of the services under yike serve to the next order that a store accepts.",
        mixinStandardHelpOptions = true,
        sortOptions = false)
public final class RestartBench implements Callable<Integer> {

    /// The supervisor delays the restart of a process that has been healthy for less than this.
    private static final Duration UPTIME = Duration.ofSeconds(31);
    /// Lets the compiler finish before the other version is measured.
    private static final Duration SETTLING_TIME = Duration.ofSeconds(5);

    @Option(names = "--against", paramLabel = "FOLDER", description = "Another checkout, which is measured in turn.")
    private @Nullable Path against;

    @Option(names = "--streets", paramLabel = "FILE", description = "An OpenStreetMap extract (default: no map).")
    private @Nullable Path streets;

    @Mixin
    private PairedRuns runs = new PairedRuns();

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() throws IOException, InterruptedException {
        var checkouts = new ArrayList<>(List.of(ServedCity.thisCheckout()));
        if (against != null) {
            if (!Files.isExecutable(against.resolve("yike"))) {
                throw new InvalidInputException(against, "not a checkout of Yike");
            }
            checkouts.add(against.toAbsolutePath());
        }
        var districts = new ArrayList<District>();
        try {
            for (Path checkout : checkouts) {
                print("starting yike serve in " + checkout);
                districts.add(new District(checkout));
            }
            runs.compare(districts);
        } finally {
            for (District district : districts) {
                district.people.close();
                district.city.close();
            }
        }
        return ExitCode.OK;
    }

    private void print(String line) {
        PrintWriter out = spec.commandLine().getOut();
        out.println(line);
        out.flush();
    }

    private final class District implements PairedRuns.Version {
        private final Path checkout;
        private final ServedCity city;
        private final DistrictPeople people;
        private Instant healthySince = Instant.EPOCH;
        private int kills;

        District(Path checkout) throws IOException, InterruptedException {
            this.checkout = checkout;
            city = ServedCity.start(checkout, Optional.ofNullable(streets));
            people = new DistrictPeople(city);
            people.awaitDelivery();
        }

        @Override
        public String name() {
            return checkout.toString();
        }

        @Override
        public Duration time() throws IOException, InterruptedException {
            Thread.sleep(SETTLING_TIME);
            Thread.sleep(Duration.between(Instant.now(), healthySince.plus(UPTIME)));
            ImpatientOrder order = people.impatientOrder();
            Instant killed = Instant.now();
            city.killServices();
            order.awaitAcceptance();
            Duration closed = Duration.between(killed, Instant.now());
            city.awaitOutput("healthy again", ++kills);
            healthySince = Instant.now();
            people.requireNoFailure();
            long kibibytes = city.kibibytesByPart().getOrDefault(RunningPlatform.SERVICES, 0L);
            print("  all services were healthy within "
                    + Duration.between(killed, healthySince).toSeconds() + " s, and take " + kibibytes / 1024 + " MiB");
            return closed;
        }
    }
}

package io.yike.drills.drill;

import io.yike.cli.commands.DataOption;
import io.yike.cli.engine.AmqpAddress;
import io.yike.cli.stack.DataFolder;
import io.yike.cli.stack.Service;
import io.yike.demo.StackAddresses;
import io.yike.demo.city.api.PlainHttp;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// A drill on an installation in containers. It consists of steps, which can also run alone on a kept installation.
abstract class ContainerDrill extends Drill {

    static final List<String> SERVICES =
            Stream.of(Service.values()).map(service -> service.id).toList();
    static final Duration STARTS_WITHIN = Duration.ofMinutes(20);
    static final String UPGRADE = "upgrade";
    static final String CURRENT_TAG = "latest";

    /// The tag of the images of the release that `--from` names.
    static final String PREVIOUS_TAG = "previous";

    private static final int ORDERS_BETWEEN_FAULTS = 3;

    /// Some orders stay open for longer, because a real city waits ten minutes for its last store.
    private static final Duration DRAINS_WITHIN = Duration.ofMinutes(1);

    @Option(names = "--steps", paramLabel = "NAME", split = ",", description = "Runs only these steps (default: all).")
    private List<String> selected = new ArrayList<>();

    @Option(
            names = "--from",
            paramLabel = "DIR",
            description = "A built checkout of the last release, which the step upgrade installs first.")
    private @Nullable Path from;

    @Option(
            names = "--keep",
            paramLabel = "DIR",
            description = "Leaves the installation running, with its files in this folder. A later run uses it again.")
    private @Nullable Path kept;

    @Option(
            names = "--java-options",
            paramLabel = "TEXT",
            description = "Further options of the services' JVMs, such as -XX:TieredStopAtLevel=1 on a small machine.")
    private String javaOptions = "";

    /// The names of all steps, in the order in which they run.
    abstract List<String> steps();

    @Override
    void validate() {
        if (!steps().containsAll(selected)) {
            throw misuse("--steps must be among " + String.join(", ", steps()));
        }
        if (Files.notExists(DataOption.checkout().resolve("docker-compose.yml"))) {
            throw misuse("this drill runs only in a checkout");
        }
        if (from == null ? includes(UPGRADE) : !Files.isDirectory(from.resolve("gateway/target"))) {
            throw misuse("the step upgrade needs --from, a built checkout of the last release");
        }
    }

    /// `drill all` leaves it out, because it needs an engine with Yike's images.
    @Override
    final List<String> variants() {
        return List.of();
    }

    final boolean includes(String step) {
        return selected.isEmpty() || selected.contains(step);
    }

    final Optional<Path> previousRelease() {
        return Optional.ofNullable(from).map(Path::toAbsolutePath);
    }

    final String javaOptions() {
        return javaOptions;
    }

    final boolean keepsInstallation() {
        return kept != null;
    }

    /// The folder of the installation's files.
    final DataFolder home(DrillRun run) throws IOException {
        var home = kept == null ? run.data() : new DataFolder(kept.toAbsolutePath());
        home.create();
        return home;
    }

    /// A name for the Compose project or the namespace, which no real city has.
    static String nameOf(DataFolder home) {
        return "yike-drill-" + Integer.toHexString(home.root().toString().hashCode());
    }

    /// Fills the installation with the demo city, and starts the load.
    final void begin(DrillRun run, StackAddresses addresses, AmqpAddress broker) throws Exception {
        previousRelease().filter(_ -> includes(UPGRADE)).ifPresent(run::useClientsOf);
        run.attach(addresses, () -> broker, home(run).secrets().get("payment-provider"));
        run.startLoad();
        awaitRecovery(run);
    }

    /// Announces a fault, and restarts the load, which sends its bookings, drop-offs and pickups at its start.
    static void beforeFault(DrillRun run, String fault) {
        run.stopLoad();
        run.startLoad();
        run.note(fault);
    }

    static void awaitRecovery(DrillRun run) throws Exception {
        awaitHealth(run, run.addresses().gateway());
        run.awaitOrders(ORDERS_BETWEEN_FAULTS);
    }

    static void awaitHealth(DrillRun run, URI gateway) throws Exception {
        run.await("/health is up", STARTS_WITHIN, () -> {
            run.sleep(Duration.ofSeconds(2));
            return get(gateway.resolve("/health")).isPresent();
        });
    }

    /// Records the goals of every such drill, and checks the invariants.
    static void finish(DrillRun run, Instant begun) throws Exception {
        run.requireDeliverySince(run.now());
        run.requireNoFailedOrder();
        run.requireNoFailedRequest();
        int bookings = confirmedSince(run, "booking-service", "booking", begun);
        int pickups = confirmedSince(run, "recycling-service", "pickup", begun);
        run.goal("The load includes bookings and pickups", bookings > 0 && pickups > 0, bookings + " and " + pickups);
        run.checkInvariants(DRAINS_WITHIN);
    }

    private static int confirmedSince(DrillRun run, String service, String table, Instant since) throws SQLException {
        String query = "SELECT ctid FROM %s WHERE state NOT IN ('held', 'expired') AND created_at > '%s'"
                .formatted(table, since);
        return ServiceQueries.read(run.addresses().database(service), query).size();
    }

    /// The body of a successful response.
    static Optional<String> get(URI uri) throws InterruptedException {
        try {
            return Optional.of(PlainHttp.get(uri, Duration.ofSeconds(30)))
                    .filter(response -> response.statusCode() == 200)
                    .map(HttpResponse::body);
        } catch (IOException unavailable) {
            return Optional.empty();
        }
    }
}

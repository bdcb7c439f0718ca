package io.yike.drills.drill;

import io.yike.cli.commands.DataOption;
import io.yike.cli.stack.Service;
import io.yike.drills.check.DeliveredOrders;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "compose",
        description = "Upgrades a city in Docker Compose, breaks its network and containers, and restores a backup.",
        footer = {
            "",
            "No request may fail after its retries, and no container of this release may",
            "crash. The clients pause during the first three steps.",
            "",
            "upgrade  The city is stopped, and this release starts on the last release's",
            "         .env and volumes.",
            "restart  The Docker engine restarts, and PostgreSQL comes back last.",
            "restore  After a backup, the volumes, the map and .env are deleted and",
            "         restored.",
            "cut      store-service has no network for a minute.",
            "swap     Running containers swap addresses. The goal is that every caller",
            "         follows within 10 s.",
            "kill     Each container is killed and started in turn.",
            "",
            "Without the step upgrade, the drill installs this release."
        })
final class ComposeFaults extends ContainerDrill {

    private static final List<String> ENGINES = List.of("postgres", "rabbitmq", "redis");
    static final List<String> PARTS =
            Stream.concat(ENGINES.stream(), SERVICES.stream()).toList();

    @Option(
            names = "--restart-docker",
            paramLabel = "COMMAND",
            description = "A shell command that restarts the engine (default: restart only the drill's containers).")
    private String restartDocker = "";

    private final Set<String> crashed = new TreeSet<>();

    @Override
    List<String> steps() {
        return List.of(UPGRADE, "restart", "restore", "cut", "swap", "kill");
    }

    @Override
    List<Program> programs() {
        return List.of(Program.onPath("docker", "docker.io", ""));
    }

    @Override
    void run(DrillRun run) throws Exception {
        var begun = run.now();
        var city = new ComposeCity(run, home(run));
        open(run, city);
        begin(run, city.addresses(), city.broker());
        for (String step : steps().stream().filter(this::includes).toList()) {
            recordCrashes(city, PARTS);
            switch (step) {
                case UPGRADE -> upgrade(run, city);
                case "restart" -> restart(run, city);
                case "restore" -> restore(run, city);
                case "cut" -> cut(run, city);
                case "swap" -> swap(run, city);
                case "kill" -> killEach(run, city);
                default -> throw new IllegalStateException(step);
            }
        }
        finish(run, begun);
        recordCrashes(city, PARTS);
        run.goal("No container crashes or exceeds its memory limit", crashed.isEmpty(), "crashed: " + crashed);
    }

    private void open(DrillRun run, ComposeCity city) throws Exception {
        if (Files.notExists(city.file(".env"))) {
            if (includes(UPGRADE)) {
                city.create(previousRelease().orElseThrow(), PREVIOUS_TAG);
            } else {
                city.create(DataOption.checkout(), CURRENT_TAG);
            }
        } else if (includes(UPGRADE) && !PREVIOUS_TAG.equals(city.variables().get("DRILL_TAG"))) {
            throw new IOException("the kept installation is already upgraded; leave out the step upgrade");
        }
        city.set("DRILL_JAVA_OPTIONS", javaOptions());
        if (!keepsInstallation()) {
            run.beforeStop(() -> city.compose("down", "--volumes", "--timeout=0"));
        }
        run.beforeStop(() -> city.saveLogs("containers"));
        run.note("starting the Compose project " + city.project());
        city.compose("up", "--wait", "--no-build");
        awaitHealth(run, city.gateway());
    }

    /// The guide stops the city for an upgrade, so the clients pause. The volumes and `.env` stay.
    private void upgrade(DrillRun run, ComposeCity city) throws Exception {
        run.await("an order is delivered", STARTS_WITHIN, () -> {
            run.sleep(Duration.ofSeconds(2));
            return DeliveredOrders.placedSince(run.addresses(), Instant.EPOCH) > 0;
        });
        run.closeCity();
        run.note("upgrading from the last release");
        city.saveLogs("containers-before-upgrade");
        city.checkOut(DataOption.checkout());
        city.set("DRILL_TAG", CURRENT_TAG);
        city.compose("stop");
        city.script("up");
        run.useCurrentClients();
        resume(run);
    }

    /// A restarted engine ignores `depends_on`. PostgreSQL is then held back, which is the worst order.
    private void restart(DrillRun run, ComposeCity city) throws Exception {
        run.closeCity();
        if (restartDocker.isBlank()) {
            run.note("restarting all containers at once");
            forEach(city, "restart", PARTS);
        } else {
            run.note("restarting the Docker engine");
            run.processes().exec(List.of("sh", "-c", restartDocker), Map.of(), STARTS_WITHIN);
            run.await("the engine starts PostgreSQL", STARTS_WITHIN, () -> isRunning(city, "postgres"));
        }
        city.docker("stop", city.container("postgres"));
        for (var service : Service.withUris()) {
            run.await(service.id + " logs that it waits, or has started", STARTS_WITHIN, () -> {
                run.sleep(Duration.ofSeconds(2));
                return waitsOrHasStarted(city, service.id);
            });
        }
        city.docker("start", city.container("postgres"));
        resume(run);
    }

    /// A service that reached PostgreSQL before it stopped finishes its start, but is not healthy without it.
    private static boolean waitsOrHasStarted(ComposeCity city, String part) throws IOException, InterruptedException {
        String since = "--since=" + city.inspect(part, "{{.State.StartedAt}}");
        String log = city.docker("logs", since, city.container(part));
        return log.contains("Waiting for PostgreSQL") || log.contains("Application in ");
    }

    private static void restore(DrillRun run, ComposeCity city) throws Exception {
        run.closeCity();
        run.note("backing up, deleting the volumes, the map and .env, and restoring");
        var settings = city.variables();
        byte[] map = Files.readAllBytes(city.map());
        // Stopped services take no payment after the backup, so the invariants need no exception.
        forEach(city, "stop", SERVICES);
        city.script("backup", "city.zip");
        city.saveLogs("containers-before-restore");
        forEach(city, "kill", ENGINES);
        forEach(city, "rm", PARTS);
        for (String volume : List.of("postgres", "rabbitmq", "redis", "objects")) {
            city.docker("volume", "rm", city.project() + "_" + volume);
        }
        Files.delete(city.file(".env"));
        Files.delete(city.map());
        city.script("restore", "city.zip");
        run.goal(
                "The restore brings back the settings and the map",
                settings.equals(city.variables()) && Arrays.equals(map, Files.readAllBytes(city.map())),
                "compared");
        city.script("up");
        resume(run);
    }

    private static void resume(DrillRun run) throws Exception {
        awaitHealth(run, run.addresses().gateway());
        run.reopenCity();
        run.startLoad();
        awaitRecovery(run);
    }

    private static void cut(DrillRun run, ComposeCity city) throws Exception {
        beforeFault(run, "cutting store-service off the network for a minute");
        city.disconnect("store-service");
        run.sleep(Duration.ofMinutes(1));
        city.connect("store-service");
        awaitRecovery(run);
    }

    private static void swap(DrillRun run, ComposeCity city) throws Exception {
        for (var pair : List.of(
                List.of("order-service", "store-service"),
                List.of("postgres", "redis"),
                List.of("rabbitmq", "identity-service"))) {
            new AddressSwap(run, city).swap(pair.getFirst(), pair.getLast());
            awaitRecovery(run);
        }
    }

    private void killEach(DrillRun run, ComposeCity city) throws Exception {
        for (String part : PARTS) {
            recordCrashes(city, List.of(part));
            beforeFault(run, "killing " + part);
            // Docker applies no restart policy after its own kill.
            city.docker("kill", city.container(part));
            city.docker("start", city.container(part));
            run.await(part + " is healthy", STARTS_WITHIN, () -> {
                run.sleep(Duration.ofSeconds(2));
                return isHealthy(city, part);
            });
            awaitRecovery(run);
        }
    }

    /// Call it before starting a container, which resets its count of restarts.
    private void recordCrashes(ComposeCity city, List<String> parts) throws Exception {
        for (String part : parts) {
            if (!city.inspect(part, "{{.RestartCount}} {{.State.OOMKilled}}").equals("0 false")) {
                crashed.add(part);
            }
        }
    }

    private static boolean isHealthy(ComposeCity city, String part) throws IOException, InterruptedException {
        return city.inspect(part, "{{.State.Health.Status}}").equals("healthy");
    }

    private static boolean isRunning(ComposeCity city, String part) throws InterruptedException {
        try {
            return city.inspect(part, "{{.State.Running}}").equals("true");
        } catch (IOException engineIsStarting) {
            return false;
        }
    }

    private static void forEach(ComposeCity city, String command, List<String> parts) throws Exception {
        city.docker(Stream.concat(Stream.of(command), parts.stream().map(city::container))
                .toArray(String[]::new));
    }
}

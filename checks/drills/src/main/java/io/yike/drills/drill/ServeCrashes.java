package io.yike.drills.drill;

import io.yike.cli.ClientCredentials;
import io.yike.cli.commands.Console;
import io.yike.cli.engine.AmqpAddress;
import io.yike.cli.invariants.InvariantCheck.Invariant;
import io.yike.cli.process.Ports;
import io.yike.cli.process.ProcessIdentity;
import io.yike.cli.settings.Setting;
import io.yike.cli.stack.Databases;
import io.yike.cli.stack.OneProcessPart;
import io.yike.demo.StackAddresses;
import io.yike.demo.city.api.ApiClient;
import io.yike.demo.city.api.CancellableWait;
import io.yike.demo.provider.DemoAccounts;
import io.yike.demo.provider.SandboxProvider;
import io.yike.demo.stack.DemoPlatform;
import io.yike.drills.chaos.RefundLoad;
import io.yike.drills.check.CorrectionRules;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

@Command(
        name = "serve",
        description = "Starts `yike serve` from the package as a service, and kills each of its processes.",
        footer = {
            "",
            "The drill installs a new city with the values of `yike init` and simulated",
            "providers. It runs `serve` with its real JVM options, in an empty environment",
            "with LANG=C. As root, it uses the user `nobody`, and on cgroup v1 a memory",
            "limit of 2 GiB. Orders, payments and refunds run while it sends SIGKILL to:",
            "",
            "1. The services, PostgreSQL, Redis, the broker and RabbitMQ's port mapper, one",
            "   at a time. `serve` must restart each.",
            "2. The supervisor alone. Orders must go on, and the next `yike serve` must",
            "   stop the orphaned processes.",
            "3. All processes at once, as systemd does when the supervisor dies.",
            "",
            "No order may fail, one must be delivered afterwards, and each acknowledged",
            "refund must be in the ledger once. At the end, SIGTERM must stop every",
            "process."
        })
final class ServeCrashes extends Drill {

    /// The memory of a district's server in the install guide.
    private static final long MEMORY_MEBIBYTES = 2048;

    private static final List<Integer> USUAL_PORTS =
            List.of(4369, 5432, 5672, 6379, 8081, 8082, 8083, 8084, 8085, 8086, 8087, 8088, 25672);

    /// Some orders stay open for longer, because a real city waits ten minutes for a store or at a door.
    private static final Duration DRAINS_WITHIN = Duration.ofSeconds(45);

    private static final int ORDERS_BETWEEN_KILLS = 3;

    @Option(names = "--broker", paramLabel = "KIND", description = "rabbitmq (the default), or the embedded qpid.")
    private String broker = "rabbitmq";

    private final AtomicReference<AmqpAddress> amqp = new AtomicReference<>();
    private Optional<MemoryLimit> limit = Optional.empty();
    private int starts;

    @Override
    void validate() {
        Setting.BROKER.problem(broker).ifPresent(problem -> {
            throw misuse("--broker " + problem);
        });
    }

    @Override
    List<Program> programs() {
        var programs = new ArrayList<Program>();
        if (broker.equals("rabbitmq")) {
            programs.add(Program.RABBITMQ);
        }
        if (ServiceAccount.isAnotherUser()) {
            programs.add(Program.onPath("setpriv", "util-linux", ""));
        }
        return programs;
    }

    @Override
    void run(DrillRun run) throws Exception {
        reserveUsualPorts(run);
        limit = MemoryLimit.create(MEMORY_MEBIBYTES);
        limit.ifPresentOrElse(run::afterStop, () -> run.note("no memory limit: that needs root and cgroup v1"));
        if (!ServiceAccount.isAnotherUser()) {
            run.note("yike serve runs as this user: changing it needs root");
        }
        var city = InstalledCity.create(run);
        city.set(Setting.BROKER, broker);
        URI providers = startProviders(run, city);
        var first = start(city);
        run.attach(addresses(run, city, providers), amqp::get);
        checkSettingsArrive(run, city);

        var last = killUnderLoad(run, first);

        if (limit.isPresent()) {
            checkMemory(run, last, limit.get());
        }
        checkStop(run, last);
    }

    /// Acts as another installation that is still starting. `serve` then chooses other ports at each start, and
    /// leaves these to a real city on this machine.
    private static void reserveUsualPorts(DrillRun run) throws IOException {
        var ports = new Ports();
        run.afterStop(ports);
        for (int port : USUAL_PORTS) {
            var _ = ports.take(port);
        }
    }

    private static URI startProviders(DrillRun run, InstalledCity city) throws IOException {
        String key = run.data().secrets().get("payment-provider");
        Path folder = Files.createDirectories(run.data().of("payments"));
        var accounts = new DemoAccounts(folder, key);
        accounts.createKeys();
        var simulators = SandboxProvider.start(run.freePort(), folder.resolve("effects"), key);
        run.afterStop(simulators);
        city.useProviders(simulators.uri(), key, accounts);
        return simulators.uri();
    }

    private ServeProcess start(InstalledCity city) throws Exception {
        var serve = ServeProcess.start(city, limit, city.run().data().log("serve-" + ++starts));
        amqp.set(new AmqpAddress(
                serve.part(broker).address(), "yike", city.data().secrets().get("amqp"), false));
        return serve;
    }

    private static StackAddresses addresses(DrillRun run, InstalledCity city, URI providers) throws Exception {
        var operator = new ClientCredentials("operator", city.data().secrets().get("operator"));
        var console = new Console(System.out);
        try (var databases = Databases.open(city.home(), city.data(), Map.of(), console)) {
            return new StackAddresses(
                    List.of(city.gateway()),
                    operator,
                    new DemoPlatform(city.gateway(), operator, run.data()).register(),
                    databases.byService(),
                    Map.of("gateway", List.of(city.gateway())),
                    providers,
                    run.data().of("demo"));
        }
    }

    private static void checkSettingsArrive(DrillRun run, InstalledCity city) throws InterruptedException {
        try (var connection = run.connect()) {
            String name = new ApiClient(connection, run.addresses().operator())
                    .get("/city.json", JsonNode.class)
                    .get()
                    .path("name")
                    .asString("");
            run.goal("The API returns the city's Chinese name", name.equals(InstalledCity.NAME), name);
        }
        String statement = "The provider accepts the Chinese signature of an SMS";
        try {
            city.yike("try-message", "+8619900700001");
            run.goal(statement, true, DemoAccounts.ALIYUN_CHINESE_SIGN_NAME);
        } catch (IOException refused) {
            run.goal(statement, false, String.valueOf(refused.getMessage()));
        }
    }

    /// Runs the kills under the loads of `yike chaos`, checks the invariants, and returns the last run of `serve`.
    private ServeProcess killUnderLoad(DrillRun run, ServeProcess first) throws Exception {
        var waits = new CancellableWait();
        run.beforeStop(waits::cancel);
        var connection = run.connect();
        run.beforeStop(connection);
        var refunds = new RefundLoad(
                new ApiClient(connection, run.addresses().operator()),
                run.city().clientsByParty(),
                waits);
        var corrections = run.city().corrections();
        run.note(run.city().startLunches().summary());
        run.note(run.city().startRounds().summary());
        var isLoading = new AtomicBoolean(true);
        var sideLoads = CompletableFuture.allOf(
                inBackground(() -> refunds.runWhile(isLoading::get)),
                inBackground(() -> corrections.repeatWhile(isLoading::get)));
        run.startLoad();
        run.awaitOrders(ORDERS_BETWEEN_KILLS);

        killEachPart(run, first);
        var last = killEverything(run, killSupervisor(run, first));

        run.requireDeliverySince(run.now());
        run.requireNoFailedOrder();
        isLoading.set(false);
        sideLoads.join();
        run.checkInvariants(DRAINS_WITHIN);
        refunds.check(run.addresses().database("order-service")).forEach(invariant -> require(run, invariant));
        require(run, CorrectionRules.confirmed(run.addresses(), corrections.confirmed()));
        return last;
    }

    /// The services die first, so that the next step finds engines that are younger than they are.
    private void killEachPart(DrillRun run, ServeProcess serve) throws Exception {
        var parts = new ArrayList<>(List.of(OneProcessPart.NAME, "postgresql", "redis", broker));
        if (broker.equals("rabbitmq")) {
            parts.add("rabbitmq-epmd");
        }
        for (String part : parts) {
            run.note("killing " + part);
            serve.part(part).process().find().orElseThrow().destroyForcibly();
            run.note(serve.awaitOutput(part + " +healthy again after .*").replaceAll(" +", " "));
            run.awaitOrders(ORDERS_BETWEEN_KILLS);
        }
    }

    /// Without a service manager, the parts outlive their supervisor, and the next start must replace them.
    private ServeProcess killSupervisor(DrillRun run, ServeProcess serve) throws Exception {
        var orphans = serve.processes();
        run.note("killing the supervisor");
        serve.supervisor().destroyForcibly().waitFor();
        run.awaitOrders(ORDERS_BETWEEN_KILLS);
        var next = restart(run, serve);
        requireEnded(run, "A restart stops the processes of a killed supervisor", orphans);
        return next;
    }

    /// This is what systemd does when the supervisor dies. It leaves every pid file and lock file behind.
    private ServeProcess killEverything(DrillRun run, ServeProcess serve) throws Exception {
        run.note("killing all processes at once");
        serve.processes().forEach(process -> process.find().ifPresent(ProcessHandle::destroyForcibly));
        serve.supervisor().waitFor();
        return restart(run, serve);
    }

    private ServeProcess restart(DrillRun run, ServeProcess killed) throws Exception {
        var next = start(killed.city());
        run.useDatabasesAt(next.part("postgresql").address());
        run.awaitOrders(ORDERS_BETWEEN_KILLS);
        return next;
    }

    private static void checkMemory(DrillRun run, ServeProcess serve, MemoryLimit limit) throws Exception {
        String heap = serve.awaitOutput("heap may grow to .* MiB");
        run.goal("The heap follows the memory limit", heap.endsWith(" of %,d MiB".formatted(limit.mebibytes())), heap);
        run.goal("No process is killed for lack of memory", limit.kills() == 0, limit.kills() + " killed");
    }

    private static void checkStop(DrillRun run, ServeProcess serve) throws IOException {
        var processes = serve.processes();
        var begun = run.now();
        boolean isOrderly = serve.stop() && !serve.output().contains("did not stop in time");
        run.goal(
                "SIGTERM stops every part without killing one",
                isOrderly,
                DrillReport.seconds(Duration.between(begun, run.now())) + " s");
        requireEnded(run, "No process is left after the stop", processes);
    }

    private static void requireEnded(DrillRun run, String statement, List<ProcessIdentity> processes) {
        long left =
                processes.stream().filter(process -> process.find().isPresent()).count();
        run.goal(statement, left == 0, "%d of %d are left".formatted(left, processes.size()));
    }

    private static void require(DrillRun run, Invariant invariant) {
        run.goal(
                invariant.statement(),
                invariant.held(),
                invariant.held() ? invariant.rowsChecked() + " checked" : String.join("; ", invariant.violations()));
    }

    private static CompletableFuture<?> inBackground(Runnable load) {
        return CompletableFuture.runAsync(load, Thread::startVirtualThread);
    }
}

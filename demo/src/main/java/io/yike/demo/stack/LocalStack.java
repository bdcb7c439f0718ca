package io.yike.demo.stack;

import io.yike.cli.ClientCredentials;
import io.yike.cli.DatabaseAddress;
import io.yike.cli.engine.AmqpAddress;
import io.yike.cli.engine.Folders;
import io.yike.cli.engine.RabbitInstallation;
import io.yike.cli.engine.RedisEngine;
import io.yike.cli.process.HealthProbe;
import io.yike.cli.process.Part;
import io.yike.cli.process.Ports;
import io.yike.cli.process.StopPolicy;
import io.yike.cli.process.Supervisor;
import io.yike.cli.settings.Setting;
import io.yike.cli.stack.Broker;
import io.yike.cli.stack.DataFolder;
import io.yike.cli.stack.FolderKind;
import io.yike.cli.stack.Installation;
import io.yike.cli.stack.Layout;
import io.yike.cli.stack.Narrator;
import io.yike.cli.stack.OneProcessPart;
import io.yike.cli.stack.Postgres;
import io.yike.cli.stack.Service;
import io.yike.cli.stack.Service.Purpose;
import io.yike.cli.stack.ServicePart;
import io.yike.cli.stack.ServicePrograms;
import io.yike.cli.stack.StartFailed;
import io.yike.cli.stack.Variables;
import io.yike.cli.stack.Wiring;
import io.yike.demo.StackAddresses;
import io.yike.engines.Binaries;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Runs the engines and services of a demo. A real city runs with [CityStack].
public final class LocalStack {

    /// With the value `false`, the demo has payments by token only, and sends no notifications.
    public static final String SIMULATORS = "YIKE_DEMO_SIMULATORS";

    private static final Duration READINESS_POLL = Duration.ofMillis(200);
    private static final String OPERATOR = "operator";

    private final Installation installation;
    private final DataFolder data;
    private final Layout layout;
    private final Map<String, String> environment;
    private final Narrator narrator;
    private final Wiring wiring;
    private final Supervisor supervisor;
    private final StackOverrides overrides;
    private final Ports ports;
    private final Map<String, Part> engineParts = new ConcurrentHashMap<>();
    private @Nullable ServiceProcesses processes;
    private @Nullable Broker broker;
    private @Nullable RedisEngine redis;
    private List<Part> rest = List.of();
    private volatile Supervisor.@Nullable Startup firstStartup;

    /// A stack that runs each instance in its own process.
    ///
    /// @param instances the number of instances of each service
    /// @param environment this process's environment variables, which may name a broker
    public LocalStack(
            Path checkout, DataFolder data, int instances, Map<String, String> environment, Narrator narrator) {
        this(checkout, data, new Layout.Separate(instances), environment, narrator, Wiring.DIRECT);
    }

    /// @param environment this process's environment variables, which may name a broker, or the gateway's port as
    ///     `YIKE_PORT`
    /// @param wiring how the services reach each other and the engines
    public LocalStack(
            Path checkout,
            DataFolder data,
            Layout layout,
            Map<String, String> environment,
            Narrator narrator,
            Wiring wiring) {
        this(checkout, data, layout, environment, narrator, wiring, StackOverrides.NONE, new Ports());
    }

    /// A stack for a drill.
    public LocalStack(
            Path checkout,
            DataFolder data,
            Layout layout,
            Map<String, String> environment,
            Narrator narrator,
            Wiring wiring,
            StackOverrides overrides,
            Ports ports) {
        this.overrides = overrides;
        this.ports = ports;
        this.installation = new Installation(checkout);
        this.data = data;
        this.layout = layout;
        this.environment = Map.copyOf(environment);
        this.narrator = narrator;
        this.wiring = wiring;
        this.supervisor = new Supervisor(data.records(), narrator);
    }

    /// Starts everything and waits until each part is healthy.
    ///
    /// @throws StartFailed if a part is not; the parts already started keep running until [#stop()]
    public StackAddresses start() throws IOException, StartFailed {
        var addresses = startForOrders(_ -> {});
        startRest();
        return addresses;
    }

    /// Starts the parts that an order needs, and waits until they are healthy. [#startRest()] starts the others.
    ///
    /// @param meanwhile runs as soon as quotes work, while dispatch-service may still be starting
    /// @throws StartFailed if a part is not healthy; the parts already started keep running until [#stop()]
    public StackAddresses startForOrders(EarlyWork meanwhile) throws IOException, StartFailed {
        FolderKind.refuseRealCity(data);
        data.create();
        var kind = FolderKind.of(data) == FolderKind.UNKNOWN ? FolderKind.UNKNOWN : FolderKind.DEMO;
        kind.record(data, currency(environment));
        var secrets = data.secrets();
        var binaries = new Binaries(installation.cache(data), overrides.installedEngines());
        var services = addresses();

        var postgres = Postgres.local(
                binaries,
                overrides.postgresFolder(data.of("postgresql")),
                data,
                secrets,
                ports.take(5432),
                layout.instances());
        var redis =
                new RedisEngine(binaries, data.of("redis"), data.log("redis"), ports.take(6379), secrets.get("redis"));
        this.redis = redis;
        var broker = Broker.choose(environment, RabbitInstallation.find(), data, secrets, ports);
        var payments = new PaymentProviderPart(
                data.of("payments"),
                data.log("payment-provider"),
                ports.take(8090),
                secrets.get("payment-provider"),
                environment.getOrDefault("YIKE_PAGES_DEMO_URL", ""),
                new HealthProbe());
        this.broker = broker;
        narrator.note("AMQP: " + broker.why());
        var storage = List.<Part>of(postgres.engine().orElseThrow(), redis);
        Stream.of(storage, broker.parts(), List.<Part>of(payments))
                .flatMap(List::stream)
                .forEach(part -> engineParts.put(part.name(), part));
        overrides.beforeEngines(postgres.engine().orElseThrow(), redis);
        var engines = broker.begin(supervisor, List.of(storage.getFirst(), redis, payments));

        // Unpack the services while the engines start, which needs little CPU.
        var processes = new ServiceProcesses(installation, data, layout, overrides);
        this.processes = processes;
        processes.unpack();
        healthy(engines, storage);
        var databases = postgres.databases(secrets);
        var variables = new Variables(
                secrets,
                databases,
                services,
                broker.address(),
                redis.uri(),
                data,
                wiring,
                new DemoVariables(
                        payments,
                        data,
                        secrets,
                        services.getOrDefault(Service.GATEWAY, List.of()).getFirst(),
                        environment));
        processes.connect(variables);
        var parts = processes.all();
        noteReplacedVariables(parts);
        // The broker starts slowest, but the services need not wait: they connect once it is up, and take no payments
        // yet.
        var forLogin = withPurpose(parts, Purpose.LOGIN);
        var forQuotes = withPurpose(parts, Purpose.QUOTE);
        var forOrders = Stream.of(forLogin, forQuotes, withPurpose(parts, Purpose.DELIVERY))
                .flatMap(List::stream)
                .toList();
        // In one process, the parts are JVMs and not services, so these lists are empty.
        boolean isOneProcess = layout instanceof Layout.OneProcess;
        rest = withPurpose(parts, Purpose.OTHER);
        var startup =
                isOneProcess ? supervisor.begin(parts) : supervisor.begin(forOrders, ServicePrograms.STARTED_AT_ONCE);
        firstStartup = startup;
        healthy(engines);
        if (isOneProcess) {
            awaitServicesForOrders(startup, parts);
        }
        healthy(startup, forLogin);
        var gateways = services.getOrDefault(Service.GATEWAY, List.of());
        var operator = new ClientCredentials(OPERATOR, secrets.get(OPERATOR));
        var addresses = new StackAddresses(
                gateways,
                operator,
                new DemoPlatform(gateways.getFirst(), operator, data).register(),
                databasesByName(databases),
                urisByName(services),
                URI.create(payments.address()),
                Folders.createPrivate(data.of("demo")));
        healthy(startup, forQuotes);
        var done = new FutureTask<>(() -> {
            meanwhile.accept(addresses);
            return true;
        });
        Thread.ofVirtual().name("meanwhile").start(done);
        healthy(startup, forOrders);
        ServicePrograms.await(done);
        return addresses;
    }

    private void awaitServicesForOrders(Supervisor.Startup startup, List<Part> processes) throws StartFailed {
        while (!startup.isFinished()) {
            if (processes.stream().allMatch(part -> part instanceof OneProcessPart jvm && jvm.isReadyForOrders())) {
                return;
            }
            LockSupport.parkNanos(READINESS_POLL.toNanos());
        }
        healthy(startup);
    }

    /// Starts the parts that [#startForOrders(EarlyWork)] has left out, and waits until they are healthy.
    ///
    /// @throws StartFailed if a part is not; the parts already started keep running until [#stop()]
    public void startRest() throws StartFailed {
        healthy(started(firstStartup));
        healthy(supervisor.begin(rest, ServicePrograms.STARTED_AT_ONCE));
    }

    /// Stops one part and does not start it again.
    ///
    /// @param part its name, e.g. `order-service-2`
    public void retire(String part) {
        supervisor.retire(part);
    }

    /// Like [#retire(String)], but with another signal, such as `KILL`.
    public void retire(String part, StopPolicy stopPolicy) {
        supervisor.retire(part, stopPolicy);
    }

    /// Starts retired parts together and waits until they are healthy. A service gets the release and the variables
    /// that the [StackOverrides] return now.
    public void resume(List<String> names) throws IOException, StartFailed {
        var parts = new ArrayList<Part>();
        for (var name : names) {
            var engine = engineParts.get(name);
            parts.add(engine != null ? engine : started(processes).named(name));
        }
        healthy(supervisor.begin(parts, ServicePrograms.STARTED_AT_ONCE));
    }

    /// The names of the services' processes: `services`, or `order-service`, `order-service-2` and so on.
    public List<String> serviceProcesses() {
        return ServiceProcesses.names(layout);
    }

    /// Stops one part, or kills it after the timeout. The supervisor then restarts it.
    ///
    /// @param part its name, e.g. `order-service-2`
    /// @return whether it exited without being killed
    public boolean restart(String part) {
        return supervisor.restart(part);
    }

    /// The broker, once the stack has been started.
    public AmqpAddress amqp() {
        return started(broker).address();
    }

    /// The broker login for fleet bridges, once the stack has been started; empty for an external broker.
    public Optional<AmqpAddress> bridge() {
        return started(broker).bridge();
    }

    /// The names of the engines that this stack runs and that a test may kill, once it has been started.
    public List<String> engines() {
        var names = new ArrayList<>(List.of("postgresql", started(redis).name()));
        started(broker).last().ifPresent(part -> names.add(part.name()));
        return List.copyOf(names);
    }

    /// Deletes all keys in Redis.
    public void emptyRedis() throws IOException {
        started(redis).empty();
    }

    private static <T> T started(@Nullable T part) {
        if (part == null) {
            throw new IllegalStateException("the stack was not started");
        }
        return part;
    }

    /// The process of a part; empty while the part is not running.
    public Optional<ProcessHandle> process(String part) throws IOException {
        return data.records().list().stream()
                .filter(entry -> entry.part().equals(part))
                .findFirst()
                .flatMap(entry -> entry.process().find());
    }

    /// Stops all parts, in reverse order of their start.
    public void stop() {
        supervisor.stop();
        ports.close();
    }

    /// The currency that the environment asks for, by its variable or by order-service's earlier one.
    public static String currency(Map<String, String> environment) {
        return environment
                .getOrDefault("YIKE_ORDER_CURRENCY", environment.getOrDefault("YIKE_CURRENCY", "CNY"))
                .toUpperCase(Locale.ROOT);
    }

    /// Whether the services use the simulated wallets and message providers. The wallets take yuan only.
    public static boolean hasSimulators(Map<String, String> environment) {
        return !"false".equals(environment.get(SIMULATORS))
                && currency(environment).equals("CNY");
    }

    /// The demo runs its own engines and connects its parts itself, whatever the environment says.
    private void noteReplacedVariables(List<Part> parts) {
        parts.stream()
                .flatMap(ServiceProcesses::services)
                .flatMap(part -> part.environment().entrySet().stream())
                .filter(set -> !set.getValue().equals(environment.getOrDefault(set.getKey(), set.getValue())))
                .map(Map.Entry::getKey)
                .filter(name -> !name.equals("YIKE_PORT"))
                .distinct()
                .forEach(name -> narrator.note(name + " in the environment is ignored: the demo sets its own"));
    }

    private void healthy(Supervisor.Startup startup, List<? extends Part> parts) throws StartFailed {
        if (!startup.healthy(parts)) {
            throw StartFailed.of(supervisor);
        }
    }

    private void healthy(Supervisor.Startup startup) throws StartFailed {
        if (!startup.allHealthy()) {
            throw StartFailed.of(supervisor);
        }
    }

    private Map<Service, List<URI>> addresses() throws IOException, StartFailed {
        var services = new EnumMap<Service, List<URI>>(Service.class);
        var port = environment.get("YIKE_PORT");
        if (port != null && Setting.PORT.problem(port).isPresent()) {
            throw new StartFailed(
                    "--port (YIKE_PORT) " + Setting.PORT.problem(port).orElseThrow());
        }
        var gateways = new ArrayList<URI>();
        if (port != null) {
            gateways.add(ServicePrograms.exactly(Integer.parseInt(port), "--port", ports));
        }
        gateways.addAll(
                ServicePrograms.addresses(Service.GATEWAY, layout.instances() - gateways.size(), ports, narrator));
        services.put(Service.GATEWAY, List.copyOf(gateways));
        for (var service : Service.withUris()) {
            services.put(service, ServicePrograms.addresses(service, layout.instances(), ports, narrator));
        }
        return services;
    }

    private static List<Part> withPurpose(List<Part> parts, Purpose purpose) {
        return parts.stream()
                .filter(part ->
                        part instanceof ServicePart service && service.program().service().purpose == purpose)
                .toList();
    }

    private static Map<String, DatabaseAddress> databasesByName(Map<Service, DatabaseAddress> databases) {
        var named = new LinkedHashMap<String, DatabaseAddress>();
        databases.forEach((service, address) -> named.put(service.id, address));
        return named;
    }

    private static Map<String, List<URI>> urisByName(Map<Service, List<URI>> services) {
        var named = new LinkedHashMap<String, List<URI>>();
        services.forEach((service, uris) -> named.put(service.id, uris));
        return named;
    }

    /// Work that can begin before all parts are healthy.
    @FunctionalInterface
    public interface EarlyWork {
        void accept(StackAddresses addresses) throws IOException, StartFailed;
    }
}

package io.yike.platformtests.model;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.yike.cli.DatabaseAddress;
import io.yike.cli.engine.Folders;
import io.yike.cli.engine.RedisEngine;
import io.yike.cli.process.JavaProgram;
import io.yike.cli.process.JvmOptions;
import io.yike.cli.process.Ports;
import io.yike.cli.stack.DataFolder;
import io.yike.cli.stack.Installation;
import io.yike.cli.stack.Service;
import io.yike.cli.stack.ServiceProgram;
import io.yike.cli.stack.ServicePrograms;
import io.yike.demo.provider.SandboxProvider;
import io.yike.drills.check.OrderInvariants;
import io.yike.engines.Binaries;
import io.yike.engines.TemporaryPostgres;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.test.util.ReflectionTestUtils;

/// Runs the built order-service, store-service, dispatch-service and webhook-service under a [Stepper], with
/// PostgreSQL, Redis and the sandbox payment provider.
final class SteppedServices implements AutoCloseable {

    private static final String PROVIDER_KEY = "key-of-the-tests";

    /// The example key of RFC 8291. With a push key, webhook-service stores every type of notification.
    private static final String PUSH_KEY = "yfWPiYE-n46HLnH0KqZOF1fJJU3MYrct3AELtAQ-oRw";

    final ServiceApi orders;
    final ServiceApi stores;
    final ServiceApi dispatch;
    final ServiceApi webhooks;

    private final DataFolder data = new DataFolder(Path.of("target", "order-histories"));
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final OtherServices others = new OtherServices();
    private final Map<String, String> variables = new HashMap<>();
    private final TemporaryPostgres postgres;
    private final SandboxProvider provider;
    private final Process redis;
    private final Process stepper;
    private Instant now = ManualControl.START;

    SteppedServices() throws Exception {
        Folders.delete(data.root());
        Files.createDirectories(data.logs());
        postgres = TemporaryPostgres.start("jit=off");
        provider = SandboxProvider.start(0, data.of("payments.jsonl"), PROVIDER_KEY);
        setSharedVariables();
        Ports ports = Ports.random();
        orders = prepare(Service.ORDER, ports);
        stores = prepare(Service.STORE, ports);
        dispatch = prepare(Service.DISPATCH, ports);
        webhooks = prepare(Service.WEBHOOK, ports);
        redis = startRedis(ports.take(0));
        var process =
                new ProcessBuilder(command()).redirectError(data.log("stepper").toFile());
        process.environment().keySet().removeIf(name -> name.startsWith("YIKE_"));
        process.environment().putAll(variables);
        stepper = process.start();
    }

    private Process startRedis(int port) throws IOException {
        var engine = new RedisEngine(
                new Binaries(data.of("binaries")), data.of("redis"), data.log("redis"), port, "password-of-the-tests");
        variables.put("YIKE_REDIS_URL", engine.uri().toString());
        return new ProcessBuilder(engine.prepare().command())
                .redirectErrorStream(true)
                .redirectOutput(engine.log().toFile())
                .start();
    }

    private void setSharedVariables() {
        Service.withUris().forEach(service -> variables.put(urisVariable(service), others.url()));
        variables.put("SERVER_ADDRESS", "127.0.0.1");
        // No service connects to a broker. This keeps them from the default address in any case.
        variables.put("YIKE_AMQP_ADDRESSES", others.address());
        variables.put("YIKE_PROFILE", "local");
        variables.put("YIKE_DB_USER", "postgres");
        variables.put("YIKE_ISSUER_URI", others.url());
        variables.put("YIKE_JWK_SET_URI", others.url() + "/oauth2/jwks");
        variables.put("YIKE_TOKEN_URI", others.url() + "/oauth2/token");
        variables.put("YIKE_CLIENT_SECRET", "secret-of-the-tests");
        variables.put("YIKE_PAYMENT_PROVIDER_URL", provider.uri().toString());
        variables.put("YIKE_PAYMENT_PROVIDER_KEY", PROVIDER_KEY);
        variables.put("YIKE_PUSH_PRIVATE_KEY", PUSH_KEY);
        variables.put("YIKE_PUSH_CONTACT", "mailto:city@example.org");
        variables.put("YIKE_SANDBOX_PLATFORMS", "any");
        // The model's buyers also order while no courier is on shift, and pay by card.
        variables.put("YIKE_NEEDS_COURIER", "false");
        variables.put("YIKE_CARD_AT_DOOR", "true");
        variables.put("YIKE_COURIER_WANTED_AFTER", "10m");
        variables.put("YIKE_CLOSE_ON_HOLIDAYS", "true");
        variables.put("YIKE_OBJECTS_DIR", data.of("objects").toAbsolutePath().toString());
        // A busy machine must not change a history.
        variables.put("YIKE_DB_STATEMENT_TIMEOUT", "50s");
        variables.put("SPRING_APPLICATION_JSON", """
                {"resilience4j.timelimiter.configs.default.timeout-duration": "60s",
                 "spring.datasource.hikari.connection-timeout": 60000, "spring.data.redis.timeout": "60s",
                 "yike.services.connect-within": "60s", "yike.services.read-within": "60s"}""");
    }

    private ServiceApi prepare(Service service, Ports ports) throws SQLException, IOException {
        try (var connection = postgres.dataSource().getConnection();
                var statement = connection.createStatement()) {
            statement.execute("create database \"" + service.id + "\"");
        }
        String database = postgres.jdbcUrl(service.id);
        URI base = URI.create("http://127.0.0.1:" + ports.take(0));
        variables.put(service.name() + "_SERVICE__YIKE_DB_URL", database);
        variables.put(service.name() + "_SERVICE__YIKE_PORT", String.valueOf(base.getPort()));
        variables.put(urisVariable(service), base.toString());
        return new ServiceApi(base, http, others, database, new Sql(database));
    }

    private static String urisVariable(Service service) {
        return "YIKE_" + service.name() + "_SERVICE_URIS";
    }

    private List<String> command() throws Exception {
        Path extension = data.of("extension");
        Files.writeString(
                Files.createDirectories(extension.resolve("META-INF")).resolve("spring.factories"),
                ApplicationContextInitializer.class.getName() + "=" + ManualControl.class.getName());
        var programs =
                ServicePrograms.unpack(new Installation(Path.of("../..")), data).programs();
        var arguments = new ArrayList<>(List.of(data.logs().toString()));
        var classPath = new LinkedHashSet<String>();
        for (Service service : List.of(Service.ORDER, Service.STORE, Service.DISPATCH, Service.WEBHOOK)) {
            ServiceProgram program = requireNonNull(programs.get(service));
            var plan = new ArrayList<>(List.of(program.mainClass()));
            program.classPath().forEach(path -> plan.add(path.toString()));
            plan.addAll(List.of(extension.toString(), locationOf(Stepper.class)));
            arguments.add(Files.write(data.of(service.id), plan).toString());
            classPath.addAll(plan.subList(2, plan.size()));
        }
        classPath.addAll(List.of(locationOf(Service.class), locationOf(ReflectionTestUtils.class)));
        var flags = new ArrayList<>(JvmOptions.QUICK_START);
        flags.add("-Xmx768m");
        // Standard output is for the answers of the stepper.
        flags.addAll(List.of("-Xlog:disable", "-Xlog:all=warning:stderr", "-XX:+DisplayVMOutputToStderr"));
        return JavaProgram.onClassPath(
                String.join(File.pathSeparator, classPath), Stepper.class.getName(), flags, arguments);
    }

    private static String locationOf(Class<?> type) throws URISyntaxException {
        var source = requireNonNull(type.getProtectionDomain().getCodeSource());
        return Path.of(requireNonNull(source.getLocation()).toURI()).toString();
    }

    Instant now() {
        return now;
    }

    /// Lets the services work until the limit, or until the first moment at which they publish an event.
    void advance(Instant limit) {
        try {
            stepper.outputWriter(UTF_8).append(limit.toString()).append('\n').flush();
            String reached = stepper.inputReader(UTF_8).readLine();
            if (reached == null) {
                throw new IllegalStateException("The services have stopped: " + Files.readString(data.log("stepper")));
            }
            now = Instant.parse(reached);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Lets the services work for this long.
    void pass(Duration time) {
        Instant until = now.plus(time);
        while (now.isBefore(until)) {
            advance(until);
        }
    }

    List<String> violatedInvariants() throws SQLException, IOException {
        return OrderInvariants.violations(
                new DatabaseAddress(orders.databaseUrl(), "postgres", ""),
                new DatabaseAddress(stores.databaseUrl(), "postgres", ""),
                new DatabaseAddress(dispatch.databaseUrl(), "postgres", ""),
                provider.uri(),
                PROVIDER_KEY);
    }

    @Override
    public void close() throws IOException {
        try (postgres;
                provider;
                others;
                http) {
            stepper.destroyForcibly().onExit().join();
            redis.destroyForcibly().onExit().join();
        }
    }
}

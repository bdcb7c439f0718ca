package io.yike.benchmarks.orders;

import io.yike.cli.ClientCredentials;
import io.yike.cli.engine.Folders;
import io.yike.cli.engine.PostgresEngine;
import io.yike.cli.process.LogFiles;
import io.yike.cli.process.PartRecord;
import io.yike.cli.process.Ports;
import io.yike.cli.settings.Settings;
import io.yike.cli.stack.DataFolder;
import io.yike.cli.stack.Installation;
import io.yike.cli.stack.Postgres;
import io.yike.drills.check.ProcessMemory;
import io.yike.engines.Binaries;
import io.yike.engines.InstalledEngines;
import io.yike.facts.CityFacts;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// A new city that `yike init` and `yike serve` of a checkout run in a temporary folder. PostgreSQL counts
/// statements and the JVMs log their pauses; all else is the default. Closing it stops the city and deletes the data.
///
/// @param supervisor the process of `yike serve`
record ServedCity(DataFolder data, Settings settings, Process supervisor) implements AutoCloseable {

    static final ZoneId ZONE = ZoneId.of("Europe/Lisbon");

    private static final Duration STOPS_WITHIN = Duration.ofMinutes(3);
    private static final String OUTPUT = "serve";

    /// Creates and starts the city, and waits until it is ready.
    static ServedCity start(Optional<Path> streets) throws IOException, InterruptedException {
        return start(thisCheckout(), streets);
    }

    static Path thisCheckout() {
        return Path.of(System.getenv().getOrDefault("YIKE_HOME", "")).toAbsolutePath();
    }

    /// The same with another checkout, such as that of an earlier release.
    ///
    /// @param settings further lines of `yike.yaml`
    static ServedCity start(Path checkout, Optional<Path> streets, String... settings)
            throws IOException, InterruptedException {
        var data = new DataFolder(Files.createTempDirectory("yike-bench"));
        ServedCity city;
        try {
            initialise(checkout, data, streets);
            Files.write(data.of("yike.yaml"), List.of(settings), StandardOpenOption.APPEND);
            preloadStatementCounter(thisCheckout(), data);
            Files.createDirectories(data.logs());
            ProcessBuilder serve = yike(checkout, "serve", data, List.of())
                    .redirectOutput(data.log(OUTPUT).toFile());
            serve.environment().merge("JAVA_TOOL_OPTIONS", Pauses.option(data.root()), (own, log) -> own + " " + log);
            city = new ServedCity(data, Settings.read(data.root(), System.getenv()), serve.start());
        } catch (IOException failure) {
            Folders.delete(data.root());
            throw failure;
        }
        Runtime.getRuntime().addShutdownHook(new Thread(city::stop));
        city.awaitOutput("ready in ", 1);
        return city;
    }

    private static void initialise(Path checkout, DataFolder data, Optional<Path> streets)
            throws IOException, InterruptedException {
        String port = Integer.toString(Ports.findFree());
        var options = new ArrayList<>(List.of("--name", "District", "--country", "PT", "--zone", ZONE.getId()));
        options.addAll(List.of("--port", port, "--public-url", "http://127.0.0.1:" + port));
        streets.ifPresent(file ->
                options.addAll(List.of("--streets", file.toAbsolutePath().toString())));
        Process init = yike(checkout, "init", data, options).start();
        init.getOutputStream().close();
        String output = init.inputReader().readAllAsString();
        if (init.waitFor() != 0) {
            throw new IOException("yike init failed: " + output.strip());
        }
    }

    /// Creates PostgreSQL's folder before the start, because a restart would free memory that `serve` keeps.
    private static void preloadStatementCounter(Path checkout, DataFolder data) throws IOException {
        var binaries = new Binaries(new Installation(checkout).cache(data), InstalledEngines.find());
        PostgresEngine engine =
                Postgres.local(binaries, data, data.secrets(), 0, 1).engine().orElseThrow();
        var _ = engine.prepare();
        Files.writeString(
                engine.folder().resolve("data/postgresql.auto.conf"),
                "shared_preload_libraries = 'pg_stat_statements'\n",
                StandardOpenOption.APPEND);
    }

    private static ProcessBuilder yike(Path checkout, String name, DataFolder data, List<String> options) {
        var command = new ArrayList<>(List.of(
                checkout.resolve("yike").toString(), name, "--data", data.root().toString()));
        command.addAll(options);
        return new ProcessBuilder(command).redirectErrorStream(true);
    }

    /// Waits until `yike serve` has printed a text so many times.
    void awaitOutput(String text, int times) throws IOException, InterruptedException {
        while (Files.readString(data.log(OUTPUT))
                        .lines()
                        .filter(line -> line.contains(text))
                        .count()
                < times) {
            if (supervisor.waitFor(Duration.ofMillis(500))) {
                List<String> lastLines = LogFiles.tail(data.log(OUTPUT), 10);
                close();
                throw new IOException("yike serve failed: " + String.join(" | ", lastLines));
            }
        }
    }

    /// Kills the services' process, which the supervisor then restarts.
    void killServices() throws IOException {
        process(RunningPlatform.SERVICES).destroyForcibly();
    }

    URI gateway() {
        return settings.publicUrl();
    }

    ClientCredentials operator() throws IOException {
        return new ClientCredentials("operator", data.secrets().get("operator"));
    }

    /// The centre of the street map; without one, a square in Porto.
    CityFacts.Point centre() {
        return settings.city().centre().orElse(new CityFacts.Point(41.1496, -8.6109));
    }

    SqlCounter sqlCounter() throws IOException, SQLException {
        return SqlCounter.preloadedAt(
                part("postgresql").address(), data.secrets().get("postgresql"));
    }

    /// Counts the orders that meet an SQL condition.
    long countOrders(String condition) throws IOException, SQLException {
        String url = "jdbc:postgresql://" + part("postgresql").address() + "/order";
        try (var connection = DriverManager.getConnection(
                        url, "postgres", data.secrets().get("postgresql"));
                var statement = connection.createStatement();
                var count = statement.executeQuery("select count(*) from orders where " + condition)) {
            count.next();
            return count.getLong(1);
        }
    }

    /// The longest time for which the services' JVM has stopped all threads.
    Duration longestPause(Instant since) throws IOException {
        return Pauses.longest(
                data.root(), part(RunningPlatform.SERVICES).process().pid(), since);
    }

    /// The CPU time that the services without their JIT compilers, and PostgreSQL, have used so far.
    Duration cpuTime() throws IOException {
        ProcessHandle services = process(RunningPlatform.SERVICES);
        ProcessHandle postgres = process("postgresql");
        return Stream.concat(Stream.of(services, postgres), postgres.descendants())
                .map(CpuTimes::withEndedChildren)
                .reduce(Duration.ZERO, Duration::plus)
                .minus(CpuTimes.ofCompilers(services));
    }

    private ProcessHandle process(String name) throws IOException {
        return part(name).process().find().orElseThrow(() -> new IOException(name + " has ended"));
    }

    private PartRecord part(String name) throws IOException {
        return data.records().list().stream()
                .filter(part -> part.part().equals(name))
                .findAny()
                .orElseThrow(() -> new IOException(name + " is not running"));
    }

    /// The memory of the supervisor, and of each part with its child processes, in KiB.
    Map<String, Long> kibibytesByPart() throws IOException {
        var memory = new LinkedHashMap<String, Long>();
        memory.put("supervisor", ProcessMemory.kibibytes(supervisor.toHandle()));
        for (PartRecord part : data.records().list()) {
            long kibibytes = part.process().find().stream()
                    .flatMap(process -> Stream.concat(Stream.of(process), process.descendants()))
                    .mapToLong(ProcessMemory::kibibytes)
                    .sum();
            memory.merge(part.part().replace("-epmd", ""), kibibytes, Long::sum);
        }
        return memory;
    }

    private void stop() {
        supervisor.destroy();
        try {
            supervisor.waitFor(STOPS_WITHIN);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() throws IOException {
        stop();
        Folders.delete(data.root());
    }
}

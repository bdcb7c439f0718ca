package io.yike.cli.stack;

import io.yike.cli.DatabaseAddress;
import io.yike.cli.engine.PostgresServer;
import io.yike.cli.process.PartRecord;
import io.yike.cli.process.Ports;
import io.yike.cli.process.Supervisor;
import io.yike.cli.settings.Settings;
import io.yike.engines.Binaries;
import io.yike.engines.InstalledEngines;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Access to the databases of a data folder for a command such as `backup`, whether the city runs or not.
///
/// If it does not run, this holds the folder's lock until it is closed, and starts the folder's own PostgreSQL
/// if it has one. Missing databases are created empty.
public final class Databases implements AutoCloseable {

    private final Optional<SupervisorLock> lock;
    private final Supervisor supervisor;
    private final Ports ports = new Ports();
    private final Map<String, DatabaseAddress> byService = new LinkedHashMap<>();

    private Databases(Optional<SupervisorLock> lock, Supervisor supervisor) {
        this.lock = lock;
        this.supervisor = supervisor;
    }

    public static Databases open(Path checkout, DataFolder data, Map<String, String> environment, Narrator narrator)
            throws IOException, StartFailed {
        var databases = new Databases(SupervisorLock.take(data), new Supervisor(data.records(), narrator));
        try {
            databases.connect(new Installation(checkout), data, environment);
            return databases;
        } catch (IOException | StartFailed | RuntimeException e) {
            databases.close();
            throw e;
        }
    }

    /// The databases of an installation without a data folder, by service name. Nothing is created.
    ///
    /// @param url JDBC URL of any database on the server
    /// @param user a role that may use all databases, with its password in `YIKE_POSTGRES_PASSWORD`. Without
    ///     it, each service's own role is used, with its password in `YIKE_ORDER_DB_PASSWORD` and so on.
    public static Map<String, DatabaseAddress> onServer(
            String url, String prefix, Optional<String> user, Map<String, String> environment) throws IOException {
        if (!url.matches("jdbc:postgresql://[^/]+/\\w+.*")) {
            throw new IOException("--postgresql needs a URL such as jdbc:postgresql://HOST:5432/postgres");
        }
        var addresses = new LinkedHashMap<String, DatabaseAddress>();
        for (var service : Service.withUris()) {
            var variable = user.isPresent() ? "YIKE_POSTGRES_PASSWORD" : "YIKE_" + service.name() + "_DB_PASSWORD";
            var password = environment.get(variable);
            if (password == null) {
                throw new IOException("the variable " + variable + " is not set"
                        + (user.isPresent() ? "" : "; set it, or name a role for all databases with --user"));
            }
            var own = new PostgresServer(url, "", "").address(prefix + service.database, password);
            addresses.put(service.id, new DatabaseAddress(own.jdbcUrl(), user.orElse(own.user()), password));
        }
        return addresses;
    }

    private void connect(Installation installation, DataFolder data, Map<String, String> environment)
            throws IOException, StartFailed {
        var secrets = data.secrets();
        boolean isCity = Files.exists(data.of(Settings.FILE));
        var binaries = new Binaries(installation.cache(data), isCity ? InstalledEngines.find() : InstalledEngines.NONE);
        Postgres postgres = isCity
                ? Postgres.of(Settings.read(data.root(), environment), binaries, data, secrets, ports)
                : Postgres.local(binaries, data, secrets, ports.take(0), 1);
        if (postgres.engine().isPresent() && isCityRunning()) {
            postgres = Postgres.local(binaries, data, secrets, portOfRunningServer(data), 1);
        } else if (postgres.engine().isPresent()) {
            Leftovers.stop(data);
            Runtime.getRuntime().addShutdownHook(new Thread(supervisor::stop, "stop"));
            if (!supervisor.start(List.of(postgres.engine().get()))) {
                throw new StartFailed("PostgreSQL did not start");
            }
        }
        postgres.databases(secrets).forEach((service, address) -> byService.put(service.id, address));
    }

    private static int portOfRunningServer(DataFolder data) throws IOException, StartFailed {
        return data.records().list().stream()
                .filter(record -> record.part().equals("postgresql"))
                .map(PartRecord::address)
                .map(address -> Integer.parseInt(address.substring(address.lastIndexOf(':') + 1)))
                .findFirst()
                .orElseThrow(() -> new StartFailed("the city is starting or stopping; try again in a moment"));
    }

    /// The databases by service name, such as `order-service`. Each role owns its database.
    public Map<String, DatabaseAddress> byService() {
        return new LinkedHashMap<>(byService);
    }

    /// Whether another process runs a stack on this folder.
    public boolean isCityRunning() {
        return lock.isEmpty();
    }

    @Override
    public void close() throws IOException {
        supervisor.stop();
        ports.close();
        if (lock.isPresent()) {
            lock.get().close();
        }
    }
}

package io.yike.cli.stack;

import io.yike.cli.DatabaseAddress;
import io.yike.cli.engine.PostgresEngine;
import io.yike.cli.engine.PostgresServer;
import io.yike.cli.engine.PostgresServer.Strategy;
import io.yike.cli.process.Ports;
import io.yike.cli.settings.Setting;
import io.yike.cli.settings.Settings;
import io.yike.engines.Binaries;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;

/// The PostgreSQL that a stack uses.
///
/// @param engine the process to start; empty if the settings name a server
/// @param prefix the prefix of the names of databases and roles
/// @param description the text that tells the operator which server is used
public record Postgres(PostgresServer server, Optional<PostgresEngine> engine, String prefix, String description) {

    /// Marks a folder that used an external server. Without it, removing `postgresql.url` would silently open an empty
    /// city.
    private static final String EXTERNAL_MARKER = "postgresql.external";

    private static final int POOL = 10;
    private static final String INVALID_PASSWORD = "28P01";

    /// A server with its data in the data folder.
    public static Postgres local(Binaries binaries, DataFolder data, Secrets secrets, int port, int instances) {
        return local(binaries, data.of("postgresql"), data, secrets, port, instances);
    }

    /// A server with its data in the given folder.
    public static Postgres local(
            Binaries binaries, Path folder, DataFolder data, Secrets secrets, int port, int instances) {
        // Allows for each instance's pool and listening connections, plus some for tools.
        int connections = 60 + instances * Service.withUris().size() * (POOL + 5);
        var engine = new PostgresEngine(
                binaries, folder, data.log("postgresql"), port, secrets.get("postgresql"), connections);
        return new Postgres(engine.server(), Optional.of(engine), "", binaries.describePostgres());
    }

    /// The server that the settings name, else a local one.
    static Postgres of(Settings settings, Binaries binaries, DataFolder data, Secrets secrets, Ports ports)
            throws IOException, StartFailed {
        Optional<String> url = settings.find(Setting.POSTGRESQL);
        Path marker = data.of(EXTERNAL_MARKER);
        if (url.isEmpty()) {
            if (Files.exists(marker)) {
                throw new StartFailed("postgresql.url is not set, but this city's data is on the server at "
                        + Files.readString(marker) + ". Set it again, or delete " + marker + " to use a local one.");
            }
            return local(binaries, data, secrets, ports.take(5432), 1)
                    .withBuffers(settings.heapLimit().postgresBufferMebibytes());
        }
        if (Files.exists(data.of("postgresql"))) {
            throw new StartFailed("postgresql.url is set, but this city's data is in " + data.of("postgresql")
                    + ". To move it, back it up without that key, then restore it into a new folder with --settings.");
        }
        var server = new PostgresServer(url.get(), settings.get(Setting.POSTGRESQL_USER), secrets.get("postgresql"));
        try {
            server.check();
        } catch (SQLException e) {
            throw new StartFailed("postgresql.url: cannot use the server at " + server + ": " + e.getMessage());
        }
        Files.writeString(marker, server.toString());
        return new Postgres(
                server, Optional.empty(), settings.get(Setting.POSTGRESQL_PREFIX), server + ", from postgresql.url");
    }

    private Postgres withBuffers(int mebibytes) {
        return new Postgres(server, engine.map(local -> local.withBuffers(mebibytes)), prefix, description);
    }

    /// Creates each service's database unless it exists. The server must be running.
    public Map<Service, DatabaseAddress> databases(Secrets secrets) throws StartFailed {
        return databases(secrets, Strategy.WAL_LOG);
    }

    Map<Service, DatabaseAddress> databases(Secrets secrets, Strategy strategy) throws StartFailed {
        var databases = new EnumMap<Service, DatabaseAddress>(Service.class);
        for (var service : Service.withUris()) {
            String name = prefix + service.database;
            try {
                databases.put(
                        service,
                        server.database(name, secrets.get(service.database + "-database"), engine.isEmpty(), strategy));
            } catch (SQLException e) {
                throw new StartFailed(
                        engine.isEmpty() && INVALID_PASSWORD.equals(e.getSQLState())
                                ? "the role " + name + " has another password. If it belongs to another city, change"
                                        + " postgresql.prefix."
                                : "cannot create the database of " + service.id + ": " + e.getMessage());
            }
        }
        return databases;
    }
}

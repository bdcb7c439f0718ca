package io.yike.engines;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.postgresql.ds.PGSimpleDataSource;

/// A PostgreSQL server for a test or a benchmark. It listens on 127.0.0.1, asks for no password, and keeps no data.
public final class TemporaryPostgres implements AutoCloseable {

    private static final List<String> SETTINGS = List.of(
            "listen_addresses=127.0.0.1",
            "unix_socket_directories=",
            "timezone=UTC",
            "max_connections=400",
            "fsync=off",
            "synchronous_commit=off",
            "full_page_writes=off");

    private final TemporaryServer server;
    private final int port;

    private TemporaryPostgres(TemporaryServer server, int port) {
        this.server = server;
        this.port = port;
    }

    /// Starts an empty server, with the encoding and locale of a city's.
    ///
    /// @param settings further settings, such as `jit=off`
    public static TemporaryPostgres start(String... settings) throws IOException {
        Path programs = TemporaryServer.binaries().postgres().resolve("bin");
        Path folder = Files.createTempDirectory("yike-postgresql");
        String data = folder.resolve("data").toString();
        var user = OrdinaryUser.find();
        user.takeOwnership(folder);

        var initdb = new ArrayList<>(user.prefix());
        initdb.addAll(List.of(programs.resolve("initdb").toString(), "-D", data));
        initdb.addAll(List.of("--username=postgres", "--auth=trust", "--encoding=UTF8", "--locale=C", "--no-sync"));
        Executables.run(initdb);

        int port = TemporaryServer.freePort();
        var postgres = new ArrayList<>(user.prefix());
        postgres.addAll(List.of(programs.resolve("postgres").toString(), "-D", data, "-p", Integer.toString(port)));
        Stream.concat(SETTINGS.stream(), Stream.of(settings)).forEach(setting -> postgres.add("--" + setting));
        // QUIT is the immediate shutdown, which still releases the shared memory.
        return new TemporaryPostgres(TemporaryServer.start(postgres, folder, "QUIT"), port);
    }

    public int port() {
        return port;
    }

    /// The URL that connects to a database as the superuser.
    public String jdbcUrl(String database) {
        return "jdbc:postgresql://127.0.0.1:" + port + "/" + database + "?user=postgres";
    }

    /// Connects to the database `postgres` as the superuser.
    public DataSource dataSource() {
        var source = new PGSimpleDataSource();
        source.setUrl(jdbcUrl("postgres"));
        return source;
    }

    @Override
    public void close() {
        server.close();
    }
}

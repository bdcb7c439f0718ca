package io.yike.cli.commands;

import io.yike.cli.DatabaseAddress;
import io.yike.cli.stack.Databases;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// Names the PostgreSQL of an installation that has no data folder, such as Compose or Kubernetes.
public final class ServerOptions {

    @Option(
            names = "--postgresql",
            paramLabel = "URL",
            description = "Uses this server instead of a data folder, such as jdbc:postgresql://db:5432/postgres."
                    + " The passwords come from YIKE_ORDER_DB_PASSWORD and so on.")
    private @Nullable String url;

    @Option(
            names = "--user",
            paramLabel = "ROLE",
            description = "With --postgresql: one role for all databases. Its password is in YIKE_POSTGRES_PASSWORD.")
    private @Nullable String user;

    @Option(
            names = "--prefix",
            paramLabel = "TEXT",
            description = "With --postgresql: the prefix of the names of databases and roles (default: none).")
    private String prefix = "";

    /// The databases by service name; empty without `--postgresql`.
    public Optional<Map<String, DatabaseAddress>> databases(Map<String, String> environment) throws IOException {
        if (url == null) {
            if (user != null || !prefix.isEmpty()) {
                throw new IOException("--user and --prefix need --postgresql");
            }
            return Optional.empty();
        }
        return Optional.of(Databases.onServer(url, prefix, Optional.ofNullable(user), environment));
    }
}

package io.yike.benchmarks.orders;

import io.yike.cli.DatabaseAddress;
import io.yike.engines.Executables;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

/// The baseline for order rates: pgbench runs a fixed script of the SQL that accepts an order. The work is the same in
/// every run, so rates relative to it are comparable across machines.
final class PgbenchBaseline {

    private static final Pattern RATE = Pattern.compile("tps = ([0-9.]+) \\(without");
    private static final int CLIENTS = 16;

    private final DatabaseAddress database;
    private final Path pgbench;
    private final Path script;

    private PgbenchBaseline(DatabaseAddress database, Path pgbench, Path script) {
        this.database = database;
        this.pgbench = pgbench;
        this.script = script;
    }

    /// Creates the baseline's tables in a separate schema of the service's database.
    static PgbenchBaseline in(DatabaseAddress database, Path folder) throws IOException, SQLException {
        Path pgbench = Executables.find("pgbench")
                .orElseThrow(() -> new IOException("there is no pgbench on this machine (Debian: postgresql-contrib)"));
        try (var connection = DriverManager.getConnection(database.jdbcUrl(), database.user(), database.password());
                var statement = connection.createStatement();
                InputStream tables = resource("tables.sql")) {
            statement.execute("drop schema if exists bench cascade");
            statement.execute(new String(tables.readAllBytes(), StandardCharsets.UTF_8));
        }
        Path script = folder.resolve("accept.sql");
        try (InputStream statements = resource("accept.sql")) {
            Files.copy(statements, script, StandardCopyOption.REPLACE_EXISTING);
        }
        return new PgbenchBaseline(database, pgbench, script);
    }

    /// Runs pgbench and returns its transactions per second.
    double measure(int seconds) throws IOException, InterruptedException {
        URI address = URI.create(database.jdbcUrl().substring("jdbc:".length()));
        ProcessBuilder builder = new ProcessBuilder(List.of(
                        pgbench.toString(),
                        "--no-vacuum",
                        "--protocol=prepared",
                        "--client=" + CLIENTS,
                        "--jobs=2",
                        "--time=" + seconds,
                        "--file=" + script,
                        "--host=" + address.getHost(),
                        "--port=" + address.getPort(),
                        "--username=" + database.user(),
                        Objects.requireNonNull(address.getPath()).substring(1)))
                .redirectErrorStream(true);
        builder.environment().put("PGPASSWORD", database.password());
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        var rate = RATE.matcher(output);
        if (process.waitFor() != 0 || !rate.find()) {
            throw new IOException("pgbench failed: " + output.strip());
        }
        return Double.parseDouble(Objects.requireNonNull(rate.group(1)));
    }

    private static InputStream resource(String name) {
        return Objects.requireNonNull(PgbenchBaseline.class.getResourceAsStream(name), name);
    }
}

package io.yike.drills.drill;

import io.yike.cli.engine.Folders;
import io.yike.cli.engine.PostgresEngine;
import io.yike.engines.InstalledEngines;
import io.yike.engines.OrdinaryUser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/// A base backup and archived WAL, with the settings that docs/operate/backup.md gives.
///
/// Both are beside PostgreSQL's data folder, in which the server runs its commands.
record WalArchive(DrillRun run, PostgresEngine postgres) {

    private static final Duration WITHIN = Duration.ofMinutes(3);

    /// Turns WAL archiving on. Call it before the server's first start.
    void switchOn() throws IOException {
        postgres.prepare();
        OrdinaryUser.find()
                .takeOwnership(Files.createDirectories(postgres.folder().resolve("wal")));
        configure("""
                archive_mode = on
                archive_command = 'test ! -f ../wal/%f && cp %p ../wal/%f'
                archive_timeout = 60
                """);
    }

    void takeBaseBackup() throws IOException, InterruptedException {
        var program = InstalledEngines.find().postgres().orElseThrow().resolve("bin/pg_basebackup");
        run.processes()
                .exec(
                        List.of(
                                program.toString(),
                                "--host=127.0.0.1",
                                "--port=" + postgres.port(),
                                "--username=postgres",
                                "--checkpoint=fast",
                                "--pgdata=" + base()),
                        Map.of("PGPASSWORD", postgres.superuserPassword()),
                        WITHIN);
    }

    /// Replaces the server's data, and returns once it accepts writes.
    void recoverTo(Instant target) throws Exception {
        run.stack().retire(postgres.name());
        Folders.delete(data());
        Files.move(base(), data());
        configure("""
                restore_command = 'cp ../wal/%%f %%p'
                recovery_target_time = '%s'
                recovery_target_action = promote
                """.formatted(target.toString().replace('T', ' ').replace("Z", "+00")));
        Files.createFile(data().resolve("recovery.signal"));
        OrdinaryUser.find().takeOwnership(data());
        run.stack().resume(List.of(postgres.name()));
        run.await("PostgreSQL has left recovery", WITHIN, this::acceptsWrites);
    }

    private boolean acceptsWrites() throws SQLException {
        return ServiceQueries.read(run.addresses().database("order-service"), "SELECT pg_is_in_recovery()")
                .contains("f");
    }

    private void configure(String settings) throws IOException {
        Files.writeString(data().resolve("postgresql.auto.conf"), settings, StandardOpenOption.APPEND);
    }

    private Path data() {
        return postgres.folder().resolve("data");
    }

    private Path base() {
        return postgres.folder().resolve("base");
    }
}

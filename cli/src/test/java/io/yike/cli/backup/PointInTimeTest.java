package io.yike.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.yike.cli.DatabaseAddress;
import io.yike.cli.engine.PostgresEngine;
import io.yike.cli.process.PartRecords;
import io.yike.cli.process.Ports;
import io.yike.cli.process.Supervisor;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/// A writer raises a counter in one database after the other. At any single moment, the counters therefore fall
/// from the first database to the last, by one at most.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("extended")
class PointInTimeTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final Map<String, DatabaseAddress> oneServer = new TreeMap<>();
    private final Map<String, DatabaseAddress> twoServers = new TreeMap<>();
    private Supervisor supervisor;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        var engine = new PostgresEngine(
                TestRelease.BINARIES, folder.resolve("pg"), folder.resolve("pg.log"), new Ports().take(0), "pw", 50);
        supervisor = new Supervisor(new PartRecords(folder.resolve("run")), new Notes());
        assertThat(supervisor.start(List.of(engine))).isTrue();
        for (var name : List.of("a", "b", "c", "d")) {
            var database = engine.database(name, "pw");
            oneServer.put(name, database);
            // With another host name, the same server counts as a second server.
            var host = name.equals("a") ? "localhost" : "127.0.0.1";
            twoServers.put(name, new DatabaseAddress(database.jdbcUrl().replace("127.0.0.1", host), name, "pw"));
            try (var session = Session.open(database)) {
                session.execute("CREATE TABLE counter AS SELECT 0 AS value; CREATE TABLE import (line integer)");
                session.commit();
            }
        }
    }

    @AfterAll
    void stop() {
        supervisor.stop();
    }

    @Test
    void seesOneMomentOnOneServerWhileWritesContinue() throws Exception {
        assertOneMoment(oneServer, new Notes());
    }

    @Test
    void seesOneMomentOnSeveralServersByPausingWrites() throws Exception {
        var notes = new Notes();

        assertOneMoment(twoServers, notes);

        assertThat(notes.all()).contains("writes were paused");
    }

    @Test
    void neitherWaitsForALongImportNorPausesWritesOnOneServer() throws Exception {
        var notes = new Notes();
        try (var importing = Session.open(Objects.requireNonNull(oneServer.get("c")));
                var readers = Sessions.open(oneServer)) {
            importing.execute("INSERT INTO import VALUES (1)");

            new PointInTime(oneServer, new Activity(notes), () -> {}).enter(readers, TIMEOUT);
        }

        assertThat(notes.all()).isEmpty();
    }

    @Test
    void givesUpAndKeepsNoLockWhenWritesCannotBePaused() throws Exception {
        try (var importing = Session.open(Objects.requireNonNull(oneServer.get("c")));
                var readers = Sessions.open(twoServers);
                var writers = Sessions.open(oneServer)) {
            importing.execute("INSERT INTO import VALUES (1)");
            var pointInTime = new PointInTime(twoServers, new Activity(new Notes()), () -> {});

            assertThatThrownBy(() -> pointInTime.enter(readers, Duration.ofSeconds(1)))
                    .hasMessageContaining("run the backup again later");

            writers.execute("SET lock_timeout = '2s'; UPDATE counter SET value = value");
        }
    }

    private void assertOneMoment(Map<String, DatabaseAddress> databases, Notes notes) throws Exception {
        var done = new AtomicBoolean();
        try (var threads = Executors.newSingleThreadExecutor();
                var readers = Sessions.open(databases)) {
            var writer = threads.submit(() -> countUntil(done));
            try {
                var moments = new HashSet<List<Integer>>();
                while (moments.size() < 15 && !writer.isDone()) {
                    new PointInTime(databases, new Activity(notes), () -> {}).enter(readers, TIMEOUT);
                    var counters = new ArrayList<Integer>();
                    for (var reader : readers.byService().values()) {
                        counters.add(Integer.valueOf(
                                reader.texts("SELECT value FROM counter").getFirst()));
                    }
                    readers.rollback();
                    assertThat(counters.reversed()).isSorted();
                    assertThat(counters.getFirst() - counters.getLast()).isLessThanOrEqualTo(1);
                    moments.add(counters);
                }
            } finally {
                done.set(true);
            }
            assertThat(writer.get()).isPositive();
        }
    }

    private int countUntil(AtomicBoolean done) throws SQLException {
        int rounds = 0;
        try (var writers = Sessions.open(oneServer)) {
            for (; !done.get(); rounds++) {
                for (var writer : writers.byService().values()) {
                    writer.execute("UPDATE counter SET value = value + 1");
                    writer.commit();
                }
            }
        }
        return rounds;
    }
}

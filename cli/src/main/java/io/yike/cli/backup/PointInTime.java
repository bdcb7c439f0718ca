package io.yike.cli.backup;

import io.yike.cli.DatabaseAddress;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;

/// Opens a transaction in each of several databases so that all of them see the same moment.
///
/// PostgreSQL cannot share a snapshot between databases. But transaction ids belong to the whole server, so
/// snapshots are equal exactly if no write transaction ended between them. Taking them is retried until they
/// are, which blocks no writer. If the server is too busy for that, or the databases are on several servers,
/// writes are paused by table locks while the snapshots are taken.
final class PointInTime {

    /// The longest time for which the locks are collected. It is below PostgreSQL's `deadlock_timeout`.
    private static final Duration LONGEST_PAUSE = Duration.ofMillis(500);

    private static final Duration BETWEEN_PAUSES = Duration.ofSeconds(3);
    private static final Duration BETWEEN_TRIES = Duration.ofMillis(5);
    private static final String LOCK_NOT_AVAILABLE = "55P03";
    private static final String SNAPSHOT = "SELECT pg_current_snapshot()";

    private final Map<String, DatabaseAddress> databases;
    private final Activity activity;
    private final Companion companion;

    /// A callback that records state outside the databases when the snapshots are taken. After retries, only its
    /// last call counts.
    @FunctionalInterface
    interface Companion {
        void mark() throws IOException;
    }

    PointInTime(Map<String, DatabaseAddress> databases, Activity activity, Companion companion) {
        this.databases = databases;
        this.activity = activity;
        this.companion = companion;
    }

    /// Opens a read-only transaction in each session, so that all see the same point in time.
    ///
    /// @param readers one session per database, with no transaction open
    void enter(Sessions readers, Duration giveUpAfter) throws SQLException, IOException {
        readers.execute("SET SESSION CHARACTERISTICS AS TRANSACTION ISOLATION LEVEL REPEATABLE READ, READ ONLY");
        readers.commit();
        boolean oneServer = isOneServer();
        long start = System.nanoTime();
        long waitingSince = start;
        boolean pauseIsDue = !oneServer;
        while (!(pauseIsDue ? withWritesPaused(readers) : oneServer && betweenCommits(readers))) {
            readers.rollback();
            activity.checkCancelled();
            if (hasPassed(giveUpAfter, start)) {
                throw new IOException(
                        "the databases were written to without a break for %d s, perhaps by a long import;"
                                        .formatted(giveUpAfter.toSeconds())
                                + " run the backup again later");
            }
            if (pauseIsDue) {
                waitingSince = System.nanoTime();
                activity.note("the databases are busy; waiting for a moment between writes");
            }
            LockSupport.parkNanos(BETWEEN_TRIES.toNanos());
            pauseIsDue = hasPassed(BETWEEN_PAUSES, waitingSince);
        }
    }

    private boolean isOneServer() {
        return databases.values().stream()
                        .map(address -> address.jdbcUrl().replaceFirst("(//[^/]*)/.*", "$1"))
                        .distinct()
                        .count()
                == 1;
    }

    private boolean betweenCommits(Sessions readers) throws SQLException, IOException {
        var snapshots = new HashSet<String>();
        boolean marked = false;
        for (var reader : readers.byService().values()) {
            snapshots.addAll(reader.texts(SNAPSHOT));
            if (snapshots.size() > 1) {
                return false;
            }
            if (!marked) {
                companion.mark();
                marked = true;
            }
        }
        return true;
    }

    /// Takes the snapshots while table locks pause all writes. Each database is locked completely or not at all,
    /// and without waiting, so no deadlock can arise.
    private boolean withWritesPaused(Sessions readers) throws SQLException, IOException {
        record Lock(Session session, String statement) {}
        try (var lockers = Sessions.open(databases)) {
            var missing = new ArrayDeque<Lock>();
            for (var locker : lockers.byService().values()) {
                var tables = locker.tables();
                if (!tables.isEmpty()) {
                    missing.add(new Lock(locker, "LOCK " + Session.quote(tables) + " IN SHARE MODE NOWAIT"));
                }
            }
            // If this process is suspended while it holds the locks, the server releases them.
            lockers.execute("SET idle_in_transaction_session_timeout = '3s'");
            lockers.commit();
            long start = System.nanoTime();
            while (!missing.isEmpty()) {
                if (hasPassed(LONGEST_PAUSE, start)) {
                    return false;
                }
                var lock = missing.remove();
                if (!tryLock(lock.session(), lock.statement())) {
                    missing.add(lock);
                    LockSupport.parkNanos(BETWEEN_TRIES.toNanos());
                }
            }
            readers.execute(SNAPSHOT);
            companion.mark();
            // Fails if a connection, and with it a lock, was lost before the last snapshot.
            lockers.commit();
            activity.note("writes were paused for %d ms"
                    .formatted(Duration.ofNanos(System.nanoTime() - start).toMillis()));
            return true;
        }
    }

    private static boolean tryLock(Session session, String statement) throws SQLException {
        try {
            session.execute(statement);
            return true;
        } catch (SQLException e) {
            if (!LOCK_NOT_AVAILABLE.equals(e.getSQLState())) {
                throw e;
            }
            session.rollback();
            return false;
        }
    }

    private static boolean hasPassed(Duration duration, long sinceNanos) {
        return System.nanoTime() - sinceNanos > duration.toNanos();
    }
}

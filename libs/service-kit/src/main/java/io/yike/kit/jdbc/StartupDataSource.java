package io.yike.kit.jdbc;

import java.security.GeneralSecurityException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.jdbc.datasource.DelegatingDataSource;

/// Makes the thread that starts a service wait for an unavailable database. Requests and background loops do not wait,
/// and a wrong password or certificate fails at once.
public final class StartupDataSource extends DelegatingDataSource {

    private static final Logger log = LoggerFactory.getLogger(StartupDataSource.class);
    private static final Duration LONGEST_WAIT = Duration.ofMinutes(10);
    private static final Duration RETRY_DELAY = Duration.ofMillis(500);
    private static final int ATTEMPTS_PER_LOG_LINE = 20;
    private static final String UNKNOWN_DATABASE = "3D000";

    /// The SQLSTATE for an empty password, and for a server without the required TLS.
    private static final String REJECTED = "08004";

    private volatile @Nullable Thread starting = Thread.currentThread();

    /// Wraps the data source. Call it on the thread that starts the service.
    public StartupDataSource(DataSource target) {
        super(target);
    }

    void endStartup() {
        starting = null;
    }

    @Override
    public Connection getConnection() throws SQLException {
        return Thread.currentThread().equals(starting) ? awaitConnection() : super.getConnection();
    }

    private Connection awaitConnection() throws SQLException {
        long deadline = System.nanoTime() + LONGEST_WAIT.toNanos();
        for (int attempt = 0; ; attempt++) {
            try {
                return super.getConnection();
            } catch (SQLException failure) {
                if (!isTemporary(failure) || System.nanoTime() - deadline > 0 || isStopping()) {
                    throw failure;
                }
                if (attempt % ATTEMPTS_PER_LOG_LINE == 0) {
                    Throwable cause = failure.getCause();
                    log.warn(
                            "Waiting for PostgreSQL: {}{}",
                            failure.getMessage(),
                            cause == null ? "" : " (" + cause + ")");
                }
                LockSupport.parkNanos(RETRY_DELAY.toNanos());
            }
        }
    }

    private static boolean isTemporary(SQLException failure) {
        String state = failure.getSQLState();
        if (state == null) {
            return failure instanceof SQLTransientConnectionException;
        }
        boolean isMisconfigured = state.equals(REJECTED)
                || NestedExceptionUtils.getRootCause(failure) instanceof GeneralSecurityException;
        return !isMisconfigured && (RetryableSqlStates.is(failure) || state.equals(UNKNOWN_DATABASE));
    }

    /// Detects SIGTERM. Spring's shutdown hook waits for the start to end, so it cannot end this wait.
    private static boolean isStopping() {
        try {
            Runtime.getRuntime().removeShutdownHook(Thread.currentThread());
            return Thread.currentThread().isInterrupted();
        } catch (IllegalStateException shuttingDown) {
            return true;
        }
    }
}

package io.yike.kit.jdbc;

import com.zaxxer.hikari.SQLExceptionOverride;
import java.sql.SQLException;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The SQLSTATEs by which PostgreSQL says that the same statement may succeed elsewhere or later.
///
/// After a failover the former primary may live on as a standby. Connections to it stay valid and refuse every write,
/// so the pool must let go of them: it makes an instance of this class to ask.
public final class RetryableSqlStates implements SQLExceptionOverride {

    /// This server can no longer do it: it only reads, or is shutting down or starting.
    private static final Set<String> ELSEWHERE = Set.of("25006", "57P01", "57P02", "57P03");

    /// Serialization failure, deadlock, lock not available, too many connections.
    private static final Set<String> LATER = Set.of("40001", "40P01", "55P03", "53300");

    public static boolean is(SQLException failure) {
        String state = failure.getSQLState();
        return state != null && (state.startsWith("08") || ELSEWHERE.contains(state) || LATER.contains(state));
    }

    /// Whether one of the causes is such an exception.
    public static boolean isBehind(Throwable failure) {
        for (@Nullable Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof SQLException sql && is(sql)) {
                return true;
            }
        }
        return false;
    }

    @java.lang.Override
    public SQLExceptionOverride.Override adjudicate(SQLException failure) {
        String state = failure.getSQLState();
        return state != null && ELSEWHERE.contains(state)
                ? SQLExceptionOverride.Override.MUST_EVICT
                : SQLExceptionOverride.Override.CONTINUE_EVICT;
    }
}

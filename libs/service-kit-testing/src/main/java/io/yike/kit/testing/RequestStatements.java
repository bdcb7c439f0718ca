package io.yike.kit.testing;

import io.yike.kit.trace.RequestIds;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.MDC;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Records the SQL of chosen requests. It knows a request by its id, so the service's background work is left out.
record RequestStatements(JdbcClient jdbc) implements JdbcClient {

    private static final Map<String, List<String>> BY_REQUEST = new ConcurrentHashMap<>();

    static void watch(String requestId) {
        BY_REQUEST.put(requestId, new CopyOnWriteArrayList<>());
    }

    /// Stops watching the request, and returns its statements.
    static List<String> take(String requestId) {
        return Objects.requireNonNull(BY_REQUEST.remove(requestId));
    }

    @Override
    public StatementSpec sql(String sql) {
        List<String> statements = BY_REQUEST.get(Objects.requireNonNullElse(MDC.get(RequestIds.MDC_KEY), ""));
        if (statements != null) {
            statements.add(sql);
        }
        return jdbc.sql(sql);
    }
}

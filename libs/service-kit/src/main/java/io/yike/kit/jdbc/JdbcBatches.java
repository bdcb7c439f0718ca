package io.yike.kit.jdbc;

import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.springframework.jdbc.core.namedparam.NamedParameterJdbcTemplate;
import org.springframework.jdbc.core.namedparam.SqlParameterSource;

/// Runs one statement for many rows, which `JdbcClient` cannot do. Like the services' `JdbcClient`, it keeps
/// [DeferredWrites] and [LockedRows] consistent with the statement.
public final class JdbcBatches {

    /// The driver keeps a whole batch in memory, at several times the size of its values.
    private static final int ROWS_AT_ONCE = 1_000;

    private final NamedParameterJdbcTemplate template;

    JdbcBatches(NamedParameterJdbcTemplate template) {
        this.template = template;
    }

    public void batchUpdate(String sql, Stream<? extends SqlParameterSource> rows) {
        FlushingJdbcClient.prepareFor(sql);
        rows.gather(Gatherers.windowFixed(ROWS_AT_ONCE))
                .forEachOrdered(batch -> template.batchUpdate(sql, batch.toArray(SqlParameterSource[]::new)));
    }
}

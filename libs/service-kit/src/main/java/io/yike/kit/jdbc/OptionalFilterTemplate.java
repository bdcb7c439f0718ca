package io.yike.kit.jdbc;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGStatement;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.jdbc.core.ParameterDisposer;
import org.springframework.jdbc.core.PreparedStatementCreator;
import org.springframework.jdbc.core.PreparedStatementCreatorFactory;
import org.springframework.jdbc.core.SqlProvider;
import org.springframework.jdbc.core.namedparam.NamedParameterJdbcTemplate;
import org.springframework.jdbc.core.namedparam.SqlParameterSource;
import org.springframework.util.ConcurrentLruCache;

/// Makes PostgreSQL plan a statement with an optional filter, `:x is null or …`, for each call.
///
/// After a few calls, PostgreSQL may give a prepared statement one generic plan for all values. That plan
/// can use no index for an optional filter, so it reads the whole table. Other statements stay prepared.
final class OptionalFilterTemplate extends NamedParameterJdbcTemplate {

    /// Matches an optional filter, such as `:x is null or`, `:x::uuid is null or` and `CAST(:x AS uuid) IS NULL
    /// OR`.
    private static final Pattern OPTIONAL_FILTER =
            Pattern.compile(":\\w+(?:\\[])?(?i:(?: as \\w+(?:\\[])?\\))? is null\\s+or\\b)");

    private final ConcurrentLruCache<String, Boolean> hasOptionalFilter = new ConcurrentLruCache<>(
            DEFAULT_CACHE_LIMIT, sql -> OPTIONAL_FILTER.matcher(sql).find());

    OptionalFilterTemplate(JdbcOperations jdbc) {
        super(jdbc);
    }

    @Override
    protected PreparedStatementCreator getPreparedStatementCreator(
            String sql, SqlParameterSource parameters, @Nullable Consumer<PreparedStatementCreatorFactory> customizer) {
        PreparedStatementCreator creator = super.getPreparedStatementCreator(sql, parameters, customizer);
        return hasOptionalFilter.get(sql) ? new PlannedForEachCall(creator) : creator;
    }

    private record PlannedForEachCall(PreparedStatementCreator creator)
            implements PreparedStatementCreator, SqlProvider, ParameterDisposer {

        @Override
        public PreparedStatement createPreparedStatement(Connection connection) throws SQLException {
            PreparedStatement statement = creator.createPreparedStatement(connection);
            statement.unwrap(PGStatement.class).setPrepareThreshold(0);
            return statement;
        }

        @Override
        public @Nullable String getSql() {
            return creator instanceof SqlProvider provider ? provider.getSql() : null;
        }

        @Override
        public void cleanupParameters() {
            if (creator instanceof ParameterDisposer disposer) {
                disposer.cleanupParameters();
            }
        }
    }
}

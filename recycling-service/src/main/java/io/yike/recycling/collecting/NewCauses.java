package io.yike.recycling.collecting;

import io.yike.kit.jdbc.Row;
import io.yike.kit.wire.WireValues;
import io.yike.recycling.RecyclingSettings;
import io.yike.recycling.collecting.domain.Cause;
import java.sql.Types;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Finds the reasons for emptying bins that no open job has yet, and stores the forecasts behind them.
@Repository
class NewCauses {

    /// A bin that a crew refused gets no new job from its sensor for this long, so that an operator can check it first.
    private static final Duration PAUSE_AFTER_REFUSAL = Duration.ofHours(24);

    /// The bins that are filling by a current reading of a trusted sensor, taken after the last visit.
    private static final String FILLING = """
            SELECT s.bin_id, s.fill_percent, f.computed_at, f.full_at
            FROM bin_state s LEFT JOIN bin_forecast f USING (bin_id)
                LEFT JOIN device d ON d.bin_id = s.bin_id AND d.retired_at IS NULL
                LEFT JOIN sensor_network n USING (network_id)
            WHERE s.fill_percent >= :filling
              AND s.filled_at + make_interval(secs => coalesce(60 * n.stale_after_minutes, :staleAfter)) >= :now
              AND NOT EXISTS (SELECT FROM stuck_alarm a WHERE a.bin_id = s.bin_id AND a.cleared_at IS NULL)
              AND NOT EXISTS (
                  SELECT FROM collection_job_bin b JOIN recycling_job j USING (job_id)
                  WHERE b.bin_id = s.bin_id
                    AND ((j.state = 'collected' AND j.ended_at >= s.filled_at)
                         OR (j.state = 'refused' AND j.ended_at >= s.filled_at - make_interval(secs => :refusedFor))))""";

    private final JdbcClient jdbc;
    private final RecyclingSettings settings;

    NewCauses(JdbcClient jdbc, RecyclingSettings settings) {
        this.jdbc = jdbc;
        this.settings = settings;
    }

    record NewCause(UUID binId, Cause cause) {}

    /// Lists the filling bins whose forecast is missing or outdated, the oldest first.
    List<UUID> listToForecast(Instant now, int limit) {
        return filling("""
                SELECT bin_id FROM (%s) AS filling
                WHERE fill_percent < :full AND (computed_at IS NULL OR computed_at < :forecastSince)
                ORDER BY computed_at NULLS FIRST, bin_id LIMIT :limit
                """.formatted(FILLING), now)
                .param("limit", limit)
                .query(Row.to(row -> row.uuid("bin_id")))
                .list();
    }

    /// Lists the causes. A silent sensor sends a crew once a day, unless its bin has a schedule. A calendar that has
    /// not counted the last visit yet gives no cause.
    List<NewCause> list(Instant now) {
        var collecting = settings.collecting();
        return filling("""
                WITH open AS MATERIALIZED (
                    SELECT b.bin_id, unnest(b.causes) AS cause
                    FROM recycling_job j JOIN collection_job_bin b USING (job_id) WHERE j.state = 'open')
                SELECT * FROM (
                    SELECT bin_id, CASE WHEN fill_percent >= :full THEN 'full' ELSE 'soon_full' END AS cause
                    FROM (%s) AS filling
                    WHERE fill_percent >= :full OR (computed_at >= :forecastSince AND full_at <= :soon)
                    UNION ALL
                    SELECT a.bin_id, 'sensor_silent' FROM silent_alarm a LEFT JOIN bin_state s USING (bin_id)
                    WHERE a.cleared_at IS NULL AND coalesce(s.filled_at, a.raised_at) < :silentSince
                      AND NOT EXISTS (SELECT FROM bin_calendar c WHERE c.bin_id = a.bin_id)
                      AND NOT EXISTS (
                          SELECT FROM collection_job_bin b JOIN recycling_job j USING (job_id)
                          WHERE b.bin_id = a.bin_id
                            AND (j.state = 'open' OR (j.state <> 'void' AND j.ended_at > :now::timestamptz - interval '1 day')))
                    UNION ALL
                    SELECT bin_id, 'scheduled' FROM bin_calendar JOIN recycling_bin USING (bin_id)
                    WHERE next_visit <= :day AND counted_at IS NOT DISTINCT FROM greatest(emptied_at, refused_at)
                ) AS found
                WHERE NOT EXISTS (SELECT FROM open WHERE open.bin_id = found.bin_id AND open.cause = found.cause)
                ORDER BY bin_id
                """.formatted(FILLING), now)
                .param("soon", Row.utc(now.plus(collecting.lookAhead())))
                .param("silentSince", Row.utc(now.minus(collecting.visitSilentAfter())))
                .param("day", LocalDate.ofInstant(now, settings.zone()))
                .query(Row.to(
                        row -> new NewCause(row.uuid("bin_id"), WireValues.constant(Cause.class, row.text("cause")))))
                .list();
    }

    private JdbcClient.StatementSpec filling(String sql, Instant now) {
        return jdbc.sql(sql)
                .param(
                        "filling",
                        Math.min(
                                settings.collecting().filling(),
                                settings.collecting().full()))
                .param("full", settings.collecting().full())
                .param("now", Row.utc(now))
                .param("staleAfter", settings.telemetry().staleAfter().toSeconds())
                .param("forecastSince", Row.utc(now.minus(settings.collecting().forecastEvery())))
                .param("refusedFor", PAUSE_AFTER_REFUSAL.toSeconds());
    }

    void saveForecast(UUID binId, Instant computedAt, @Nullable Instant fullAt) {
        jdbc.sql("""
                INSERT INTO bin_forecast (bin_id, computed_at, full_at) VALUES (:binId, :computedAt, :fullAt)
                ON CONFLICT (bin_id) DO UPDATE SET computed_at = excluded.computed_at, full_at = excluded.full_at
                """)
                .param("binId", binId)
                .param("computedAt", Row.utc(computedAt))
                .param("fullAt", fullAt == null ? null : Row.utc(fullAt), Types.TIMESTAMP_WITH_TIMEZONE)
                .update();
    }
}

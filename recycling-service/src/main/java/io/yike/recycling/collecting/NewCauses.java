package io.yike.recycling.collecting;

import io.yike.kit.jdbc.Row;
import io.yike.kit.wire.WireValues;
import io.yike.recycling.RecyclingSettings;
import io.yike.recycling.collecting.domain.Cause;
import io.yike.recycling.collecting.domain.Fleet;
import io.yike.recycling.collecting.domain.NextChance;
import io.yike.recycling.points.domain.CityMaterial;
import io.yike.recycling.telemetry.Readings;
import io.yike.recycling.telemetry.domain.BinState;
import io.yike.recycling.telemetry.domain.FillRules;
import java.sql.Types;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Finds the reasons for emptying bins that no open job has yet, and stores the forecasts behind them.
@Repository
class NewCauses {

    /// The bins that are filling by a current reading, taken after the last visit.
    private static final String FILLING = """
            SELECT bin_id, material_code, fill_percent, f.computed_at, f.full_at,
                f.reading_at IS NOT DISTINCT FROM s.filled_at AS is_forecast
            FROM (%s) AS s JOIN recycling_bin bin USING (bin_id) LEFT JOIN bin_forecast f USING (bin_id)
            WHERE fill_percent >= :filling AND s.filled_at > coalesce(greatest(emptied_at, refused_at), '-infinity')""".formatted(Readings.CURRENT_LEVELS);

    private final JdbcClient jdbc;
    private final RecyclingSettings settings;

    NewCauses(JdbcClient jdbc, RecyclingSettings settings) {
        this.jdbc = jdbc;
        this.settings = settings;
    }

    record NewCause(UUID binId, Cause cause) {}

    /// Lists the bins with a reading that has no forecast yet, the fullest first. A bin that is far from needing a crew
    /// gets one less often.
    List<UUID> listToForecast(Fleet fleet, Instant now, int limit) {
        return filling("""
                        SELECT bin_id FROM (%s) AS filling
                        WHERE NOT is_forecast
                            AND (computed_at IS NULL OR computed_at < :forecastSince OR fill_percent >= :full OR full_at <= :soon)
                        ORDER BY fill_percent DESC, bin_id LIMIT :limit
                        """, fleet, now)
                .param("forecastSince", Row.utc(now.minus(settings.collecting().forecastEvery())))
                .param("limit", limit)
                .query(Row.to(row -> row.uuid("bin_id")))
                .list();
    }

    List<NewCause> list(Fleet fleet, Instant now) {
        return Stream.concat(listOfLevels(fleet, now).stream(), listOfTime(now).stream())
                .sorted(Comparator.comparing(NewCause::binId))
                .toList();
    }

    /// A reading below the limit waits for its forecast.
    private List<NewCause> listOfLevels(Fleet fleet, Instant now) {
        FillRules rules = settings.collecting().fillRules();
        Function<String, NextChance> chances = fleet.nextChances(rules, now, settings.zone());
        return filling("""
                        SELECT filling.*, coalesce(open.causes, '{}') AS causes FROM (%s) AS filling LEFT JOIN (
                            SELECT bin_id, causes FROM recycling_job j JOIN collection_job_bin b USING (job_id)
                            WHERE j.state = 'open') AS open USING (bin_id)
                        WHERE fill_percent >= :limit OR (is_forecast AND (fill_percent >= :full OR full_at <= :soon))
                        """, fleet, now)
                .param("limit", rules.limit())
                .query(Row.to(row -> {
                    UUID binId = row.uuid("bin_id");
                    List<String> known = row.texts("causes");
                    return chances.apply(row.text("material_code"))
                            .cause(
                                    row.real("fill_percent"),
                                    row.findInstant("full_at").orElse(null))
                            .filter(cause -> !known.contains(WireValues.wireValue(cause)))
                            .map(cause -> new NewCause(binId, cause));
                }))
                .list()
                .stream()
                .flatMap(Optional::stream)
                .toList();
    }

    /// A silent sensor sends a crew once a day, unless its bin has a schedule. A calendar that has not counted the last
    /// visit yet gives no cause.
    private List<NewCause> listOfTime(Instant now) {
        return jdbc.sql("""
                        WITH open AS MATERIALIZED (
                            SELECT b.bin_id, unnest(b.causes) AS cause
                            FROM recycling_job j JOIN collection_job_bin b USING (job_id) WHERE j.state = 'open')
                        SELECT * FROM (
                            SELECT a.bin_id, 'sensor_silent' AS cause FROM silent_alarm a LEFT JOIN bin_state s USING (bin_id)
                            WHERE a.cleared_at IS NULL AND coalesce(s.filled_at, a.raised_at) < :silentSince
                                AND NOT EXISTS (SELECT FROM bin_calendar c WHERE c.bin_id = a.bin_id)
                                AND NOT EXISTS (
                                    SELECT FROM collection_job_bin b JOIN recycling_job j USING (job_id)
                                    WHERE b.bin_id = a.bin_id AND (j.state = 'open'
                                        OR (j.state <> 'void' AND j.ended_at > :now::timestamptz - interval '1 day')))
                            UNION ALL
                            SELECT bin_id, 'scheduled' FROM bin_calendar JOIN recycling_bin USING (bin_id)
                            WHERE next_visit <= :day AND counted_at IS NOT DISTINCT FROM greatest(emptied_at, refused_at)
                        ) AS found
                        WHERE NOT EXISTS (SELECT FROM open WHERE open.bin_id = found.bin_id AND open.cause = found.cause)
                        """)
                .param("now", Row.utc(now))
                .param("silentSince", Row.utc(now.minus(settings.collecting().visitSilentAfter())))
                .param("day", LocalDate.ofInstant(now, settings.zone()))
                .query(Row.to(
                        row -> new NewCause(row.uuid("bin_id"), WireValues.constant(Cause.class, row.text("cause")))))
                .list();
    }

    /// @param sql has `%s` for [#FILLING], and may use `:soon`, the latest next chance of any material
    private JdbcClient.StatementSpec filling(String sql, Fleet fleet, Instant now) {
        FillRules rules = settings.collecting().fillRules();
        Instant soon = fleet.materials().stream()
                .map(CityMaterial::code)
                .map(fleet.nextChances(rules, now, settings.zone()))
                .map(NextChance::withMargin)
                .max(Comparator.naturalOrder())
                .orElse(now);
        return jdbc.sql(sql.formatted(FILLING))
                .param("filling", Math.min(rules.filling(), rules.full()))
                .param("full", rules.full())
                .param("soon", Row.utc(soon))
                .param("now", Row.utc(now))
                .param("staleAfter", settings.telemetry().staleAfter().toSeconds());
    }

    /// @param limitAt null if the bin has too short a history
    void saveForecast(BinState state, Instant computedAt, @Nullable Instant limitAt) {
        jdbc.sql("""
                        INSERT INTO bin_forecast (bin_id, reading_at, computed_at, full_at)
                        VALUES (:binId, :readingAt, :computedAt, :limitAt)
                        ON CONFLICT (bin_id) DO UPDATE
                        SET reading_at = excluded.reading_at, computed_at = excluded.computed_at, full_at = excluded.full_at
                        """)
                .param("binId", state.binId())
                .param("readingAt", Row.utc(Objects.requireNonNull(state.filledAt())))
                .param("computedAt", Row.utc(computedAt))
                .param("limitAt", limitAt == null ? null : Row.utc(limitAt), Types.TIMESTAMP_WITH_TIMEZONE)
                .update();
    }
}

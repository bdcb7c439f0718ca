package io.yike.recycling.adapter;

import io.yike.contracts.recycling.model.PointLevelJson;
import io.yike.contracts.recycling.model.PointOrderJson;
import io.yike.kit.jdbc.Row;
import io.yike.kit.page.Cursor;
import io.yike.kit.wire.WireValues;
import io.yike.recycling.RecyclingSettings;
import io.yike.recycling.points.domain.Material;
import io.yike.recycling.telemetry.Readings;
import java.sql.Types;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Finds the active recycling points for one page of a list.
@Repository
class PointSearch {

    /// The SQL for a text in lower case, without accents.
    private static final String FOLDED =
            "regexp_replace(lower(normalize(%s, NFKD) COLLATE pg_c_utf8), '[\\u0300-\\u036f]', '', 'g')";

    private final JdbcClient jdbc;
    private final RecyclingSettings settings;
    private final Clock clock;

    PointSearch(JdbcClient jdbc, RecyclingSettings settings, Clock clock) {
        this.jdbc = jdbc;
        this.settings = settings;
        this.clock = clock;
    }

    /// @param words all of them are in a point's names
    /// @param withResidentsOnly whether points for one building's residents are included
    record Filter(
            @Nullable Material material,
            String words,
            @Nullable PointLevelJson level,
            boolean withResidentsOnly) {}

    record Found(UUID pointId, Instant registeredAt) {}

    /// @param after only for the order `newest`, when it is not reversed
    List<Found> list(Filter filter, PointOrderJson order, boolean isReversed, @Nullable Cursor after, int limit) {
        return jdbc.sql("""
                        SELECT point_id, registered_at FROM recycling_point p
                            LEFT JOIN (
                                SELECT point_id, max(fill_percent) AS fill FROM (%s) AS level JOIN recycling_bin USING (bin_id)
                                WHERE :needsLevels AND removed_at IS NULL GROUP BY point_id) AS levels USING (point_id)
                            LEFT JOIN (
                                SELECT point_id, min(next_visit) AS visit FROM bin_calendar JOIN recycling_bin USING (bin_id)
                                WHERE :needsVisits GROUP BY point_id) AS visits USING (point_id)
                        WHERE retired_at IS NULL AND (:withResidentsOnly OR NOT residents_only)
                            AND (:material::text IS NULL OR point_id IN (
                                SELECT point_id FROM recycling_bin WHERE material = :material AND removed_at IS NULL))
                            AND NOT EXISTS (SELECT FROM unnest(:words::text[]) AS word WHERE strpos(%s, %s) = 0)
                            AND CASE :level::text WHEN 'nearly_full' THEN fill >= :full
                                WHEN 'no_reading' THEN fill IS NULL AND point_id IN (
                                    SELECT point_id FROM device JOIN recycling_bin USING (bin_id) WHERE retired_at IS NULL)
                                ELSE true END
                            AND (:afterId::uuid IS NULL OR (registered_at, point_id) < (:afterAt, :afterId))
                        ORDER BY %s LIMIT :limit
                        """.formatted(
                                Readings.CURRENT_LEVELS,
                                FOLDED.formatted("concat(name, ' ', second_name)"),
                                FOLDED.formatted("word"),
                                orderBy(order, isReversed)))
                .param("needsLevels", filter.level() != null || order == PointOrderJson.FULLEST)
                .param("needsVisits", order == PointOrderJson.NEXT_VISIT)
                .param("withResidentsOnly", filter.withResidentsOnly())
                .param("material", filter.material() == null ? null : WireValues.wireValue(filter.material()))
                .param(
                        "words",
                        Stream.of(filter.words().split("\\s+", -1))
                                .filter(word -> !word.isEmpty())
                                .toArray(String[]::new))
                .param("level", filter.level() == null ? null : filter.level().getValue())
                .param("full", settings.collecting().full())
                .param("now", Row.utc(clock.instant()))
                .param("staleAfter", settings.telemetry().staleAfter().toSeconds())
                .param("afterId", after == null ? null : after.id())
                .param("afterAt", after == null ? null : Row.utc(after.at()), Types.TIMESTAMP_WITH_TIMEZONE)
                .param("limit", limit)
                .query(Row.to(row -> new Found(row.uuid("point_id"), row.instant("registered_at"))))
                .list();
    }

    private static String orderBy(PointOrderJson order, boolean isReversed) {
        String up = isReversed ? " DESC NULLS LAST" : " NULLS LAST";
        String down = isReversed ? " NULLS LAST" : " DESC NULLS LAST";
        return switch (order) {
            case NEWEST -> "registered_at" + down + ", point_id" + down;
            // "Point 2" comes before "Point 10".
            case NAME ->
                Stream.of(
                                FOLDED.formatted("rtrim(name, '0123456789')"),
                                "length(name)",
                                "name COLLATE pg_c_utf8",
                                "point_id")
                        .map(key -> key + up)
                        .collect(Collectors.joining(", "));
            case FULLEST -> "fill" + down + ", point_id";
            case NEXT_VISIT -> "visit" + up + ", point_id";
        };
    }
}

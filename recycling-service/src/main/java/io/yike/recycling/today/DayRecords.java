package io.yike.recycling.today;

import io.yike.kit.jdbc.Row;
import io.yike.kit.wire.WireValues;
import io.yike.recycling.collecting.domain.Cause;
import io.yike.recycling.collecting.domain.CityDay;
import io.yike.recycling.collecting.domain.Unplanned;
import io.yike.recycling.schedules.domain.VisitDays;
import io.yike.travel.Coordinate;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Reads the day's bins, jobs and stops.
@Repository
class DayRecords {

    /// An active bin.
    ///
    /// @param calendar null without a schedule
    /// @param isCovered whether a schedule or a device can make it due
    record StreetBin(
            UUID pointId,
            Coordinate place,
            Instant registeredAt,
            String materialCode,
            int litres,
            boolean isCovered,
            @Nullable Calendar calendar) {}

    record Calendar(VisitDays days, LocalDate nextVisit) {}

    record UnplannedPickup(UUID pickupId, Unplanned why, Instant raisedAt) {}

    private final JdbcClient jdbc;

    DayRecords(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    List<StreetBin> listStreetBins() {
        return jdbc.sql("""
                SELECT b.point_id, p.latitude, p.longitude, p.registered_at, b.material_code, b.volume_litres,
                    c.weekdays, c.every_weeks, c.week, c.next_visit::text AS next_visit,
                    coalesce(b.schedule, m.schedule) IS NOT NULL
                        OR EXISTS (SELECT FROM device d WHERE d.bin_id = b.bin_id AND d.retired_at IS NULL) AS covered
                FROM recycling_bin b JOIN recycling_point p USING (point_id) JOIN material m ON m.code = b.material_code
                    LEFT JOIN bin_calendar c ON c.bin_id = b.bin_id
                WHERE b.removed_at IS NULL AND p.retired_at IS NULL
                """)
                .query(Row.to(row -> new StreetBin(
                        row.uuid("point_id"),
                        new Coordinate(row.real("latitude"), row.real("longitude")),
                        row.instant("registered_at"),
                        row.text("material_code"),
                        row.integer("volume_litres"),
                        row.flag("covered"),
                        calendar(row))))
                .list();
    }

    private static @Nullable Calendar calendar(Row row) throws SQLException {
        return row.findText("next_visit").isEmpty()
                ? null
                : new Calendar(
                        VisitDays.of(row.integer("weekdays"), row.integer("every_weeks"), row.integer("week")),
                        LocalDate.parse(row.text("next_visit")));
    }

    /// Lists each bin once, the most urgent first. A bin that is due again after today's emptying is listed as due.
    List<DayBin> listDayBins(CityDay today, Instant now) {
        return jdbc.sql("""
                SELECT * FROM (
                    SELECT DISTINCT ON (b.bin_id) b.bin_id, j.point_id, b.material_code, j.raised_at, j.urgency,
                        jb.main_cause AS cause,
                        CASE WHEN j.state = 'collected' THEN 'emptied'
                             WHEN s.stop_id IS NOT NULL THEN 'on_route'
                             WHEN j.unplanned <> 'awaits_unloading' AND j.not_before <= :now THEN 'unplanned'
                             ELSE 'later_today' END AS state,
                        j.unplanned, f.fill_percent,
                        CASE WHEN j.state = 'open' AND c.next_visit < :day THEN c.next_visit::text END AS late_since,
                        CASE WHEN j.state = 'open' AND j.not_before > :now THEN j.not_before END AS retry_at,
                        CASE WHEN j.state = 'open' AND j.not_before > j.raised_at THEN (
                                    SELECT reason FROM stop tried WHERE tried.job_id = j.job_id AND tried.state = 'finished'
                                    ORDER BY finished_at DESC LIMIT 1) END AS failure,
                                coalesce(s.crew_id, l.crew_id) AS crew_id,
                        coalesce(j.ended_at, s.planned_at, l.expected_at) AS visit_at
                    FROM recycling_job j
                        JOIN collection_job_bin jb ON jb.job_id = j.job_id
                        JOIN recycling_bin b ON b.bin_id = jb.bin_id
                        LEFT JOIN stop s ON s.job_id = j.job_id AND s.state IN ('planned', 'arrived')
                        LEFT JOIN later_job l ON l.job_id = j.job_id AND j.state = 'open'
                        LEFT JOIN bin_calendar c ON c.bin_id = b.bin_id
                        LEFT JOIN bin_state f ON f.bin_id = b.bin_id
                            AND jb.main_cause IN ('full', 'soon_full')
                    WHERE j.state = 'open' OR (j.state = 'collected' AND j.ended_at >= :dayStart)
                    ORDER BY b.bin_id, j.ended_at DESC NULLS FIRST) AS bins
                ORDER BY urgency DESC, visit_at, bin_id
                """)
                .param("now", Row.utc(now))
                .param("day", today.day())
                .param("dayStart", Row.utc(today.at(0)))
                .query(Row.to(DayRecords::dayBin))
                .list();
    }

    private static DayBin dayBin(Row row) throws SQLException {
        DayBin.State state = WireValues.constant(DayBin.State.class, row.text("state"));
        return new DayBin(
                row.uuid("bin_id"),
                row.uuid("point_id"),
                row.text("material_code"),
                state,
                WireValues.constant(Cause.class, row.text("cause")),
                row.instant("raised_at"),
                row.findText("late_since").map(LocalDate::parse).orElse(null),
                state == DayBin.State.EMPTIED
                        ? null
                        : row.findReal("fill_percent").orElse(null),
                row.findUuid("crew_id").orElse(null),
                row.findInstant("visit_at").orElse(null),
                row.findInstant("retry_at").orElse(null),
                row.findText("failure").orElse(null),
                state == DayBin.State.UNPLANNED ? WireValues.constant(Unplanned.class, row.text("unplanned")) : null);
    }

    /// Returns the weight that the crews have taken from points today.
    long emptiedGrams(CityDay today) {
        return jdbc.sql("""
                SELECT coalesce(sum(s.grams), 0)::bigint FROM stop s JOIN recycling_job j USING (job_id)
                WHERE s.crew_id = ANY (ARRAY(SELECT crew_id FROM crew)) AND s.day >= :yesterday
                  AND s.finished_at >= :dayStart AND j.point_id IS NOT NULL
                """)
                .param("yesterday", today.day().minusDays(1))
                .param("dayStart", Row.utc(today.at(0)))
                .query(Long.class)
                .single();
    }

    /// Returns the crews that have started a shift and not ended it. A night shift belongs to yesterday.
    Set<UUID> crewsOnShift(CityDay today) {
        return Set.copyOf(jdbc.sql("""
                SELECT crew_id FROM crew c JOIN crew_shift w USING (crew_id)
                WHERE w.ended_at IS NULL AND (w.day = :day OR (w.day = :day - 1 AND c.shift_end > 1440))
                """)
                .param("day", today.day())
                .query(Row.to(row -> row.uuid("crew_id")))
                .list());
    }

    List<UnplannedPickup> listUnplannedPickups() {
        return jdbc.sql("""
                SELECT pickup_id, unplanned, raised_at FROM recycling_job
                WHERE state = 'open' AND pickup_id IS NOT NULL AND unplanned <> 'awaits_unloading'
                ORDER BY raised_at, job_id
                """)
                .query(Row.to(row -> new UnplannedPickup(
                        row.uuid("pickup_id"),
                        WireValues.constant(Unplanned.class, row.text("unplanned")),
                        row.instant("raised_at"))))
                .list();
    }
}

package io.yike.recycling.collecting;

import static io.yike.kit.jdbc.ManyRows.column;

import io.yike.kit.jdbc.ManyRows;
import io.yike.kit.jdbc.Row;
import io.yike.recycling.collecting.domain.BinCalendar;
import io.yike.recycling.points.StoredSchedules;
import io.yike.recycling.schedules.domain.Schedule;
import io.yike.recycling.schedules.domain.VisitDays;
import io.yike.travel.Coordinate;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Stores the calendar of each active bin that has a schedule.
@Repository
class BinCalendars {

    private static final String SCHEDULED_BINS = """
            SELECT bin_id, material_code, latitude, longitude, coalesce(bin.schedule, m.schedule) AS wanted,
                greatest(emptied_at, refused_at) AS visited_at
            FROM recycling_bin bin JOIN material m ON m.code = bin.material_code JOIN recycling_point p USING (point_id)
            WHERE removed_at IS NULL AND retired_at IS NULL AND coalesce(bin.schedule, m.schedule) IS NOT NULL""";

    private final JdbcClient jdbc;

    BinCalendars(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// What the calendars of one material depend on, apart from the schedules.
    ///
    /// @param crewWeekdays as bits; 0 if no crew takes the material
    record Basis(int crewWeekdays, int holidaysHash) {}

    /// A bin with the schedule that it should follow.
    ///
    /// @param visitedAt its last complete emptying, or a stored refusal that ended its job
    /// @param calendar null if it has none yet, like `basis`
    /// @param isNewSchedule whether the calendar was made for another schedule
    record ScheduledBin(
            UUID binId,
            Coordinate place,
            Schedule schedule,
            @Nullable Instant visitedAt,
            @Nullable BinCalendar calendar,
            @Nullable Basis basis,
            boolean isNewSchedule) {}

    /// Deletes the calendars of bins that have lost their schedule or are no longer active.
    void deleteUnscheduled() {
        jdbc.sql("DELETE FROM bin_calendar c WHERE NOT EXISTS (" + SCHEDULED_BINS + " AND bin.bin_id = c.bin_id)")
                .update();
    }

    /// Returns the codes of the materials with a bin whose calendar is missing or outdated.
    Set<String> listOutdated(Map<String, Basis> basisByCode) {
        return jdbc.sql("""
                SELECT DISTINCT material_code FROM (%s) AS b LEFT JOIN bin_calendar c USING (bin_id)
                    JOIN unnest(:codes::text[], :weekdays::integer[], :hashes::integer[]) AS basis (code, weekdays, hash)
                        ON basis.code = b.material_code
                WHERE (c.schedule, c.crew_weekdays, c.holidays_hash, c.counted_at)
                    IS DISTINCT FROM (b.wanted, basis.weekdays, basis.hash, b.visited_at)
                """.formatted(SCHEDULED_BINS))
                .param("codes", basisByCode.keySet().toArray(String[]::new))
                .param(
                        "weekdays",
                        basisByCode.values().stream().map(Basis::crewWeekdays).toArray(Integer[]::new))
                .param(
                        "hashes",
                        basisByCode.values().stream().map(Basis::holidaysHash).toArray(Integer[]::new))
                .query(Row.to(row -> row.text("material_code")))
                .set();
    }

    List<ScheduledBin> list(String materialCode) {
        return jdbc.sql("""
                SELECT *, c.schedule IS DISTINCT FROM b.wanted AS is_new
                FROM (%s) AS b LEFT JOIN bin_calendar c USING (bin_id) WHERE material_code = :code ORDER BY bin_id
                """.formatted(SCHEDULED_BINS))
                .param("code", materialCode)
                .query(Row.to(row -> {
                    boolean hasCalendar = row.findText("schedule").isPresent();
                    return new ScheduledBin(
                            row.uuid("bin_id"),
                            new Coordinate(row.real("latitude"), row.real("longitude")),
                            StoredSchedules.schedule(row.text("wanted")),
                            row.findInstant("visited_at").orElse(null),
                            hasCalendar ? calendar(row) : null,
                            hasCalendar ? new Basis(row.integer("crew_weekdays"), row.integer("holidays_hash")) : null,
                            row.flag("is_new"));
                }))
                .list();
    }

    /// Stores calendars that have one basis.
    void put(Map<ScheduledBin, BinCalendar> calendarByBin, Basis basis) {
        Collection<BinCalendar> calendars = calendarByBin.values();
        ManyRows.expect(jdbc, calendars.size());
        jdbc.sql("""
                INSERT INTO bin_calendar (
                    bin_id, weekdays, every_weeks, week, next_visit, visit_from, counted_at, previous_from, schedule,
                    crew_weekdays, holidays_hash)
                SELECT *, :crewDays, :hash
                FROM unnest(:ids::uuid[], :weekdays::int[], :everyWeeks::int[], :weeks::int[], :next::date[],
                    :from::date[], :countedAt::timestamptz[], :previous::date[], :schedules::text[])
                ON CONFLICT (bin_id) DO UPDATE SET
                    weekdays = excluded.weekdays, every_weeks = excluded.every_weeks, week = excluded.week,
                    next_visit = excluded.next_visit, visit_from = excluded.visit_from, counted_at = excluded.counted_at,
                    previous_from = excluded.previous_from, schedule = excluded.schedule,
                    crew_weekdays = :crewDays, holidays_hash = :hash
                """)
                .param("ids", column(calendarByBin.keySet(), ScheduledBin::binId))
                .param("weekdays", column(calendars, each -> each.days().weekdayBits()))
                .param("everyWeeks", column(calendars, each -> each.days().everyWeeks()))
                .param("weeks", column(calendars, each -> each.days().week()))
                .param("next", column(calendars, BinCalendar::nextVisit))
                .param("from", column(calendars, BinCalendar::from))
                .param("countedAt", column(calendars, BinCalendar::countedAt))
                .param("previous", column(calendars, BinCalendar::previousFrom))
                .param("schedules", column(calendarByBin.keySet(), bin -> StoredSchedules.text(bin.schedule())))
                .param("crewDays", basis.crewWeekdays())
                .param("hash", basis.holidaysHash())
                .update();
    }

    static BinCalendar calendar(Row row) throws SQLException {
        return new BinCalendar(
                VisitDays.of(row.integer("weekdays"), row.integer("every_weeks"), row.integer("week")),
                LocalDate.parse(row.text("next_visit")),
                LocalDate.parse(row.text("visit_from")),
                row.findInstant("counted_at").orElse(null),
                LocalDate.parse(row.text("previous_from")));
    }
}

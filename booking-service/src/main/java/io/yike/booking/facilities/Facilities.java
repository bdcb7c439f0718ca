package io.yike.booking.facilities;

import io.yike.booking.SqlArrays;
import io.yike.booking.facilities.domain.Facility;
import io.yike.booking.facilities.domain.FairLimits;
import io.yike.booking.facilities.domain.FairLimits.CoolDown;
import io.yike.kit.holidays.CityHolidays;
import io.yike.kit.jdbc.Row;
import io.yike.kit.page.Cursor;
import io.yike.kit.time.Holidays;
import io.yike.kit.time.Opening;
import io.yike.kit.time.OpeningHours;
import java.sql.SQLException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Stores facilities and the groups of their members.
@Repository
public class Facilities {

    /// The base query. It reads child rows in the same statement, so that a caller outside a transaction needs
    /// only one connection.
    private static final String COLUMNS = """
            select facility.*, open_week::text as hours, holidays::text as holiday_dates,
                (select json_agg(json_build_object('day', day, 'hours', open_day::text, 'reason', coalesce(reason, ''))
                        order by day)
                    from special_day where facility_id = facility.id) as special_days
            from facility
            """;

    private final JdbcClient jdbc;

    Facilities(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    public Optional<Facility> find(UUID facilityId) {
        return jdbc.sql(COLUMNS + "where id = :id")
                .param("id", facilityId)
                .query(Row.to(Facilities::facility))
                .optional();
    }

    /// Returns these facilities by id.
    public Map<UUID, Facility> findAll(Collection<UUID> facilityIds) {
        return jdbc
                .sql(COLUMNS + "where id = any(:ids)")
                .param("ids", facilityIds.stream().distinct().toArray(UUID[]::new))
                .query(Row.to(Facilities::facility))
                .list()
                .stream()
                .collect(Collectors.toMap(Facility::id, facility -> facility));
    }

    /// Returns one page, newest first.
    ///
    /// @param has `free_cell` or `medicine`; null for all facilities
    /// @param after the end of the previous page; null for the first page
    public List<Facility> list(@Nullable String has, @Nullable Cursor after, int limit) {
        return jdbc.sql(COLUMNS + """
                        where (:before::uuid is null or id < :before)
                            and (:has::text is null or not retired and case :has
                                when 'medicine' then exists (
                                    select from medicine where facility_id = facility.id and not medicine.retired)
                                else exists (
                                    select from cell where facility_id = facility.id and not cell.retired
                                        and not exists (
                                            select from cell_hold where cell_id = cell.id and state <> 'released')) end)
                        order by id desc limit :limit
                        """)
                .param("has", has)
                .param("before", after == null ? null : after.id())
                .param("limit", limit)
                .query(Row.to(Facilities::facility))
                .list();
    }

    public void add(Facility facility) {
        jdbc.sql("""
                        insert into facility (follows_holidays, id, name, address, lat, lng, zone, open_week, per_week, no_shows,
                            no_shows_within_days, cool_down_days, retired, version, created_at, second_name,
                            second_address, phone, overdue_blocks, loan_days, renewals)
                        values (:followsHolidays, :id, :name, :address, :lat, :lng, :zone, :week::int4range[], :perWeek, :noShows,
                            :withinDays, :coolDownDays, :retired, :version, :createdAt, :secondName, :secondAddress,
                            :phone, :overdueBlocks, :loanDays, :renewals)
                        """)
                .params(columns(facility))
                .param("createdAt", Row.utc(facility.createdAt()))
                .update();
        addSpecialDays(facility);
    }

    /// Saves an edit with optimistic locking.
    ///
    /// @return false if a concurrent edit has changed the version
    public boolean save(Facility edited) {
        int rows = jdbc.sql("""
                        update facility set follows_holidays = :followsHolidays, name = :name, second_name = :secondName,
                            address = :address, second_address = :secondAddress, lat = :lat, lng = :lng, zone = :zone,
                            open_week = :week::int4range[], per_week = :perWeek, no_shows = :noShows,
                            no_shows_within_days = :withinDays, cool_down_days = :coolDownDays,
                            phone = :phone, overdue_blocks = :overdueBlocks,
                            loan_days = :loanDays, renewals = :renewals, retired = :retired, version = :version
                        where id = :id and version = :version - 1
                        """).params(columns(edited)).update();
        if (rows == 0) {
            return false;
        }
        jdbc.sql("delete from special_day where facility_id = :id")
                .param("id", edited.id())
                .update();
        addSpecialDays(edited);
        return true;
    }

    List<UUID> listIds() {
        return jdbc.sql("select id from facility")
                .query(Row.to(row -> row.uuid("id")))
                .list();
    }

    /// Gives the facility the city's holidays as they are now.
    ///
    /// @return false if it already has them
    boolean copyHolidays(UUID facilityId) {
        return jdbc.sql("""
                        update facility set holidays = city_holidays.dates, listed = false from city_holidays
                        where id = :id and holidays <> city_holidays.dates
                        """).param("id", facilityId).update() > 0;
    }

    private void addSpecialDays(Facility facility) {
        facility.hours()
                .exceptions()
                .forEach((date, openings) -> jdbc.sql("""
                                insert into special_day (facility_id, day, reason, open_day)
                                values (:facilityId, :day, :reason, :openings::int4range[])
                                """)
                        .param("facilityId", facility.id())
                        .param("day", date)
                        .param("reason", facility.occasions().get(date))
                        .param("openings", array(Ranges.minutes(openings, 0)))
                        .update());
    }

    private static String array(Stream<String> ranges) {
        return ranges.collect(Collectors.joining(",", "{", "}"));
    }

    private static Map<String, @Nullable Object> columns(Facility facility) {
        Map<String, @Nullable Object> columns = new HashMap<>();
        columns.put("id", facility.id());
        columns.put("name", facility.name());
        columns.put("secondName", facility.secondName());
        columns.put("address", facility.address());
        columns.put("secondAddress", facility.secondAddress());
        columns.put("phone", facility.phone());
        columns.put("overdueBlocks", facility.limits().overdueBlocks());
        columns.putAll(LoanColumns.of(facility.loanDefaults()));
        columns.put("lat", facility.lat());
        columns.put("lng", facility.lng());
        columns.put("zone", facility.zone().getId());
        columns.put("week", Ranges.week(facility.hours()));
        columns.put("followsHolidays", facility.hours().holidays().followed());
        columns.put("perWeek", facility.limits().perWeek());
        CoolDown coolDown = facility.limits().coolDown();
        columns.put("noShows", coolDown == null ? null : coolDown.noShows());
        columns.put("withinDays", coolDown == null ? null : coolDown.within().toDays());
        columns.put("coolDownDays", coolDown == null ? null : coolDown.length().toDays());
        columns.put("retired", facility.retired());
        columns.put("version", facility.version());
        return columns;
    }

    private static Facility facility(Row row) throws SQLException {
        List<SpecialDay> special = specialDays(row);
        return new Facility(
                row.uuid("id"),
                row.names(),
                row.findText("address").orElse(null),
                row.findText("second_address").orElse(null),
                row.findText("phone").orElse(null),
                row.real("lat"),
                row.real("lng"),
                ZoneId.of(row.text("zone")),
                new OpeningHours(
                        Ranges.weekly(row.text("hours")),
                        special.stream().collect(Collectors.toMap(SpecialDay::date, SpecialDay::openings)),
                        new Holidays(row.flag("follows_holidays"), CityHolidays.parse(row.text("holiday_dates")))),
                special.stream()
                        .filter(day -> !day.occasion().isEmpty())
                        .collect(Collectors.toMap(SpecialDay::date, SpecialDay::occasion)),
                limits(row),
                LoanColumns.read(row),
                row.flag("retired"),
                row.integer("version"),
                row.instant("created_at"));
    }

    private static FairLimits limits(Row row) throws SQLException {
        Optional<Integer> noShows = row.findInteger("no_shows");
        return new FairLimits(
                row.findInteger("per_week").orElse(null),
                noShows.isEmpty()
                        ? null
                        : new CoolDown(
                                noShows.get(),
                                Duration.ofDays(row.integer("no_shows_within_days")),
                                Duration.ofDays(row.integer("cool_down_days"))),
                row.flag("overdue_blocks"));
    }

    /// A date with its own opening hours.
    ///
    /// @param occasion the reason for those hours; empty for none
    private record SpecialDay(LocalDate date, List<Opening> openings, String occasion) {}

    private static List<SpecialDay> specialDays(Row row) throws SQLException {
        return row.children("special_days")
                .map(day -> new SpecialDay(
                        LocalDate.parse(day.path("day").asString()),
                        Ranges.openings(day.path("hours").asString(), 0),
                        day.path("reason").asString()))
                .toList();
    }

    public Set<String> groupsOf(UUID facilityId, UUID residentId) {
        return jdbc
                .sql("""
                        select unnest(groups) as name from member
                        where facility_id = :facilityId and resident_id = :residentId
                        """)
                .param("facilityId", facilityId)
                .param("residentId", residentId)
                .query(Row.to(row -> row.text("name")))
                .list()
                .stream()
                .collect(Collectors.toUnmodifiableSet());
    }

    public void setGroups(UUID facilityId, UUID residentId, Set<String> groups) {
        jdbc.sql("""
                        insert into member (facility_id, resident_id, groups) values (:facilityId, :residentId, :groups)
                        on conflict (facility_id, resident_id) do update set groups = excluded.groups, requested = false,
                            name = case when excluded.groups <> '{}' or member.borrower_since is not null
                            then member.name end
                        """)
                .param("facilityId", facilityId)
                .param("residentId", residentId)
                .param("groups", SqlArrays.toArray(groups))
                .update();
    }
}

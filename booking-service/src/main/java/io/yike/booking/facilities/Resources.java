package io.yike.booking.facilities;

import io.yike.booking.SqlArrays;
import io.yike.booking.facilities.domain.Condition;
import io.yike.booking.facilities.domain.Description;
import io.yike.booking.facilities.domain.Kind;
import io.yike.booking.facilities.domain.LoanTerms;
import io.yike.booking.facilities.domain.Pricing;
import io.yike.booking.facilities.domain.Rate;
import io.yike.booking.facilities.domain.Resource;
import io.yike.booking.facilities.domain.Resource.Profile;
import io.yike.booking.facilities.domain.Rules;
import io.yike.booking.facilities.domain.Unit;
import io.yike.booking.facilities.domain.UnitStatus;
import io.yike.kit.jdbc.Row;
import io.yike.kit.json.StoredJson;
import io.yike.kit.time.OpeningHours;
import io.yike.kit.time.Span;
import io.yike.kit.wire.WireValues;
import io.yike.payments.Money;
import java.sql.SQLException;
import java.text.Normalizer;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import tools.jackson.databind.json.JsonMapper;

/// Stores rooms, items and their units.
@Repository
public class Resources {

    private static final String COLUMNS = """
            select resource.*, rates::text as rate_list, blackouts::text as blackout_list, open_week::text as hours,
                resource.retired or (select facility.retired from facility where facility.id = facility_id) as is_retired,
                array(select part.id from resource part
                    where resource.kind = 'room' and part.parent_id = resource.id order by part.id) as part_ids,
                array(select concat_ws(' ', unit.id, condition, unit.retired::text, code) from unit
                    where unit.resource_id = resource.id and code is not null) as units
            from resource
            """;

    /// Selects a room with its parent rooms and its parts. For items, it selects only the resource itself.
    private static final String RELATED_ROOMS = """
            with recursive within as (
                select id from resource where id = :id
                union all select part.id from resource part join within on part.parent_id = within.id),
            ancestors as (
                select parent_id as id from resource where id = :id
                union all select room.parent_id from resource room join ancestors on room.id = ancestors.id),
            related as (select id from within union select id from ancestors)
            """;

    private final JdbcClient jdbc;
    private final JsonMapper json;

    Resources(JdbcClient jdbc, JsonMapper json) {
        this.jdbc = jdbc;
        this.json = json;
    }

    public Optional<Resource> find(UUID resourceId) {
        return jdbc.sql(COLUMNS + "where id = :id")
                .param("id", resourceId)
                .query(Row.to(this::resource))
                .optional();
    }

    /// Returns all rows of this repository that belong to the facility, ordered by name.
    public List<Resource> list(UUID facilityId) {
        return byName(jdbc.sql(COLUMNS + "where facility_id = :facilityId")
                .param("facilityId", facilityId)
                .query(Row.to(this::resource))
                .list());
    }

    /// Sorts here, because the database would sort thousands of these wide rows on disk.
    private static List<Resource> byName(List<Resource> all) {
        Map<String, Resource> sorted = new TreeMap<>();
        for (Resource resource : all) {
            String name = Normalizer.normalize(resource.profile().name(), Normalizer.Form.NFD);
            sorted.put(name.toLowerCase(Locale.ROOT) + '\0' + resource.id(), resource);
        }
        return List.copyOf(sorted.values());
    }

    /// Returns the resources with these ids, in no order.
    public List<Resource> findAll(Collection<UUID> resourceIds) {
        return jdbc.sql(COLUMNS + "where id = any(:ids)")
                .param("ids", resourceIds.toArray(UUID[]::new))
                .query(Row.to(this::resource))
                .list();
    }

    /// Returns the resources by id. If one is a hall or a part, all rooms of its facility are added, because their
    /// blackouts and bookings may affect it.
    public Map<UUID, Resource> findWithRelatedRooms(Collection<UUID> resourceIds) {
        Map<UUID, Resource> found = new HashMap<>();
        findAll(resourceIds).forEach(resource -> found.put(resource.id(), resource));
        UUID[] withHalls = found.values().stream()
                .filter(room -> room.parentId() != null || !room.parts().isEmpty())
                .map(Resource::facilityId)
                .distinct()
                .toArray(UUID[]::new);
        if (withHalls.length > 0) {
            jdbc.sql(COLUMNS + "where facility_id = any(:ids) and kind = 'room'")
                    .param("ids", withHalls)
                    .query(Row.to(this::resource))
                    .list()
                    .forEach(room -> found.putIfAbsent(room.id(), room));
        }
        return found;
    }

    /// Returns the stalls of these facilities, ordered by name.
    public List<Resource> listStalls(Collection<UUID> facilityIds) {
        return byName(jdbc
                .sql(COLUMNS + "where facility_id = any(:ids) and :stall = any(features)")
                .param("ids", facilityIds.toArray(UUID[]::new))
                .param("stall", Resource.STALL)
                .query(Row.to(this::resource))
                .list()
                .stream()
                .filter(Resource::isStall)
                .toList());
    }

    /// Returns the ids of the resources that these units belong to, by unit id. Other facilities' units are left out.
    public Map<UUID, UUID> idsByUnit(UUID facilityId, Collection<UUID> unitIds) {
        return jdbc
                .sql(
                        "select id, resource_id from unit where id = any(:ids) and facility_id = :facilityId and code is not null")
                .param("ids", unitIds.toArray(UUID[]::new))
                .param("facilityId", facilityId)
                .query(Row.to(row -> Map.entry(row.uuid("id"), row.uuid("resource_id"))))
                .list()
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /// Whether the photo is on a resource that is in service and not limited to a group.
    public boolean showsToGuests(UUID photoId) {
        return jdbc.sql("""
                        select exists (select from resource join facility on facility.id = resource.facility_id
                            where photo_ids @> array[:id]::uuid[] and groups = '{}'
                                and not resource.retired and not facility.retired) as shown
                        """)
                .param("id", photoId)
                .query(Row.to(row -> row.flag("shown")))
                .single();
    }

    public void add(Resource resource) {
        jdbc.sql("""
                        insert into resource (loan_days, renewals,
                            id, facility_id, kind, parent_id, categories, photo_names, rates, name, features, photos, photo_ids, step_minutes,
                            min_minutes, max_minutes, lead_minutes, horizon_days, buffer_before_minutes,
                            buffer_after_minutes, no_show_minutes, capacity, groups, per_week, kept_group,
                            kept_percent, kept_hours, approval_hours, overnight, currency, fee_per_booking, fee_per_hour,
                            deposit, refund_hours, refund_percents, lock_id, blackouts, retired, version, created_at,
                            second_name, details, second_details, picture, per_resident, self_service, visit_metres,
                            open_week)
                        values (:loanDays, :renewals,
                            :id, :facilityId, :kind, :parentId, :categories, :photoNames, :rates::jsonb, :name, :features, :photos, :photoIds, :step, :min, :max, :lead,
                            :horizonDays, :bufferBefore, :bufferAfter, :noShow, :capacity, :groups,
                            :perWeek, :keptGroup, :keptPercent, :keptHours, :approvalHours, :overnight, :currency,
                            :feePerBooking, :feePerHour, :deposit, :refundHours, :refundPercents, :lockId,
                            :blackouts::tstzmultirange, :retired, :version, :createdAt,
                            :secondName, :details, :secondDetails, :picture, :perResident, :selfService, :visitMetres,
                            :week::int4range[])
                        """)
                .params(columns(resource))
                .param("facilityId", resource.facilityId())
                .param("kind", WireValues.wireValue(resource.kind()))
                .param("createdAt", Row.utc(resource.createdAt()))
                .update();
        if (resource.kind() == Kind.ROOM) {
            jdbc.sql("""
                            insert into unit (id, resource_id, facility_id, condition, retired)
                            values (:id, :id, :facilityId, 'good', false)
                            """)
                    .param("id", resource.id())
                    .param("facilityId", resource.facilityId())
                    .update();
        }
    }

    /// Makes other changes to the facility's list of rooms and tools wait until the transaction ends.
    public void lockInventory(UUID facilityId) {
        jdbc.sql("select pg_advisory_xact_lock(hashtextextended(:key, 0))")
                .param("key", "inventory:" + facilityId)
                .query()
                .listOfRows();
    }

    /// Whether the room, or a room that contains it, has bookings that end after `now`. Blocks their bookings until
    /// the transaction ends.
    public boolean lockAndCheckBooked(UUID roomId, Instant now) {
        jdbc.sql("select id from unit where id = any(:ids) order by id for no key update")
                .param("ids", indivisibleParts(roomId).toArray(UUID[]::new))
                .query()
                .listOfRows();
        return jdbc.sql(RELATED_ROOMS + """
                        select exists (select from claim join booking_line using (booking_id, line)
                            where claim.resource_id in (select id from within) and active and upper(blocked) > :now
                                and (booking_line.resource_id = :id
                                    or booking_line.resource_id in (select id from ancestors))) as booked
                        """)
                .param("id", roomId)
                .param("now", Row.utc(now))
                .query(Row.to(row -> row.flag("booked")))
                .single();
    }

    /// Retires a room's own unit if the room has parts, so that bookings claim only those, and restores it otherwise.
    public void updateOwnUnit(UUID roomId) {
        jdbc.sql("""
                        update unit set retired = not retired
                        where id = :id and retired <> exists (select from resource where parent_id = :id)
                        """).param("id", roomId).update();
    }

    /// Saves an edit with optimistic locking.
    ///
    /// @return false if a concurrent edit has changed the version
    public boolean save(Resource edited) {
        return jdbc.sql("""
                        update resource set loan_days = :loanDays, renewals = :renewals,
                            name = :name, features = :features, photos = :photos, photo_ids = :photoIds, step_minutes = :step,
                            min_minutes = :min, max_minutes = :max, lead_minutes = :lead, horizon_days = :horizonDays,
                            buffer_before_minutes = :bufferBefore, buffer_after_minutes = :bufferAfter,
                            no_show_minutes = :noShow, capacity = :capacity, groups = :groups,
                            per_week = :perWeek, kept_group = :keptGroup, kept_percent = :keptPercent,
                            kept_hours = :keptHours, approval_hours = :approvalHours, overnight = :overnight,
                            currency = :currency, fee_per_booking = :feePerBooking, fee_per_hour = :feePerHour,
                            deposit = :deposit, refund_hours = :refundHours, refund_percents = :refundPercents, lock_id = :lockId,
                            blackouts = :blackouts::tstzmultirange, retired = :retired, version = :version,
                            parent_id = :parentId, categories = :categories, photo_names = :photoNames, rates = :rates::jsonb,
                            second_name = :secondName, details = :details, second_details = :secondDetails,
                            picture = :picture, per_resident = :perResident, self_service = :selfService,
                            visit_metres = :visitMetres, open_week = :week::int4range[]
                        where id = :id and version = :version - 1
                        """).params(columns(edited)).update() == 1;
    }

    private Map<String, @Nullable Object> columns(Resource resource) {
        Profile profile = resource.profile();
        Rules rules = profile.rules();
        Map<String, @Nullable Object> columns = new HashMap<>();
        columns.put("id", resource.id());
        columns.put("name", profile.name());
        columns.put("secondName", profile.description().secondName());
        columns.put("details", profile.description().details());
        columns.put("secondDetails", profile.description().secondDetails());
        columns.put("picture", profile.description().picture());
        columns.put("parentId", resource.parentId());
        columns.put("categories", profile.description().categories().toArray(String[]::new));
        columns.put("photoNames", profile.description().photoNames().toArray(String[]::new));
        columns.put("features", SqlArrays.toArray(profile.features()));
        columns.put("photos", profile.photos().toArray(String[]::new));
        columns.put("photoIds", profile.photoIds().toArray(UUID[]::new));
        columns.put("step", rules.step().toMinutes());
        columns.put("min", rules.min().toMinutes());
        columns.put("max", rules.max().toMinutes());
        columns.put("lead", rules.lead().toMinutes());
        columns.put("horizonDays", rules.horizonDays());
        columns.put("bufferBefore", rules.bufferBefore().toMinutes());
        columns.put("bufferAfter", rules.bufferAfter().toMinutes());
        columns.put("noShow", rules.noShow().toMinutes());
        columns.put("capacity", rules.capacity());
        columns.put("groups", SqlArrays.toArray(rules.groups()));
        Rules.GroupShare groupShare = rules.groupShare();
        columns.put("perWeek", rules.perWeek());
        columns.put("perResident", rules.perResident());
        columns.put("keptGroup", groupShare == null ? null : groupShare.group());
        columns.put("keptPercent", groupShare == null ? null : groupShare.percent());
        columns.put(
                "keptHours",
                groupShare == null ? null : groupShare.untilBefore().toHours());
        Duration approval = rules.approval();
        columns.put("approvalHours", approval == null ? null : approval.toHours());
        columns.put("overnight", rules.overnight());
        columns.putAll(LoanColumns.of(rules.loan()));
        columns.put("selfService", rules.selfService());
        columns.put("visitMetres", rules.visitMetres());
        Pricing pricing = profile.pricing();
        columns.put("currency", pricing == null ? null : pricing.deposit().currency());
        columns.put("feePerBooking", pricing == null ? 0 : pricing.perBooking().amount());
        columns.put("feePerHour", pricing == null ? 0 : pricing.perHour().amount());
        columns.put("deposit", pricing == null ? 0 : pricing.deposit().amount());
        columns.put("rates", json.writeValueAsString(pricing == null ? List.of() : pricing.rates()));
        List<Pricing.Refund> refunds = pricing == null ? List.of() : pricing.refunds();
        columns.put(
                "refundHours",
                refunds.stream()
                        .map(refund -> Math.toIntExact(refund.untilBefore().toHours()))
                        .toArray(Integer[]::new));
        columns.put(
                "refundPercents", refunds.stream().map(Pricing.Refund::percent).toArray(Integer[]::new));
        columns.put("lockId", profile.lockId());
        OpeningHours hours = profile.hours();
        columns.put("week", hours == null ? null : Ranges.week(hours));
        columns.put("blackouts", Ranges.multirange(profile.blackouts()));
        columns.put("retired", resource.retired());
        columns.put("version", resource.version());
        return columns;
    }

    private Resource resource(Row row) throws SQLException {
        return new Resource(
                row.uuid("id"),
                row.uuid("facility_id"),
                WireValues.constant(Kind.class, row.text("kind")),
                row.findUuid("parent_id").orElse(null),
                new Profile(
                        row.text("name"),
                        new Description(
                                row.findText("second_name").orElse(null),
                                row.findText("details").orElse(null),
                                row.findText("second_details").orElse(null),
                                row.findText("picture").orElse(null),
                                row.texts("categories"),
                                row.texts("photo_names")),
                        row.texts("features"),
                        row.texts("photos"),
                        row.uuids("photo_ids"),
                        rules(row),
                        Ranges.spans(row.text("blackout_list")),
                        pricing(row),
                        row.findText("lock_id").orElse(null),
                        row.findText("hours")
                                .map(week -> new OpeningHours(Ranges.weekly(week), Map.of()))
                                .orElse(null)),
                row.flag("is_retired"),
                units(row),
                row.uuids("part_ids"),
                row.integer("version"),
                row.instant("created_at"));
    }

    private @Nullable Pricing pricing(Row row) throws SQLException {
        Optional<String> currency = row.findText("currency");
        if (currency.isEmpty()) {
            return null;
        }
        List<Integer> hours = row.integers("refund_hours");
        List<Integer> percents = row.integers("refund_percents");
        return new Pricing(
                new Money(row.number("fee_per_booking"), currency.get()),
                new Money(row.number("fee_per_hour"), currency.get()),
                new Money(row.number("deposit"), currency.get()),
                IntStream.range(0, hours.size())
                        .mapToObj(at -> new Pricing.Refund(Duration.ofHours(hours.get(at)), percents.get(at)))
                        .toList(),
                List.of(StoredJson.read(json, row.text("rate_list"), Rate[].class)));
    }

    private static Rules rules(Row row) throws SQLException {
        return new Rules(
                minutes(row, "step_minutes"),
                minutes(row, "min_minutes"),
                minutes(row, "max_minutes"),
                minutes(row, "lead_minutes"),
                row.integer("horizon_days"),
                minutes(row, "buffer_before_minutes"),
                minutes(row, "buffer_after_minutes"),
                minutes(row, "no_show_minutes"),
                row.integer("capacity"),
                Set.copyOf(row.texts("groups")),
                row.findInteger("per_week").orElse(null),
                row.findInteger("per_resident").orElse(null),
                groupShare(row),
                row.findInteger("approval_hours").map(Duration::ofHours).orElse(null),
                row.flag("overnight"),
                row.flag("self_service"),
                row.findInteger("visit_metres").orElse(null),
                LoanColumns.read(row));
    }

    private static Rules.@Nullable GroupShare groupShare(Row row) throws SQLException {
        Optional<String> group = row.findText("kept_group");
        return group.isEmpty()
                ? null
                : new Rules.GroupShare(
                        group.get(), row.integer("kept_percent"), Duration.ofHours(row.integer("kept_hours")));
    }

    private static Duration minutes(Row row, String column) throws SQLException {
        return Duration.ofMinutes(row.integer(column));
    }

    /// Reads the units from plain texts, which the database builds three times as fast as JSON.
    private static List<Unit> units(Row row) throws SQLException {
        UUID resourceId = row.uuid("id");
        UUID facilityId = row.uuid("facility_id");
        return row.texts("units").stream()
                .map(unit -> unit.split(" ", 4))
                .map(fields -> new Unit(
                        UUID.fromString(fields[0]),
                        resourceId,
                        facilityId,
                        fields[3],
                        WireValues.constant(Condition.class, fields[1]),
                        Boolean.parseBoolean(fields[2])))
                .sorted(Comparator.comparing(Unit::code))
                .toList();
    }

    /// Gives all tools of a facility these terms, or none.
    void setLoanTerms(UUID facilityId, @Nullable LoanTerms terms) {
        jdbc.sql("""
                update resource set loan_days = :loanDays, renewals = :renewals, version = version + 1,
                    overnight = overnight or :loanDays::int is not null
                where facility_id = :facilityId and kind = 'items' and visit_metres is null
                    and :stall <> all(features)
                    and (loan_days is distinct from :loanDays::int or renewals <> :renewals)
                """)
                .params(LoanColumns.of(terms))
                .param("facilityId", facilityId)
                .param("stall", Resource.STALL)
                .update();
    }

    /// Adds a unit.
    ///
    /// @return false if another unit of the facility has the same code
    public boolean addUnit(Unit unit) {
        return jdbc.sql("""
                        insert into unit (id, resource_id, facility_id, code, condition, retired)
                        values (:id, :resourceId, :facilityId, :code, :condition, :retired)
                        on conflict (facility_id, code) do nothing
                        """)
                        .param("id", unit.id())
                        .param("resourceId", unit.resourceId())
                        .param("facilityId", unit.facilityId())
                        .param("code", unit.code())
                        .param("condition", WireValues.wireValue(unit.condition()))
                        .param("retired", unit.retired())
                        .update()
                == 1;
    }

    public Optional<Unit> findUnit(UUID unitId) {
        return jdbc.sql("select * from unit where id = :id and code is not null")
                .param("id", unitId)
                .query(Row.to(Resources::unit))
                .optional();
    }

    /// Returns where each unit of these resources is, by unit id.
    public Map<UUID, UnitStatus> unitStatuses(Collection<UUID> resourceIds) {
        return jdbc
                .sql("""
                        select unit.id, booking_id, resident_name, upper(during) as due, state = 'overdue' as is_overdue,
                            case when retired and lost then 'lost' when retired then 'retired'
                                when condition = 'damaged' then 'damaged' else 'on_shelf' end as not_out
                        from unit left join possession on unit_id = unit.id left join booking on booking.id = booking_id
                        where resource_id = any(:ids) and code is not null
                        """)
                .param("ids", resourceIds.toArray(UUID[]::new))
                .query(Row.to(row -> Map.entry(row.uuid("id"), unitStatus(row))))
                .list()
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private static UnitStatus unitStatus(Row row) throws SQLException {
        return row.findUuid("booking_id").isEmpty()
                ? WireValues.constant(UnitStatus.NotOut.class, row.text("not_out"))
                : new UnitStatus.Out(
                        row.uuid("booking_id"),
                        row.findText("resident_name").orElse(null),
                        row.instant("due"),
                        row.flag("is_overdue"));
    }

    /// Saves a unit. One that is lost stays so while it is retired.
    public void saveUnit(Unit unit, boolean isLost) {
        jdbc.sql("""
                        update unit set condition = :condition, retired = :retired,
                            lost = :retired and (:lost or retired and lost)
                        where id = :id
                        """)
                .param("lost", isLost)
                .param("id", unit.id())
                .param("condition", WireValues.wireValue(unit.condition()))
                .param("retired", unit.retired())
                .update();
    }

    private static Unit unit(Row row) throws SQLException {
        return new Unit(
                row.uuid("id"),
                row.uuid("resource_id"),
                row.uuid("facility_id"),
                row.text("code"),
                WireValues.constant(Condition.class, row.text("condition")),
                row.flag("retired"));
    }

    /// Returns the indivisible parts of a room, or the resource itself if it has no parts, ordered by id.
    public List<UUID> indivisibleParts(UUID resourceId) {
        return jdbc.sql("""
                        with recursive within as (
                            select id from resource where id = :id
                            union all select part.id from resource part join within on part.parent_id = within.id)
                        select id from within
                        where not exists (select from resource part where part.parent_id = within.id) order by id
                        """)
                .param("id", resourceId)
                .query(Row.to(row -> row.uuid("id")))
                .list();
    }

    /// Selects a room with its parent rooms and its parts. For items, it selects only the resource itself.
    public List<Resource> relatedRooms(UUID resourceId) {
        return jdbc.sql(RELATED_ROOMS + COLUMNS + "where id = any(array(select id from related)) order by id")
                .param("id", resourceId)
                .query(Row.to(this::resource))
                .list();
    }

    /// Returns the resources whose units must be locked to check a booking, ordered by id. These are the resource's
    /// indivisible parts, and those of each parent room that reserves a share for a group.
    public List<UUID> resourcesToLock(UUID resourceId) {
        return jdbc.sql("""
                        with recursive ancestors as (
                            select id, parent_id, kept_group from resource where id = :id
                            union all select room.id, room.parent_id, room.kept_group
                                from resource room join ancestors on room.id = ancestors.parent_id),
                        within as (
                            select id from ancestors where id = :id or kept_group is not null
                            union select part.id from resource part join within on part.parent_id = within.id)
                        select id from within
                        where not exists (select from resource part where part.parent_id = within.id) order by id
                        """)
                .param("id", resourceId)
                .query(Row.to(row -> row.uuid("id")))
                .list();
    }

    /// Returns the blackout periods of the resource, of its parent rooms and of its parts.
    public List<Span> blackouts(UUID resourceId) {
        return jdbc.sql(RELATED_ROOMS + """
                        select lower(span) as span_start, upper(span) as span_end
                        from resource, unnest(blackouts) as span
                        where id = any(array(select id from related)) order by 1
                        """)
                .param("id", resourceId)
                .query(Row.to(row -> Ranges.span(row, "span")))
                .list();
    }
}

package io.yike.booking.reserving;

import io.yike.booking.BookingSettings;
import io.yike.booking.availability.Occupancy;
import io.yike.booking.facilities.Ranges;
import io.yike.booking.facilities.domain.Condition;
import io.yike.booking.facilities.domain.OverdueTerms.UnitOut;
import io.yike.booking.reserving.domain.Claim;
import io.yike.kit.jdbc.Row;
import io.yike.kit.wire.WireValues;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Stores which booking claims which unit for which time, and which units are handed out. The database refuses
/// overlapping claims of one unit.
@Repository
public class Claims {

    /// The condition in which a unit was returned.
    ///
    /// @param lost whether it will not come back, and is retired
    public record Return(
            UUID unitId,
            Condition condition,
            List<String> missingParts,
            @Nullable String note,
            boolean lost) {

        public Return {
            missingParts = List.copyOf(missingParts);
        }
    }

    private static final String COLUMNS = """
            select claim.*, lower(blocked) as blocked_start, upper(blocked) as blocked_end,
                exists (select from possession where possession.claim_id = claim.id) as is_out
            from claim
            """;

    private final JdbcClient jdbc;
    private final Occupancy occupancy;
    private final BookingSettings settings;

    private record UnitOf(UUID unitId, UUID resourceId) {}

    Claims(JdbcClient jdbc, Occupancy occupancy, BookingSettings settings) {
        this.jdbc = jdbc;
        this.occupancy = occupancy;
        this.settings = settings;
    }

    /// Locks the usable units in id order, and returns them by resource. Until the transaction ends, no other
    /// transaction can claim, reassign or retire them.
    public Map<UUID, List<UUID>> lockUnits(Collection<UUID> resourceIds) {
        return jdbc
                .sql("""
                        select id, resource_id from unit
                        where resource_id = any(:ids) and not retired and condition <> 'damaged'
                        order by id for no key update
                        """)
                .param("ids", resourceIds.toArray(UUID[]::new))
                .query(Row.to(row -> new UnitOf(row.uuid("id"), row.uuid("resource_id"))))
                .list()
                .stream()
                .collect(Collectors.groupingBy(
                        UnitOf::resourceId, Collectors.mapping(UnitOf::unitId, Collectors.toList())));
    }

    /// Returns the active claims of these resources as they are stored, so that none overlap. A claim that has ended
    /// but is not released yet counts as handed out, so that it is neither moved nor overlapped.
    public List<Claim> stored(Collection<UUID> resourceIds, Instant now) {
        return jdbc
                .sql(COLUMNS + "where active and resource_id = any(:ids)")
                .param("ids", resourceIds.toArray(UUID[]::new))
                .query(Row.to(Claims::claim))
                .list()
                .stream()
                .map(claim -> claim.blocked().end().isAfter(now) ? claim : claim.handedOut())
                .toList();
    }

    /// Like [#stored], with each unit that is out until [OverdueTerms#expectedAt].
    public List<Claim> expected(Collection<UUID> resourceIds, Instant now) {
        return until(resourceIds, now, unit -> settings.overdueTerms().expectedAt(unit, now));
    }

    /// Like [#stored], with each unit that is out until [OverdueTerms#bookableFrom].
    public List<Claim> withGrace(Collection<UUID> resourceIds, Instant now) {
        return until(resourceIds, now, unit -> settings.overdueTerms().bookableFrom(unit, now));
    }

    private List<Claim> until(Collection<UUID> resourceIds, Instant now, Function<UnitOut, Instant> backAt) {
        List<Claim> stored = stored(resourceIds, now);
        if (stored.stream().noneMatch(Claim::out)) {
            return stored;
        }
        Map<UUID, Instant> ends =
                occupancy.unitsOut(resourceIds).stream().collect(Collectors.toMap(UnitOut::claimId, backAt));
        return stored.stream()
                .map(claim -> claim.lastingUntil(ends.getOrDefault(claim.id(), Instant.MIN)))
                .toList();
    }

    /// Returns the active claims of a booking.
    public List<Claim> of(UUID bookingId) {
        return jdbc.sql(COLUMNS + "where booking_id = :id and active order by line, id")
                .param("id", bookingId)
                .query(Row.to(Claims::claim))
                .list();
    }

    /// Whether a unit of the booking is handed out and not returned yet.
    boolean hasUnitsHandedOut(UUID bookingId) {
        return of(bookingId).stream().anyMatch(Claim::out);
    }

    /// Returns the claims of each booking, including those that were released when it ended.
    public Map<UUID, List<Claim>> latestOf(Collection<UUID> bookingIds) {
        return jdbc
                .sql(COLUMNS + "where booking_id = any(:ids) order by line, unit_id")
                .param("ids", bookingIds.toArray(UUID[]::new))
                .query(Row.to(Claims::claim))
                .list()
                .stream()
                .collect(Collectors.groupingBy(Claim::bookingId));
    }

    public void add(Collection<Claim> claims) {
        if (!claims.isEmpty()) {
            jdbc.sql("""
                            insert into claim (id, booking_id, line, resource_id, unit_id, blocked, active)
                            select id, booking_id, line, resource_id, unit_id, tstzrange(start_at, end_at), true
                            from unnest(:ids::uuid[], :lines::int[], :resources::uuid[], :units::uuid[],
                                :starts::timestamptz[], :ends::timestamptz[], :bookings::uuid[])
                                as added (id, line, resource_id, unit_id, start_at, end_at, booking_id)
                            order by unit_id
                            """)
                    .params(columns(claims))
                    .param("bookings", claims.stream().map(Claim::bookingId).toArray(UUID[]::new))
                    .update();
        }
    }

    /// Updates the units and spans of the claims in one statement, so that claims can swap units.
    public void change(Collection<Claim> claims) {
        if (!claims.isEmpty()) {
            jdbc.sql("""
                            update claim set unit_id = changed.unit_id,
                                blocked = tstzrange(changed.start_at, changed.end_at)
                            from unnest(:ids::uuid[], :lines::int[], :resources::uuid[], :units::uuid[],
                                :starts::timestamptz[], :ends::timestamptz[])
                                as changed (id, line, resource_id, unit_id, start_at, end_at)
                            where claim.id = changed.id
                            """).params(columns(claims)).update();
        }
    }

    private static Map<String, @Nullable Object> columns(Collection<Claim> claims) {
        List<Claim> all = new ArrayList<>(claims);
        Map<String, @Nullable Object> columns = new HashMap<>();
        columns.put("ids", all.stream().map(Claim::id).toArray(UUID[]::new));
        columns.put("lines", all.stream().map(Claim::line).toArray(Integer[]::new));
        columns.put("resources", all.stream().map(Claim::resourceId).toArray(UUID[]::new));
        columns.put("units", all.stream().map(Claim::unitId).toArray(UUID[]::new));
        columns.put(
                "starts",
                all.stream().map(claim -> claim.blocked().start().toString()).toArray(String[]::new));
        columns.put(
                "ends",
                all.stream().map(claim -> claim.blocked().end().toString()).toArray(String[]::new));
        return columns;
    }

    /// Releases all claims of the booking.
    public void release(UUID bookingId) {
        jdbc.sql("update claim set active = false where booking_id = :id and active")
                .param("id", bookingId)
                .update();
    }

    /// Reactivates released claims.
    public void restore(Collection<Claim> claims) {
        jdbc.sql("update claim set active = true where id = any(:ids)")
                .param("ids", claims.stream().map(Claim::id).toArray(UUID[]::new))
                .update();
    }

    /// Deletes claims whose units are not handed out.
    public void remove(Collection<Claim> claims) {
        if (!claims.isEmpty()) {
            jdbc.sql("delete from claim where id = any(:ids)")
                    .param("ids", claims.stream().map(Claim::id).toArray(UUID[]::new))
                    .update();
        }
    }

    /// Deletes all claims of a booking before it claims another time. None of its units may be handed out.
    public void deleteAll(UUID bookingId) {
        jdbc.sql("delete from claim where booking_id = :id")
                .param("id", bookingId)
                .update();
    }

    /// Returns the booking to which each of these units is handed out, by unit id.
    public Map<UUID, UUID> bookingIdsByUnit(Collection<UUID> unitIds) {
        return jdbc
                .sql("select unit_id as id, booking_id as resource_id from possession where unit_id = any(:ids)")
                .param("ids", unitIds.toArray(UUID[]::new))
                .query(Row.to(row -> new UnitOf(row.uuid("id"), row.uuid("resource_id"))))
                .list()
                .stream()
                .collect(Collectors.toMap(UnitOf::unitId, UnitOf::resourceId));
    }

    /// A claim whose unit is handed out.
    ///
    /// @param id the id of the hand-over
    public record HandOut(UUID id, Claim claim, Instant at) {}

    /// Records that the claim's unit is handed out.
    public void handOut(UUID handoverId, Claim claim, Instant now, String actor) {
        handOut(List.of(new HandOut(handoverId, claim, now)), actor);
    }

    public void handOut(List<HandOut> all, String actor) {
        jdbc.sql("""
                        with given as (
                            select * from unnest(:ids::uuid[], :claims::uuid[], :bookings::uuid[], :units::uuid[],
                                :times::timestamptz[]) as given (id, claim_id, booking_id, unit_id, at)),
                        possessed as (
                            insert into possession (unit_id, claim_id, booking_id, since)
                            select unit_id, claim_id, booking_id, at from given)
                        insert into handover (id, booking_id, unit_id, what, condition, missing_parts, at, by_whom)
                        select id, booking_id, unit_id, 'out', (select condition from unit where unit.id = unit_id), '{}',
                            at, :byWhom
                        from given
                        """)
                .param("ids", all.stream().map(HandOut::id).toArray(UUID[]::new))
                .param("claims", all.stream().map(each -> each.claim().id()).toArray(UUID[]::new))
                .param(
                        "bookings",
                        all.stream().map(each -> each.claim().bookingId()).toArray(UUID[]::new))
                .param("units", all.stream().map(each -> each.claim().unitId()).toArray(UUID[]::new))
                .param("times", all.stream().map(each -> each.at().toString()).toArray(String[]::new))
                .param("byWhom", actor)
                .update();
    }

    /// Records that the claim's unit is returned, and frees it.
    public void takeBack(UUID handoverId, Claim claim, Return returned, Instant now, String actor) {
        jdbc.sql("delete from possession where claim_id = :claimId")
                .param("claimId", claim.id())
                .update();
        jdbc.sql("update claim set active = false where id = :claimId")
                .param("claimId", claim.id())
                .update();
        jdbc.sql("update unit set condition = :condition, retired = retired or :lost, lost = :lost where id = :unitId")
                .param("lost", returned.lost())
                .param("condition", WireValues.wireValue(returned.condition()))
                .param("unitId", claim.unitId())
                .update();
        jdbc.sql("""
                        insert into handover (id, booking_id, unit_id, what, condition, missing_parts, note, at,
                            by_whom)
                        values (:id, :bookingId, :unitId, 'back', :condition, :missingParts, :note, :now,
                            :byWhom)
                        """)
                .param("id", handoverId)
                .param("bookingId", claim.bookingId())
                .param("unitId", claim.unitId())
                .param("condition", WireValues.wireValue(returned.condition()))
                .param("missingParts", returned.missingParts().toArray(String[]::new))
                .param("note", returned.note())
                .param("now", Row.utc(now))
                .param("byWhom", actor)
                .update();
    }

    /// Records that a unit is on the shelf, in the condition that it had.
    public void putBack(UUID handoverId, Claim claim, Instant now, String actor) {
        Condition condition = jdbc.sql("select condition from unit where id = :id")
                .param("id", claim.unitId())
                .query(Row.to(row -> WireValues.constant(Condition.class, row.text("condition"))))
                .single();
        takeBack(handoverId, claim, new Return(claim.unitId(), condition, List.of(), null, false), now, actor);
    }

    /// Gives a returned unit the condition in which it went out, unless it has been lent or marked since.
    ///
    /// @param wasLost whether the return may have retired it
    public void restoreCondition(Claim claim, boolean wasLost) {
        jdbc.sql("""
                        with last as (
                            select distinct on (what) what, booking_id, condition from handover
                            where unit_id = :unitId order by what, at desc, id desc)
                        update unit set condition = lent.condition,
                            retired = retired and not (:wasLost and back.condition = 'damaged')
                        from last lent, last back
                        where unit.id = :unitId and lent.what = 'out' and lent.booking_id = :bookingId
                            and back.what = 'back' and back.condition = unit.condition
                        """)
                .param("unitId", claim.unitId())
                .param("bookingId", claim.bookingId())
                .param("wasLost", wasLost)
                .update();
    }

    /// Returns the claims that a return or the end of the booking has released.
    public List<Claim> releasedOf(UUID bookingId) {
        return jdbc.sql(COLUMNS + "where booking_id = :id and not active order by line, unit_id")
                .param("id", bookingId)
                .query(Row.to(Claims::claim))
                .list();
    }

    /// Whether too few usable units are on the shelf for the booking, because the others are damaged or with
    /// borrowers.
    boolean lacksUnits(UUID bookingId) {
        return jdbc.sql("""
                        select exists (
                            select from claim
                            where booking_id = :id and active and unit_id <> resource_id
                            group by resource_id
                            having count(*) > (
                                select count(*) from unit
                                where unit.resource_id = claim.resource_id and not retired and condition <> 'damaged'
                                    and not exists (select from possession where possession.unit_id = unit.id)))
                        """).param("id", bookingId).query(Boolean.class).single();
    }

    /// Returns those of the units that have come back from any loan.
    public Set<UUID> everReturned(Collection<UUID> unitIds) {
        return jdbc.sql("select distinct unit_id from handover where unit_id = any(:ids) and what = 'back'")
                .param("ids", unitIds.toArray(UUID[]::new))
                .query(Row.to(row -> row.uuid("unit_id")))
                .set();
    }

    /// Whether the unit has come back from a loan with this start. If the start is unknown, the end decides, and if
    /// both are, the borrower does.
    public boolean wasReturnedFrom(
            UUID unitId, @Nullable Instant start, @Nullable Instant end, @Nullable UUID residentId) {
        return jdbc.sql("""
                        select exists (
                            select from handover join booking on booking.id = booking_id
                            where unit_id = :unitId and what = 'back'
                                and coalesce(lower(during) = :start::timestamptz, upper(during) = :end::timestamptz,
                                    resident_id = :residentId::uuid))
                        """)
                .param("unitId", unitId)
                .param("residentId", residentId)
                .param("start", WireValues.timeOrNull(start))
                .param("end", WireValues.timeOrNull(end))
                .query(Boolean.class)
                .single();
    }

    /// Whether the unit was ever handed out for the booking.
    public boolean wasHandedOut(UUID bookingId, UUID unitId) {
        return jdbc.sql("select exists (select from handover where booking_id = :bookingId and unit_id = :unitId)")
                .param("bookingId", bookingId)
                .param("unitId", unitId)
                .query(Boolean.class)
                .single();
    }

    /// Deletes the notes and photos of hand-overs before this time. The recorded condition stays.
    public void deleteNotes(Instant before) {
        jdbc.sql("""
                        update handover set note = null, photo = null
                        where at < :before and (note is not null or photo is not null)
                        """).param("before", Row.utc(before)).update();
    }

    private static Claim claim(Row row) throws SQLException {
        return new Claim(
                row.uuid("id"),
                row.uuid("booking_id"),
                row.integer("line"),
                row.uuid("resource_id"),
                row.uuid("unit_id"),
                Ranges.span(row, "blocked"),
                row.flag("is_out"));
    }
}

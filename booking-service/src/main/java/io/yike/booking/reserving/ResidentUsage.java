package io.yike.booking.reserving;

import io.yike.booking.facilities.Ranges;
import io.yike.booking.reserving.domain.Booking;
import io.yike.kit.jdbc.Row;
import io.yike.kit.time.Span;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Reads residents' past and current bookings for the fair-use rules.
@Repository
public class ResidentUsage {

    /// A number of units that are booked for a span.
    public record Taken(Span span, int quantity) {}

    private final JdbcClient jdbc;

    ResidentUsage(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// Blocks other fair-use checks for this resident at this facility until the transaction ends.
    public void lock(UUID facilityId, UUID residentId) {
        jdbc.sql("select pg_advisory_xact_lock(hashtextextended(:scope, 0))")
                .param("scope", "usage\n" + facilityId + "\n" + residentId)
                .query((_, _) -> true)
                .single();
    }

    /// Counts a resident's bookings that start within a span and are not cancelled, refused or expired. While a move
    /// awaits approval, both of the booking's times are considered.
    ///
    /// @param resourceId counts only this resource; null for all
    /// @param except a booking to ignore, or null
    public int count(UUID residentId, UUID facilityId, @Nullable UUID resourceId, Span within, @Nullable UUID except) {
        return jdbc.sql("""
                        select count(*) as number from booking
                        where resident_id = :residentId and facility_id = :facilityId
                            and (lower(during) >= :start and lower(during) < :end
                                or present_start >= :start and present_start < :end)
                            and state not in ('cancelled', 'expired', 'refused') and id is distinct from :except
                            and (:resourceId::uuid is null or exists (
                                select from booking_line line
                                where line.booking_id = booking.id
                            and coalesce(booking.booked_resource_id, line.resource_id) = :resourceId))
                        """)
                .param("residentId", residentId)
                .param("facilityId", facilityId)
                .param("resourceId", resourceId)
                .param("start", Row.utc(within.start()))
                .param("end", Row.utc(within.end()))
                .param("except", except)
                .query(Row.to(row -> Math.toIntExact(row.number("number"))))
                .single();
    }

    boolean hasOverdueLoan(UUID residentId, UUID facilityId) {
        return jdbc.sql("""
                        select exists (
                            select from booking where resident_id = :residentId and facility_id = :facilityId and state = 'overdue'
                                and not is_visit)
                        """)
                .param("residentId", residentId)
                .param("facilityId", facilityId)
                .query(Boolean.class)
                .single();
    }

    /// Returns the start times of a resident's no-shows and cancellations after the start, since a time, latest first.
    public List<Instant> noShows(UUID residentId, UUID facilityId, Instant since) {
        return jdbc.sql("""
                        select lower(during) as began from booking
                        where resident_id = :residentId and facility_id = :facilityId and (state = 'no_show' or given_up_late)
                            and lower(during) > :since and imposed is distinct from during and booked_resource_id is null
                            and not exists (
                                select from booking_correction where booking_id = booking.id and kind = 'no_show_excused')
                        order by 1 desc
                        """)
                .param("residentId", residentId)
                .param("facilityId", facilityId)
                .param("since", Row.utc(since))
                .query(Row.to(row -> row.instant("began")))
                .list();
    }

    /// Returns a resident's open bookings of these resources that overlap a span. While a move awaits approval, both
    /// of a booking's times count.
    ///
    /// @param except a booking to ignore, or null
    public List<Taken> takenBy(UUID residentId, Collection<UUID> resourceIds, Span within, @Nullable UUID except) {
        return jdbc.sql("""
                        select lower(span) as during_start, upper(span) as during_end, line.quantity
                        from booking join booking_line line on line.booking_id = booking.id
                            cross join unnest(case
                                when present_start is null then tstzmultirange(during)
                                else tstzmultirange(during, tstzrange(present_start, present_end)) end) as times (span)
                        where resident_id = :residentId and line.resource_id = any(:ids) and span && tstzrange(:start, :end)
                            and state in ('held', 'requested', 'confirmed', 'in_use', 'overdue')
                            and booking.id is distinct from :except
                        """)
                .param("residentId", residentId)
                .param("ids", resourceIds.toArray(UUID[]::new))
                .param("start", Row.utc(within.start()))
                .param("end", Row.utc(within.end()))
                .param("except", except)
                .query(Row.to(row -> new Taken(Ranges.span(row, "during"), row.integer("quantity"))))
                .list();
    }

    /// Returns the bookings of these resources within a span by residents outside the group. While a move awaits
    /// approval, both of a booking's times count.
    ///
    /// @param except a booking to ignore, or null
    public List<Taken> takenByOthers(Collection<UUID> resourceIds, String group, Span within, @Nullable UUID except) {
        return jdbc.sql("""
                        select lower(span) as during_start, upper(span) as during_end, line.quantity
                        from booking_line line join booking on booking.id = line.booking_id
                            cross join unnest(case
                                when present_start is null then tstzmultirange(during)
                                else tstzmultirange(during, tstzrange(present_start, present_end)) end) as times (span)
                        where line.resource_id = any(:ids) and span && tstzrange(:start, :end)
                            and state not in ('cancelled', 'expired', 'refused', 'no_show') and booking.id is distinct from :except
                            and not exists (
                                select from member
                                where member.facility_id = booking.facility_id
                                    and member.resident_id = booking.resident_id and :name = any(member.groups))
                        """)
                .param("ids", resourceIds.toArray(UUID[]::new))
                .param("start", Row.utc(within.start()))
                .param("end", Row.utc(within.end()))
                .param("except", except)
                .param("name", group)
                .query(Row.to(row -> new Taken(Ranges.span(row, "during"), row.integer("quantity"))))
                .list();
    }

    /// Whether the resident, or an agent with their mandate, made this booking or another at its facility. The other
    /// must have been in use after the given time, or be upcoming. Another visit does not count.
    public boolean hasOwnBooking(Booking booking, Instant since) {
        return jdbc.sql("""
                        select exists (
                            select from booking
                            where resident_id = :residentId and facility_id = :facilityId
                                and (id = :id or not is_visit and state not in ('held', 'expired')
                                    and (state = 'overdue' or upper(during) > :since))
                                and (consent is null or booked_by in (
                                    select holder from mandate where resident_id = :residentId and not ended))
                                and not exists (
                                    select from booking_correction where booking_id = booking.id and kind = 'continues'))
                        """)
                .param("id", booking.id())
                .param("residentId", booking.residentId())
                .param("facilityId", booking.facilityId())
                .param("since", Row.utc(since))
                .query(Boolean.class)
                .single();
    }
}

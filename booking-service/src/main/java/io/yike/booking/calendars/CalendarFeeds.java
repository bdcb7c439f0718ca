package io.yike.booking.calendars;

import io.yike.booking.facilities.Ranges;
import io.yike.kit.jdbc.Row;
import io.yike.kit.page.Capped;
import io.yike.kit.time.Span;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Stores calendar links, and reads the bookings that calendars and exports show.
@Repository
class CalendarFeeds {

    /// A calendar link. Its token is derived from its id and a configured key, and is not stored.
    ///
    /// @param residentId the resident whose bookings it shows; null for a resource's calendar
    /// @param resourceId the resource whose bookings it shows; null for a resident's calendar
    public record Link(
            UUID id,
            @Nullable UUID residentId,
            @Nullable UUID resourceId,
            @Nullable UUID facilityId,
            boolean revoked,
            Instant createdAt) {}

    /// A booking as calendars and exports show it.
    ///
    /// @param resourceNames the names of the booked resources
    public record FeedBooking(
            UUID bookingId,
            UUID residentId,
            @Nullable String residentName,
            Span span,
            int people,
            String resourceNames,
            String facility,
            @Nullable String address,
            String state,
            Instant changedAt,
            long version) {}

    private static final String SELECT_BOOKINGS = """
            select booking.id, booking.resident_id, booking.resident_name, lower(during) as during_start, upper(during) as during_end, people,
                booking.state, booking.changed_at, booking.version, facility.name as facility, facility.address,
                (select string_agg(case when line.quantity = 1 then resource.name
                            else line.quantity || ' × ' || resource.name end, ', ' order by line.line)
                    from booking_line line join resource on resource.id = line.resource_id
                    where line.booking_id = booking.id) as what
            from booking join facility on facility.id = booking.facility_id
            """;

    private static final String NOT_DISCARDED = " booking.state not in ('expired', 'cancelled', 'refused') ";

    private static final int MAX_LINKS = 200;

    /// A calendar with more entries loses its earliest ones.
    private static final String LATEST_ENTRIES = "order by during_start desc, id desc limit 10000";

    private final JdbcClient jdbc;

    CalendarFeeds(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    public void add(Link link) {
        jdbc.sql("""
                        insert into calendar_link (id, resident_id, resource_id, facility_id, revoked, created_at)
                        values (:id, :residentId, :resourceId, :facilityId, :revoked, :createdAt)
                        """)
                .param("id", link.id())
                .param("residentId", link.residentId())
                .param("resourceId", link.resourceId())
                .param("facilityId", link.facilityId())
                .param("revoked", link.revoked())
                .param("createdAt", Row.utc(link.createdAt()))
                .update();
    }

    public Optional<Link> find(UUID linkId) {
        return jdbc.sql("select * from calendar_link where id = :id")
                .param("id", linkId)
                .query(Row.to(CalendarFeeds::link))
                .optional();
    }

    /// Returns the links of these residents and facilities, newest first. Revoked links are left out first.
    public Capped<Link> list(Set<UUID> residents, Set<UUID> facilities) {
        Capped<Link> links = Capped.of(MAX_LINKS, limit -> list(residents, facilities, limit));
        // The text of a UUID sorts like its bytes, and so by time.
        Comparator<Link> byAge = Comparator.comparing(link -> link.id().toString());
        return new Capped<>(links.items().stream().sorted(byAge.reversed()).toList(), links.isCut());
    }

    private List<Link> list(Set<UUID> residents, Set<UUID> facilities, int limit) {
        return jdbc.sql("""
                        select * from calendar_link
                        where resident_id = any(:residents) or facility_id = any(:facilities)
                        order by revoked, id desc limit :limit
                        """)
                .param("limit", limit)
                .param("residents", residents.toArray(UUID[]::new))
                .param("facilities", facilities.toArray(UUID[]::new))
                .query(Row.to(CalendarFeeds::link))
                .list();
    }

    public void revoke(UUID linkId) {
        jdbc.sql("update calendar_link set revoked = true where id = :id")
                .param("id", linkId)
                .update();
    }

    /// Returns a resident's bookings that end after `from`, except expired, cancelled and refused ones.
    public List<FeedBooking> bookingsOfResident(UUID residentId, Instant from) {
        return jdbc.sql(SELECT_BOOKINGS + "where resident_id = :id and upper(during) > :from and" + NOT_DISCARDED
                        + LATEST_ENTRIES)
                .param("id", residentId)
                .param("from", Row.utc(from))
                .query(Row.to(CalendarFeeds::feedBooking))
                .list()
                .reversed();
    }

    /// Returns the bookings of a resource, of its parent rooms and of its parts.
    public List<FeedBooking> bookingsOfResource(UUID resourceId, Instant from) {
        return jdbc.sql("""
                        with recursive within as (
                            select id from resource where id = :id
                            union all select part.id from resource part join within on part.parent_id = within.id),
                        ancestors as (
                            select parent_id as id from resource where id = :id
                            union all select room.parent_id from resource room join ancestors on room.id = ancestors.id)
                        """ + SELECT_BOOKINGS + """
                        where booking.facility_id = (select facility_id from resource where id = :id)
                            and upper(during) > :from and exists (
                            select from booking_line line where line.booking_id = booking.id
                                and line.resource_id in (select id from within union select id from ancestors)) and
                        """ + NOT_DISCARDED + LATEST_ENTRIES)
                .param("id", resourceId)
                .param("from", Row.utc(from))
                .query(Row.to(CalendarFeeds::feedBooking))
                .list()
                .reversed();
    }

    /// Returns the first bookings of a facility that overlap the span.
    public List<FeedBooking> bookingsOfFacility(UUID facilityId, Span span, int limit) {
        return jdbc.sql(SELECT_BOOKINGS + """
                        where booking.facility_id = :id and upper(during) > :start and lower(during) < :end
                        order by during_start, id limit :limit
                        """)
                .param("limit", limit)
                .param("id", facilityId)
                .param("start", Row.utc(span.start()))
                .param("end", Row.utc(span.end()))
                .query(Row.to(CalendarFeeds::feedBooking))
                .list();
    }

    private static Link link(Row row) throws SQLException {
        return new Link(
                row.uuid("id"),
                row.findUuid("resident_id").orElse(null),
                row.findUuid("resource_id").orElse(null),
                row.findUuid("facility_id").orElse(null),
                row.flag("revoked"),
                row.instant("created_at"));
    }

    private static FeedBooking feedBooking(Row row) throws SQLException {
        return new FeedBooking(
                row.uuid("id"),
                row.uuid("resident_id"),
                row.findText("resident_name").orElse(null),
                Ranges.span(row, "during"),
                row.integer("people"),
                row.text("what"),
                row.text("facility"),
                row.findText("address").orElse(null),
                row.text("state"),
                row.instant("changed_at"),
                row.number("version"));
    }
}

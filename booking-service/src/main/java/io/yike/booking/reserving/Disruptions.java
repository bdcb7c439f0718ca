package io.yike.booking.reserving;

import io.yike.kit.jdbc.Row;
import io.yike.kit.time.Span;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Stores what has happened to a booking through no fault of its resident: a late item, a time that the keeper chose,
/// or a facility that has moved. [Bookings#markDelayed] begins a delay, because it also publishes an event.
@Repository
public class Disruptions {

    private final JdbcClient jdbc;

    Disruptions(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// Returns the upcoming bookings of a resource whose residents believe that their item is missing, in id order.
    List<UUID> awaitingUnits(UUID resourceId) {
        return jdbc.sql("""
                        select id from booking
                        where delayed and not delay_over and state in ('held', 'requested', 'confirmed')
                            and id in (select booking_id from claim where active and resource_id = :id)
                        order by id
                        """)
                .param("id", resourceId)
                .query(Row.to(row -> row.uuid("id")))
                .list();
    }

    /// Returns the ids of the upcoming bookings, among these, whose item is missing.
    public Set<UUID> stillDelayed(List<UUID> bookingIds) {
        return jdbc.sql("""
                        select id from booking
                        where id = any(:ids) and delayed and not delay_over and state in ('held', 'requested', 'confirmed')
                        """)
                .param("ids", bookingIds.toArray(UUID[]::new))
                .query(Row.to(row -> row.uuid("id")))
                .set();
    }

    /// Records that the item of a locked, delayed booking is available again. The booking stays free to cancel or miss,
    /// because its resident may have made other plans.
    ///
    /// @return false if that was already recorded
    boolean markAvailableAgain(UUID bookingId) {
        return jdbc.sql("update booking set delay_over = true where id = :id and delayed and not delay_over")
                        .param("id", bookingId)
                        .update()
                == 1;
    }

    /// Whether the booking is marked as delayed, because its unit is unavailable.
    public boolean isDelayed(UUID bookingId) {
        return jdbc.sql("select delayed from booking where id = :id")
                .param("id", bookingId)
                .query(Row.to(row -> row.flag("delayed")))
                .single();
    }

    /// Whether the resident may cancel, move or miss the booking for free: its unit is unavailable, the keeper chose
    /// its time or a substitute, its facility has moved, or its resource or facility is retired.
    boolean isDisrupted(UUID bookingId) {
        return !disrupted(List.of(bookingId)).isEmpty();
    }

    /// Returns the ids, among these, for which [#isDisrupted] holds.
    Set<UUID> disrupted(List<UUID> bookingIds) {
        Set<UUID> disrupted = new HashSet<>(movedByKeeper(bookingIds));
        disrupted.addAll(jdbc.sql("""
                        select booking.id from booking join facility on facility.id = booking.facility_id
                        where booking.id = any(:ids) and (booking.delayed or booking.relocated or facility.retired
                            or booking.booked_resource_id is not null or exists (
                            select from booking_line line join resource on resource.id = line.resource_id
                            where line.booking_id = booking.id and resource.retired))
                        """)
                .param("ids", bookingIds.toArray(UUID[]::new))
                .query(Row.to(row -> row.uuid("id")))
                .list());
        return disrupted;
    }

    /// Stores the time that a keeper chose without the resident's agreement; null once the resident has chosen.
    void setTimeChosenByKeeper(UUID bookingId, @Nullable Span time) {
        jdbc.sql("""
                        update booking
                        set imposed = case when :start::timestamptz is not null then tstzrange(:start, :end) end
                        where id = :id
                        """)
                .param("id", bookingId)
                .param("start", time == null ? null : Row.utc(time.start()))
                .param("end", time == null ? null : Row.utc(time.end()))
                .update();
    }

    /// Returns the ids of the bookings, among these, whose current time the keeper chose without the resident's
    /// agreement.
    public Set<UUID> movedByKeeper(List<UUID> bookingIds) {
        return bookingIds.isEmpty()
                ? Set.of()
                : Set.copyOf(jdbc.sql("""
                        select id from booking
                        where id = any(:ids) and imposed
                            = case when present_start is null then during else tstzrange(present_start, present_end) end
                        """)
                        .param("ids", bookingIds.toArray(UUID[]::new))
                        .query(Row.to(row -> row.uuid("id")))
                        .list());
    }

    /// Records that the facility of these locked bookings has moved.
    void markRelocated(List<UUID> bookingIds) {
        jdbc.sql("update booking set relocated = true where id = any(:ids)")
                .param("ids", bookingIds.toArray(UUID[]::new))
                .update();
    }

    /// Returns the ids of the bookings, among these, whose facility moved before they began.
    public Set<UUID> relocated(List<UUID> bookingIds) {
        return jdbc.sql("select id from booking where id = any(:ids) and relocated")
                .param("ids", bookingIds.toArray(UUID[]::new))
                .query(Row.to(row -> row.uuid("id")))
                .set();
    }

    boolean isMovedByKeeper(UUID bookingId) {
        return !movedByKeeper(List.of(bookingId)).isEmpty();
    }
}

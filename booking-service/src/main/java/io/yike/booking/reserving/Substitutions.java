package io.yike.booking.reserving;

import io.yike.booking.reserving.domain.Booking;
import io.yike.kit.jdbc.Row;
import java.util.Collection;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Stores which service the resident had booked, for the visits to which the office has sent a substitute.
@Repository
public class Substitutions {

    private final JdbcClient jdbc;

    Substitutions(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// Gives a locked visit to another service. A later substitution keeps the service that was booked first, and
    /// a return to that service ends the substitution.
    void add(Booking booking, UUID substituteId) {
        jdbc.sql("""
                with line as (update booking_line set resource_id = :substituteId where booking_id = :id)
                update booking set booked_resource_id = nullif(coalesce(booked_resource_id, :formerId), :substituteId)
                where id = :id
                """)
                .param("id", booking.id())
                .param("substituteId", substituteId)
                .param("formerId", booking.lines().getFirst().resourceId())
                .update();
    }

    /// Returns the services that were booked, by booking id. A booking without a substitute is absent.
    public Map<UUID, UUID> bookedResources(Collection<Booking> bookings) {
        UUID[] ids = bookings.stream().filter(Booking::isVisit).map(Booking::id).toArray(UUID[]::new);
        return ids.length == 0
                ? Map.of()
                : jdbc
                        .sql(
                                "select id, booked_resource_id from booking where id = any(:ids) and booked_resource_id is not null")
                        .param("ids", ids)
                        .query(Row.to(row -> Map.entry(row.uuid("id"), row.uuid("booked_resource_id"))))
                        .list()
                        .stream()
                        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }
}

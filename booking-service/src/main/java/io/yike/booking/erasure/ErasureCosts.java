package io.yike.booking.erasure;

import io.yike.booking.reserving.Bookings;
import io.yike.booking.reserving.CancelBooking;
import io.yike.booking.reserving.domain.CancelTerms;
import io.yike.kit.jdbc.Row;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Works out what [EraseResident] would cost a resident now.
@Component
class ErasureCosts {

    private final PersonalData personalData;
    private final Bookings bookings;
    private final CancelBooking cancelBooking;
    private final JdbcClient jdbc;

    ErasureCosts(PersonalData personalData, Bookings bookings, CancelBooking cancelBooking, JdbcClient jdbc) {
        this.personalData = personalData;
        this.bookings = bookings;
        this.cancelBooking = cancelBooking;
        this.jdbc = jdbc;
    }

    /// A booking that the erasure would cancel, with the names of its resources.
    record Cancellation(UUID bookingId, String name, String secondName, Instant start, CancelTerms terms) {}

    /// Returns the cancellations, earliest first.
    List<Cancellation> cancellations(UUID residentId) {
        List<UUID> ids = personalData.upcomingBookings(residentId);
        Map<UUID, CancelTerms> terms = cancelBooking.termsOfEach(bookings.findAll(ids));
        return jdbc.sql("""
                        select booking.id, lower(during) as start, string_agg(name, ' + ' order by line) as name,
                            string_agg(coalesce(second_name, name), ' + ' order by line) as second_name
                        from booking join booking_line on booking_id = booking.id join resource on resource.id = resource_id
                        where booking.id = any(:ids) group by booking.id order by start, booking.id
                        """)
                .param("ids", ids.toArray(UUID[]::new))
                .query(Row.to(row -> new Cancellation(
                        row.uuid("id"),
                        row.text("name"),
                        row.text("second_name"),
                        row.instant("start"),
                        Objects.requireNonNull(terms.get(row.uuid("id"))))))
                .list();
    }
}

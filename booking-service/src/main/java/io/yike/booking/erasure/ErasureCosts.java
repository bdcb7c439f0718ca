package io.yike.booking.erasure;

import io.yike.booking.BookingSettings;
import io.yike.booking.reserving.Bookings;
import io.yike.booking.reserving.CancelBooking;
import io.yike.booking.reserving.domain.CancelTerms;
import io.yike.kit.jdbc.Row;
import io.yike.payments.Money;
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
    private final BookingSettings settings;
    private final JdbcClient jdbc;

    ErasureCosts(
            PersonalData personalData,
            Bookings bookings,
            CancelBooking cancelBooking,
            BookingSettings settings,
            JdbcClient jdbc) {
        this.personalData = personalData;
        this.bookings = bookings;
        this.cancelBooking = cancelBooking;
        this.settings = settings;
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

    /// Returns the cash that facilities owe the resident for bookings that have ended, also if it is not listed as a
    /// refund yet. After the erasure, they cannot tell whose it is.
    Money cashRefunds(UUID residentId) {
        long amount = jdbc.sql("""
                        select coalesce(sum(owed.amount), 0)::bigint from booking, lateral (
                            select amount from cash_refund where booking_id = booking.id and paid_at is null
                            union all
                            select amount - coalesce(moved, 0) from payment
                            where booking_id = booking.id and method = 'cash'
                                and payment.state in ('authorised', 'capturing', 'releasing')
                                and booking.state not in ('held', 'requested', 'confirmed', 'in_use', 'overdue')) owed
                        where resident_id = :id
                        """).param("id", residentId).query(Long.class).single();
        return new Money(amount, settings.currency());
    }
}

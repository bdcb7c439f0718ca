package io.yike.booking.reserving;

import io.yike.kit.jdbc.Row;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Stores which bookings are loans by days, and how often each loan was renewed.
@Repository
public class Loans {

    private final JdbcClient jdbc;

    Loans(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// Returns the ids, among these, of the loans that were booked by their first day.
    public Set<UUID> byDays(List<UUID> bookingIds) {
        return Set.copyOf(jdbc.sql("select id from booking where id = any(:ids) and by_days")
                .param("ids", bookingIds.toArray(UUID[]::new))
                .query(Row.to(row -> row.uuid("id")))
                .list());
    }

    boolean isByDays(UUID bookingId) {
        return !byDays(List.of(bookingId)).isEmpty();
    }

    public int renewals(UUID bookingId) {
        return jdbc.sql("select renewals from booking where id = :id")
                .param("id", bookingId)
                .query(Row.to(row -> row.integer("renewals")))
                .single();
    }

    void countRenewal(UUID bookingId) {
        jdbc.sql("update booking set renewals = renewals + 1 where id = :id")
                .param("id", bookingId)
                .update();
    }
}

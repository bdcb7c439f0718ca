package io.yike.booking.borrowers;

import io.yike.booking.facilities.Ranges;
import io.yike.booking.facilities.domain.Borrower;
import io.yike.kit.jdbc.Row;
import io.yike.kit.time.Span;
import io.yike.tables.lists.EarlierImports;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Moves a borrower's rows to an account, and stores a resident's wrong names and dismissals.
@Repository
public class BorrowerLinks {

    private final JdbcClient jdbc;

    BorrowerLinks(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// A booking of a record, with the names of its resources.
    ///
    /// @param state the state's API value
    public record NamedBooking(String name, String secondName, Span span, String state) {

        public boolean isOpen() {
            return Set.of("held", "requested", "confirmed", "in_use", "overdue").contains(state);
        }
    }

    /// Returns the bookings of a record at its facility, earliest end first.
    public List<NamedBooking> bookingsOf(Borrower borrower) {
        return jdbc.sql("""
                select string_agg(name, ' + ' order by line) as name,
                    string_agg(coalesce(second_name, name), ' + ' order by line) as second_name,
                    lower(during) as during_start, upper(during) as during_end, state
                from booking join booking_line on booking_id = booking.id join resource on resource.id = resource_id
                where resident_id = :id and booking.facility_id = :facilityId
                group by booking.id order by upper(during), booking.id
                """)
                .param("id", borrower.residentId())
                .param("facilityId", borrower.facilityId())
                .query(Row.to(row -> new NamedBooking(
                        row.text("name"), row.text("second_name"), Ranges.span(row, "during"), row.text("state"))))
                .list();
    }

    /// Locks the record's bookings, which come before residents in the lock order.
    void lockBookings(Borrower borrower) {
        jdbc.sql("select id from booking where resident_id = :id order by id for no key update")
                .param("id", borrower.residentId())
                .query(Row.to(row -> row.uuid("id")))
                .list();
    }

    /// Gives a locked record and its bookings at its facility to an account. If the account is a member already, it
    /// keeps its groups too.
    void move(Borrower borrower, UUID residentId) {
        EarlierImports.move(jdbc, borrower.residentId(), residentId);
        for (String statement : List.of(
                """
                update booking set resident_id = :residentId, changed_at = now()
                where resident_id = :id and facility_id = :facilityId
                """,
                "update booking_series set resident_id = :residentId where resident_id = :id and facility_id = :facilityId",
                "delete from member where resident_id = :id and facility_id = :facilityId",
                """
                insert into member (facility_id, resident_id, groups, name, phone, number, borrower_since, linked)
                values (:facilityId, :residentId, :groups, :name, :phone, :number, :since, true)
                on conflict (facility_id, resident_id) do update
                set groups = array(select distinct unnest(member.groups || excluded.groups)), name = excluded.name,
                    phone = excluded.phone, number = coalesce(excluded.number, member.number), linked = true,
                    borrower_since = least(member.borrower_since, excluded.borrower_since)
                """)) {
            jdbc.sql(statement)
                    .param("id", borrower.residentId())
                    .param("facilityId", borrower.facilityId())
                    .param("residentId", residentId)
                    .param("groups", borrower.groups().toArray(String[]::new))
                    .param("name", borrower.details().name())
                    .param("phone", borrower.details().phone())
                    .param("number", borrower.details().number())
                    .param("since", Row.utc(borrower.createdAt()))
                    .update();
        }
    }

    void dismiss(Borrower borrower, UUID residentId) {
        jdbc.sql("""
                insert into dismissed_borrower (facility_id, borrower_id, resident_id)
                values (:facilityId, :id, :residentId) on conflict do nothing
                """)
                .param("facilityId", borrower.facilityId())
                .param("id", borrower.residentId())
                .param("residentId", residentId)
                .update();
    }

    /// Returns when the resident typed wrong names after a time, earliest first. The resident's other tries wait until
    /// the transaction ends.
    List<Instant> lockWrongNames(UUID residentId, Instant after) {
        jdbc.sql("select pg_advisory_xact_lock(hashtextextended(:scope, 0))")
                .param("scope", "borrower-link\n" + residentId)
                .query((_, _) -> true)
                .single();
        return jdbc.sql("select at from wrong_borrower_name where resident_id = :id and at > :after order by at")
                .param("id", residentId)
                .param("after", Row.utc(after))
                .query(Row.to(row -> row.instant("at")))
                .list();
    }

    void addWrongName(UUID residentId, Instant at) {
        jdbc.sql("insert into wrong_borrower_name (resident_id, at) values (:id, :at)")
                .param("id", residentId)
                .param("at", Row.utc(at))
                .update();
    }

    void deleteWrongNames(Instant before) {
        jdbc.sql("delete from wrong_borrower_name where at < :before")
                .param("before", Row.utc(before))
                .update();
    }
}

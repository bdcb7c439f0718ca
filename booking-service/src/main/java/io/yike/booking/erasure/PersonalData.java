package io.yike.booking.erasure;

import io.yike.booking.facilities.Borrowers;
import io.yike.contracts.event.ResidentForgottenByBooking;
import io.yike.kit.event.Outbox;
import io.yike.kit.event.OutgoingEvent;
import io.yike.kit.jdbc.Row;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Reads, exports and erases a resident's personal data in this service.
@Repository
public class PersonalData {

    private final JdbcClient jdbc;
    private final Outbox outbox;
    private final Borrowers borrowers;

    PersonalData(JdbcClient jdbc, Outbox outbox, Borrowers borrowers) {
        this.borrowers = borrowers;
        this.jdbc = jdbc;
        this.outbox = outbox;
    }

    /// A booking in use, an active cell hold, or cash that a facility owes. Each delays the resident's erasure.
    ///
    /// @param kind `booking`, `cell_hold` or `cash_refund`
    /// @param until when it is expected to end; null for cash
    public record OngoingUse(String kind, UUID id, @Nullable Instant until) {

        boolean isCashOwed() {
            return kind.equals("cash_refund");
        }
    }

    /// Cash counts from the end of its booking, also if it is not listed as a refund yet. After the erasure, the
    /// facility could not tell whose it is.
    public List<OngoingUse> ongoingUses(UUID residentId) {
        return jdbc.sql("""
                        select 'booking' as what, id, upper(during) as until from booking
                        where resident_id = :id and state in ('in_use', 'overdue')
                        union all
                        select 'cell_hold', id, ends_at from cell_hold where resident_id = :id
                            and state not in ('uncollected', 'released')
                        union all
                        select 'cash_refund', id, null from booking where resident_id = :id and (
                            exists (select from cash_refund where booking_id = booking.id and paid_at is null)
                            or state not in ('held', 'requested', 'confirmed', 'in_use', 'overdue') and exists (
                                select from payment
                                where booking_id = booking.id and method = 'cash' and amount > coalesce(moved, 0)
                                    and payment.state in ('authorised', 'capturing', 'releasing')))
                        order by until, id
                        """)
                .param("id", residentId)
                .query(Row.to(row -> new OngoingUse(
                        row.text("what"),
                        row.uuid("id"),
                        row.findInstant("until").orElse(null))))
                .list();
    }

    /// Returns the resident's bookings that have neither started nor ended.
    List<UUID> upcomingBookings(UUID residentId) {
        return jdbc.sql("""
                        select id from booking where resident_id = :id and state in ('held', 'requested', 'confirmed')
                        order by id
                        """)
                .param("id", residentId)
                .query(Row.to(row -> row.uuid("id")))
                .list();
    }

    /// Makes the database refuse new rows for the resident. Waits for transactions that are adding such a row.
    public void blockNewRows(UUID residentId, Instant now) {
        jdbc.sql("select 1 as locked from pg_advisory_xact_lock(hashtextextended('resident ' || :id::uuid, 0))")
                .param("id", residentId)
                .query(Row.to(row -> row.integer("locked")))
                .single();
        // A transaction that has locked the resident's borrower record adds rows without the lock above.
        jdbc.sql("""
                        select facility_id from member where resident_id = :id and borrower_since is not null
                        order by facility_id for no key update
                        """).param("id", residentId).query(UUID.class).list();
        jdbc.sql(
                        "insert into forgotten (digest, at) values (sha256(uuid_send(:id::uuid)), :now) on conflict do nothing")
                .param("id", residentId)
                .param("now", Row.utc(now))
                .update();
        jdbc.sql("update waiting set state = 'left' where resident_id = :id and state = 'waiting'")
                .param("id", residentId)
                .update();
    }

    void addPendingErasure(UUID erasureId, UUID residentId) {
        jdbc.sql("insert into to_forget (erasure_id, resident_id) values (:erasureId, :id) on conflict do nothing")
                .param("erasureId", erasureId)
                .param("id", residentId)
                .update();
    }

    Optional<UUID> findPendingErasure(UUID erasureId) {
        return jdbc.sql("select resident_id from to_forget where erasure_id = :id for update")
                .param("id", erasureId)
                .query(Row.to(row -> row.uuid("resident_id")))
                .optional();
    }

    /// Moves the resident's history to an anonymous id, and deletes notes, photos, the addresses of visits,
    /// memberships, mandates and calendar links.
    void erase(UUID residentId, UUID anonymousId) {
        borrowers.markErased(residentId);
        for (String statement : List.of(
                "delete from member where resident_id = :id",
                "delete from wrong_borrower_name where resident_id = :id",
                "delete from dismissed_borrower where resident_id = :id",
                "delete from calendar_link where resident_id = :id",
                "delete from mandate where resident_id = :id",
                "delete from acted_for where resident_id = :id",
                "delete from medicine_code where resident_id = :id",
                "delete from visit where booking_id in (select id from booking where resident_id = :id)",
                "delete from cell_collector where resident_id = :id",
                "delete from cell_collector where hold_id in (select id from cell_hold where resident_id = :id)",
                "update cell_hold set resident_id = :anonymousId, reference = null where resident_id = :id",
                """
                update handover set note = null, photo = null, missing_parts = '{}'
                where booking_id in (select id from booking where resident_id = :id)
                """,
                """
                update damage set description = 'forgotten', photo = null, photo_ids = '{}', reported_by = 'nobody'
                where booking_id in (select id from booking where resident_id = :id)
                """,
                """
                update booking_correction set note = null
                where booking_id in (select id from booking where resident_id = :id)
                """,
                """
                update booking set resident_name = null, refusal_note = null, not_moved_note = null, booked_by = 'nobody',
                    sign = null, resident_id = :anonymousId
                where resident_id = :id
                """,
                "update booking_series set resident_id = :anonymousId where resident_id = :id",
                "update waiting set resident_id = :anonymousId, sign = null, resident_name = null where resident_id = :id",
                "update dispensing set resident_id = :anonymousId where resident_id = :id")) {
            jdbc.sql(statement)
                    .param("id", residentId)
                    .param("anonymousId", anonymousId)
                    .update();
        }
    }

    /// Publishes that the erasure is complete, in the current transaction.
    void publishErased(UUID erasureId, Instant at) {
        jdbc.sql("delete from to_forget where erasure_id = :id")
                .param("id", erasureId)
                .update();
        outbox.append(new OutgoingEvent(
                ResidentForgottenByBooking.TYPE,
                erasureId.toString(),
                1,
                new ResidentForgottenByBooking(erasureId, at)));
    }

    /// Exports all data about a resident as JSON, with one section for each kind of data.
    public String exportAsJson(UUID residentId) {
        return jdbc.sql("""
                        select json_build_object(
                            'bookings', (select coalesce(json_agg(json_strip_nulls(json_build_object(
                                    'bookingId', booking.id, 'facility', facility.name, 'name', resident_name,
                                    'sign', sign,
                                    'what', (select json_agg(resource.name order by line.line) from booking_line line
                                        join resource on resource.id = line.resource_id where line.booking_id = booking.id),
                                    'start', lower(during), 'end', upper(during), 'people', people,
                                    'state', booking.state, 'consent', consent, 'consentedAt', consented_at,
                                    'currency', currency, 'fee', nullif(fee, 0), 'deposit', nullif(deposit, 0),
                                    'bookedAt', booking.created_at,
                                    'visit', (select json_build_object(
                                            'address', address, 'lat', lat, 'lng', lng, 'phone', phone, 'note', note,
                                            'workerName', worker_name, 'departedAt', departed_at)
                                        from visit where visit.booking_id = booking.id),
                                    'handedOver', (select json_agg(json_strip_nulls(json_build_object(
                                            'what', handover.what, 'unit', unit.code, 'condition', handover.condition,
                                            'note', note, 'missingParts', missing_parts, 'at', at)) order by at)
                                        from handover join unit on unit.id = handover.unit_id
                                        where handover.booking_id = booking.id),
                                    'corrections', (select json_agg(json_strip_nulls(json_build_object(
                                            'kind', kind, 'note', note, 'at', at)) order by at)
                                        from booking_correction where booking_correction.booking_id = booking.id),
                                    'refunds', (select json_agg(json_build_object(
                                            'amount', amount, 'reason', reason, 'status', status, 'at', at) order by at)
                                        from refund_part where refund_part.booking_id = booking.id),
                                    'damages', (select json_agg(json_strip_nulls(json_build_object(
                                            'description', description, 'kept', kept, 'reportedAt', reported_at))
                                            order by reported_at)
                                        from damage where damage.booking_id = booking.id))) order by booking.id), '[]')
                                from booking join facility on facility.id = booking.facility_id where resident_id = :id),
                            'series', (select coalesce(json_agg(json_build_object(
                                    'recurrence', recurrence, 'bookedAt', created_at) order by id), '[]')
                                from booking_series where resident_id = :id),
                            'waitingFor', (select coalesce(json_agg(json_build_object(
                                    'what', resource.name, 'start', lower(during), 'end', upper(during),
                                    'state', state, 'sign', sign, 'name', resident_name, 'people', people)
                                order by waiting.id), '[]')
                                from waiting join resource on resource.id = waiting.resource_id where resident_id = :id),
                            'groups', (select coalesce(json_agg(json_build_object(
                                    'facility', facility.name, 'groups', member.groups, 'name', member.name,
                                    'requested', requested, 'typedPhone', member.phone, 'memberNumber', member.number) order by facility.id), '[]')
                                from member join facility on facility.id = member.facility_id where resident_id = :id),
                            'borrowerLinks', (select json_build_object(
                                'wrongNamesAt', (select coalesce(json_agg(at order by at), '[]')
                                    from wrong_borrower_name where resident_id = :id),
                                'dismissedFacilities', (select coalesce(json_agg(facility.name order by facility.id), '[]')
                                    from dismissed_borrower join facility on facility.id = facility_id
                                    where resident_id = :id))),
                            'medicine', (select coalesce(json_agg(json_build_object(
                                    'name', medicine.name, 'pieces', quantity, 'at', at) order by dispensing.id), '[]')
                                from dispensing join medicine on medicine.id = dispensing.medicine_id
                                where resident_id = :id),
                            'calendars', (select coalesce(json_agg(json_build_object(
                                    'since', created_at, 'revoked', revoked) order by id), '[]')
                                from calendar_link where resident_id = :id),
                            'lockerCells', (select coalesce(json_agg(json_strip_nulls(json_build_object(
                                    'facility', facility.name, 'cell', cell.label, 'purpose', purpose,
                                    'reference', reference, 'state', state, 'outcome', outcome,
                                    'collectedForSomebodyElse', nullif(hold.resident_id is distinct from :id, false),
                                    'since', hold.created_at)) order by hold.id), '[]')
                                from cell_hold hold join cell on cell.id = hold.cell_id
                                    join facility on facility.id = hold.facility_id
                                where hold.resident_id = :id
                                    or hold.id in (select hold_id from cell_collector where resident_id = :id)),
                            'askedByAgents', (select coalesce(json_agg(json_build_object(
                                    'agent', agent, 'request', request, 'within', hour) order by hour, request collate pg_c_utf8), '[]')
                                from acted_for where resident_id = :id))
                            ::text as record
                        """)
                .param("id", residentId)
                .query(Row.to(row -> row.text("record")))
                .single();
    }
}

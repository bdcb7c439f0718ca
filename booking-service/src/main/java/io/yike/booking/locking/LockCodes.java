package io.yike.booking.locking;

import io.yike.booking.keeping.Ranges;
import io.yike.kit.jdbc.Row;
import io.yike.kit.step.LeasedSteps;
import io.yike.kit.time.Span;
import io.yike.kit.wire.WireValues;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Where codes at locks live, with the steps that are due, and what locks know by themselves.
@Repository
public class LockCodes {

    private static final String COLUMNS = "*, lower(valid) as valid_start, upper(valid) as valid_end";

    private final JdbcClient jdbc;
    private final CodeSeal seal;
    private final ObjectProvider<LeasedSteps<LockCode>> steps;
    private final Duration sendBefore;

    /// @param steps told of each step that falls due here
    LockCodes(JdbcClient jdbc, CodeSeal seal, ObjectProvider<LeasedSteps<LockCode>> steps, LockSettings settings) {
        this.jdbc = jdbc;
        this.seal = seal;
        this.steps = steps;
        this.sendBefore = settings.sendBefore();
    }

    /// Writes that the locks of what is booked are to know the booking's present code. A lock holds few
    /// codes, so the code is sent only shortly before it is needed.
    public void setAll(UUID bookingId, Span valid, Instant now) {
        Instant needed = valid.start().minus(sendBefore);
        Instant due = needed.isAfter(now) ? needed : now;
        jdbc.sql("""
                        insert into lock_code (booking_id, number, resource_id, lock_id, valid, state, step_due_at)
                        select code.booking_id, code.number, resource.id, resource.lock_id, tstzrange(:start, :end),
                            'setting', :due
                        from access_code code, resource
                        where code.booking_id = :id and not code.revoked and resource.lock_id is not null
                            and (resource.id in (select resource_id from booking_line where booking_id = :id)
                                or resource.id in (select resource_id from claim where booking_id = :id and active))
                        """)
                .param("id", bookingId)
                .param("start", Row.utc(valid.start()))
                .param("end", Row.utc(valid.end()))
                .param("due", Row.utc(due))
                .update();
        steps.ifAvailable(LeasedSteps::wakeAfterCommit);
    }

    /// Writes that no lock is to know a code of the booking. A code that was never sent needs no call.
    public void revokeAll(UUID bookingId, Instant due) {
        jdbc.sql("""
                        update lock_code set attempts = 0, leased_until = null, problem = null,
                            state = case when state = 'setting' and attempts = 0 then 'revoked' else 'revoking' end,
                            step_due_at = case when state = 'set' or attempts > 0 then :due::timestamptz end
                        where booking_id = :id and state in ('setting', 'set')
                        """).param("id", bookingId).param("due", Row.utc(due)).update();
        steps.ifAvailable(LeasedSteps::wakeAfterCommit);
    }

    /// Of the booking's present code.
    public List<LockCode> present(UUID bookingId) {
        return jdbc.sql("select " + COLUMNS + """
                         from lock_code where booking_id = :id
                            and number = (select number from access_code where booking_id = :id and not revoked)
                        order by resource_id
                        """)
                .param("id", bookingId)
                .query(Row.to(LockCodes::code))
                .list();
    }

    /// Returns the facility's current codes that have a problem, the earliest first.
    public List<LockCode> unsent(UUID facilityId, Instant now, int limit) {
        return jdbc.sql("select " + COLUMNS + """
                         from lock_code
                        where problem is not null and upper(valid) > :now
                            and resource_id in (select id from resource where facility_id = :id)
                            and exists (select from access_code code
                                where code.booking_id = lock_code.booking_id and code.number = lock_code.number
                                    and not code.revoked)
                        order by lower(valid), booking_id, resource_id limit :limit
                        """)
                .param("id", facilityId)
                .param("now", Row.utc(now))
                .param("limit", limit)
                .query(Row.to(LockCodes::code))
                .list();
    }

    /// Returns the bookings whose current code is not meant for the lock that the resource has now, by id.
    public List<UUID> bookingsAtAnotherLock(UUID resourceId) {
        return jdbc.sql("""
                        select code.booking_id from resource join access_code code using (facility_id)
                        where resource.id = :id and not code.revoked
                            and (exists (select from booking_line where booking_id = code.booking_id and resource_id = :id)
                                or exists (select from claim
                                    where booking_id = code.booking_id and resource_id = :id and active))
                            and resource.lock_id is distinct from (select lock_id from lock_code
                                where booking_id = code.booking_id and number = code.number and resource_id = :id)
                        order by code.booking_id
                        """)
                .param("id", resourceId)
                .query(Row.to(row -> row.uuid("booking_id")))
                .list();
    }

    /// Takes at most `limit` due steps for the caller alone until `lease` is over. In a transaction of its own,
    /// so that a caller that dies with them is followed by another.
    ///
    /// @param doubt how long after a code was on its way to a lock it may still arrive there
    public List<LockCode> lease(Instant now, Duration lease, Duration doubt, int limit) {
        return jdbc.sql("""
                        update lock_code set leased_until = :until, attempts = attempts + 1,
                            doubtful_until = case when state = 'setting' then :doubtfulUntil else doubtful_until end
                        where (booking_id, number, resource_id) in (
                            select booking_id, number, resource_id from lock_code
                            where step_due_at <= :now and (leased_until is null or leased_until <= :now)
                            order by step_due_at limit :limit for update skip locked)
                        returning\s""" + COLUMNS)
                .param("now", Row.utc(now))
                .param("until", Row.utc(now.plus(lease)))
                .param("doubtfulUntil", Row.utc(now.plus(doubt)))
                .param("limit", limit)
                .query(Row.to(LockCodes::code))
                .list();
    }

    /// Locks the code until the transaction ends.
    public LockCode lock(LockCode code) {
        return jdbc.sql("select " + COLUMNS + """
                         from lock_code
                        where booking_id = :bookingId and number = :number and resource_id = :resourceId for update
                        """)
                .param("bookingId", code.bookingId())
                .param("number", code.number())
                .param("resourceId", code.resourceId())
                .query(Row.to(LockCodes::code))
                .single();
    }

    /// Writes what became of it, and gives up the lease.
    ///
    /// @param due when its step is to be taken, if it has one
    public void save(LockCode code, Instant due) {
        boolean isDue = code.state() == LockCode.State.SETTING || code.state() == LockCode.State.REVOKING;
        jdbc.sql("""
                        update lock_code set state = :state, attempts = :attempts, step_due_at = :due, leased_until = null,
                            problem = :problem
                        where booking_id = :bookingId and number = :number and resource_id = :resourceId
                        """)
                .param("bookingId", code.bookingId())
                .param("number", code.number())
                .param("resourceId", code.resourceId())
                .param("state", WireValues.word(code.state()))
                .param("attempts", code.attempts())
                .param("problem", code.problem() == null ? null : WireValues.word(code.problem()))
                .param("due", isDue ? Row.utc(due) : null)
                .update();
    }

    /// What the lock of a resource knows by itself.
    public Optional<String> offlineCode(UUID resourceId) {
        return jdbc.sql("""
                        select translate(encode(sealed, 'base64'), chr(10), '') as sealed from offline_code
                        where resource_id = :id
                        """)
                .param("id", resourceId)
                .query(Row.to(row -> row.text("sealed")))
                .optional()
                .flatMap(kept -> seal.open(resourceId, Base64.getDecoder().decode(kept)));
    }

    public void setOfflineCode(UUID resourceId, String code) {
        jdbc.sql("""
                        insert into offline_code (resource_id, sealed) values (:id, :sealed)
                        on conflict (resource_id) do update set sealed = excluded.sealed
                        """)
                .param("id", resourceId)
                .param("sealed", seal.seal(resourceId, code))
                .update();
    }

    private static LockCode code(Row row) throws SQLException {
        return new LockCode(
                row.uuid("booking_id"),
                row.integer("number"),
                row.uuid("resource_id"),
                row.text("lock_id"),
                Ranges.span(row, "valid"),
                WireValues.constant(LockCode.State.class, row.text("state")),
                row.integer("attempts"),
                row.findInstant("doubtful_until").orElse(null),
                row.findText("problem")
                        .map(word -> WireValues.constant(LockCode.Problem.class, word))
                        .orElse(null));
    }
}

package io.yike.booking.locks;

import io.yike.booking.facilities.Ranges;
import io.yike.kit.jdbc.Row;
import io.yike.kit.step.LeasedSteps;
import io.yike.kit.wire.WireValues;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Stores the state of access codes at locks, their due steps, and the locks' offline codes.
@Repository
public class LockCodes {

    private static final String COLUMNS = "*, lower(valid) as valid_start, upper(valid) as valid_end";

    private final JdbcClient jdbc;
    private final CodeCipher codeCipher;
    private final ObjectProvider<LeasedSteps<LockCode>> steps;
    private final Duration sendBefore;

    /// Creates the repository.
    ///
    /// @param steps the runner of lock steps, which is woken after each commit that makes a step due
    LockCodes(
            JdbcClient jdbc,
            CodeCipher codeCipher,
            ObjectProvider<LeasedSteps<LockCode>> steps,
            LockSettings settings) {
        this.jdbc = jdbc;
        this.codeCipher = codeCipher;
        this.steps = steps;
        this.sendBefore = settings.sendBefore();
    }

    /// Schedules sending the bookings' current codes to the locks of their resources. A lock holds few codes, so a code
    /// is sent only shortly before it is needed.
    public void setAll(Collection<UUID> bookingIds, Instant now) {
        jdbc.sql("""
                        insert into lock_code (booking_id, number, resource_id, lock_id, valid, state, step_due_at)
                        select code.booking_id, code.number, resource.id, resource.lock_id, code.valid, 'setting',
                            greatest(:now, lower(code.valid) - make_interval(secs => :sendBefore))
                        from access_code code join resource on resource.id = any(array(
                            select resource_id from booking_line where booking_id = code.booking_id
                            union select resource_id from claim where booking_id = code.booking_id and active))
                        where code.booking_id = any(:ids) and not code.revoked and resource.lock_id is not null
                        """)
                .param("ids", bookingIds.toArray(UUID[]::new))
                .param("now", Row.utc(now))
                .param("sendBefore", sendBefore.toSeconds())
                .update();
        steps.ifAvailable(LeasedSteps::wakeAfterCommit);
    }

    /// Schedules the removal of the booking's codes from all locks. A code that was never sent needs no call.
    public void revokeAll(UUID bookingId, Instant due) {
        jdbc.sql("""
                        update lock_code set attempts = 0, leased_until = null, problem = null,
                            state = case when state = 'setting' and attempts = 0 then 'revoked' else 'revoking' end,
                            step_due_at = case when state = 'set' or attempts > 0 then :due::timestamptz end
                        where booking_id = :id and state in ('setting', 'set')
                        """).param("id", bookingId).param("due", Row.utc(due)).update();
        steps.ifAvailable(LeasedSteps::wakeAfterCommit);
    }

    /// Returns the state of the booking's current code at each of its locks.
    public List<LockCode> currentOf(UUID bookingId) {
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

    /// Leases at most `limit` due steps to the caller for the duration `lease`. It runs in its own transaction, so
    /// that another instance takes over if the caller dies.
    ///
    /// @param arrivalWindow how long after a call a code may still reach the lock
    public List<LockCode> lease(Instant now, Duration lease, Duration arrivalWindow, int limit) {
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
                .param("doubtfulUntil", Row.utc(now.plus(arrivalWindow)))
                .param("limit", limit)
                .query(Row.to(LockCodes::code))
                .list();
    }

    /// Rereads the code and locks its row until the transaction ends.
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

    /// Saves the outcome of a step and releases the lease.
    ///
    /// @param due when the next step is due, if the code has one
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
                .param("state", WireValues.wireValue(code.state()))
                .param("attempts", code.attempts())
                .param("problem", code.problem() == null ? null : WireValues.wireValue(code.problem()))
                .param("due", isDue ? Row.utc(due) : null)
                .update();
    }

    /// Returns the offline code of the resource's lock, which works without the provider.
    public Optional<String> offlineCode(UUID resourceId) {
        return jdbc.sql("""
                        select translate(encode(sealed, 'base64'), chr(10), '') as sealed from offline_code
                        where resource_id = :id
                        """)
                .param("id", resourceId)
                .query(Row.to(row -> row.text("sealed")))
                .optional()
                .flatMap(encrypted ->
                        codeCipher.decrypt(resourceId, Base64.getDecoder().decode(encrypted)));
    }

    public void setOfflineCode(UUID resourceId, String code) {
        jdbc.sql("""
                        insert into offline_code (resource_id, sealed) values (:id, :sealed)
                        on conflict (resource_id) do update set sealed = excluded.sealed
                        """)
                .param("id", resourceId)
                .param("sealed", codeCipher.encrypt(resourceId, code))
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

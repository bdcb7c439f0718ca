package io.yike.booking.reserving;

import io.yike.booking.keeping.Ranges;
import io.yike.booking.locking.CodeSeal;
import io.yike.booking.locking.KeypadCodes;
import io.yike.kit.jdbc.Row;
import io.yike.kit.time.Span;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Base64;
import java.util.Optional;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// What opens doors: one code for each booking, which no other booking at the house has at the same time.
@Repository
public class AccessCodes {

    /// A code and when it opens.
    public record AccessCode(String code, Span valid) {}

    /// A house would need hundreds of thousands of bookings at once before so many tries all meet a code that
    /// is in use.
    private static final int TRIES = 100;

    private final JdbcClient jdbc;
    private final CodeSeal seal;
    private final SecureRandom random = new SecureRandom();

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Sealed(byte[] sealed, Span valid) {}

    AccessCodes(JdbcClient jdbc, CodeSeal seal) {
        this.jdbc = jdbc;
        this.seal = seal;
    }

    /// Gives the booking a code; a former one is dead.
    public void issue(UUID bookingId, UUID facilityId, Span valid) {
        revoke(bookingId);
        for (int i = 0; i < TRIES; i++) {
            String code = KeypadCodes.draw(random);
            int rows = jdbc.sql("""
                            insert into access_code (booking_id, number, facility_id, digest, sealed, valid, revoked)
                            values (:bookingId, 1 + (select count(*) from access_code where booking_id = :bookingId),
                                :facilityId, :digest, :sealed, tstzrange(:start, :end), false)
                            on conflict do nothing
                            """)
                    .param("bookingId", bookingId)
                    .param("facilityId", facilityId)
                    .param("digest", seal.digest(facilityId, code))
                    .param("sealed", seal.seal(bookingId, code))
                    .param("start", Row.utc(valid.start()))
                    .param("end", Row.utc(valid.end()))
                    .update();
            if (rows == 1) {
                return;
            }
        }
        throw new IllegalStateException("No unused access code is left at " + facilityId);
    }

    /// Gives the booking's code the next number and keeps its digits, so that it can be sent to other locks.
    ///
    /// @return when the code is valid; empty if the booking has none
    Optional<Span> renumber(UUID bookingId) {
        return jdbc.sql("""
                        with former as (
                            update access_code set revoked = true where booking_id = :id and not revoked returning *)
                        insert into access_code (booking_id, number, facility_id, digest, sealed, valid, revoked)
                        select booking_id, number + 1, facility_id, digest, sealed, valid, false from former
                        returning lower(valid) as valid_start, upper(valid) as valid_end
                        """)
                .param("id", bookingId)
                .query(Row.to(row -> Ranges.span(row, "valid")))
                .optional();
    }

    /// Ends the booking's code, if it has one.
    public void revoke(UUID bookingId) {
        jdbc.sql("update access_code set revoked = true where booking_id = :id and not revoked")
                .param("id", bookingId)
                .update();
    }

    /// The booking's code; empty if it has none, or none that this service's key opens.
    public Optional<AccessCode> find(UUID bookingId) {
        return jdbc.sql("""
                        select translate(encode(sealed, 'base64'), chr(10), '') as sealed, lower(valid) as valid_start, upper(valid) as valid_end from access_code
                        where booking_id = :id and not revoked
                        """)
                .param("id", bookingId)
                .query(Row.to(
                        row -> new Sealed(Base64.getDecoder().decode(row.text("sealed")), Ranges.span(row, "valid"))))
                .optional()
                .flatMap(
                        found -> seal.open(bookingId, found.sealed()).map(code -> new AccessCode(code, found.valid())));
    }

    /// The booking that a code opens this room or these items for, now.
    public Optional<UUID> findBooking(UUID resourceId, String code, Instant now) {
        UUID facilityId = jdbc.sql("select facility_id from resource where id = :id")
                .param("id", resourceId)
                .query(Row.to(row -> row.uuid("facility_id")))
                .single();
        return jdbc.sql("""
                        select access_code.booking_id from access_code
                        join resource on resource.facility_id = access_code.facility_id
                        where resource.id = :resourceId and digest = :digest and not revoked and valid @> :now::timestamptz
                            and (exists (select from booking_line line
                                    where line.booking_id = access_code.booking_id and line.resource_id = :resourceId)
                                or exists (select from claim
                                    where claim.booking_id = access_code.booking_id and claim.active
                                        and claim.resource_id = :resourceId))
                        """)
                .param("resourceId", resourceId)
                .param("digest", seal.digest(facilityId, code))
                .param("now", Row.utc(now))
                .query(Row.to(row -> row.uuid("booking_id")))
                .optional();
    }

    /// When the first of the latest so many wrong codes was tried at this door, if it was after that time;
    /// empty if there were fewer. Until the transaction ends, nobody else tries a wrong one.
    public Optional<Instant> findWrongCodesLocked(UUID resourceId, int codes, Instant after) {
        jdbc.sql("select id from resource where id = :id for no key update")
                .param("id", resourceId)
                .query(Row.to(row -> row.uuid("id")))
                .single();
        jdbc.sql("delete from wrong_code where resource_id = :id and at <= :after")
                .param("id", resourceId)
                .param("after", Row.utc(after))
                .update();
        return jdbc.sql("""
                        select at from wrong_code where resource_id = :id order by at desc offset :codes - 1 limit 1
                        """)
                .param("id", resourceId)
                .param("codes", codes)
                .query(Row.to(row -> row.instant("at")))
                .optional();
    }

    public void addWrongCode(UUID resourceId, Instant at) {
        jdbc.sql("insert into wrong_code (resource_id, at) values (:id, :at)")
                .param("id", resourceId)
                .param("at", Row.utc(at))
                .update();
    }
}

package io.yike.booking.reserving;

import io.yike.booking.facilities.Ranges;
import io.yike.booking.locks.CodeCipher;
import io.yike.booking.locks.KeypadCodes;
import io.yike.kit.jdbc.Row;
import io.yike.kit.time.Span;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Stores the door codes of bookings. Each booking has one code, which is unique at its facility while it is valid.
@Repository
public class AccessCodes {

    /// An access code and its period of validity.
    public record AccessCode(String code, Span valid) {}

    /// The maximum number of attempts to draw an unused code. All of them fail only if a facility has hundreds of
    /// thousands of concurrent bookings.
    private static final int MAX_TRIES = 100;

    private final JdbcClient jdbc;
    private final CodeCipher codeCipher;
    private final SecureRandom random = new SecureRandom();

    @SuppressWarnings("ArrayRecordComponent") // The array component is safe, because instances are never compared.
    private record EncryptedCode(byte[] ciphertext, Span valid) {}

    AccessCodes(JdbcClient jdbc, CodeCipher codeCipher) {
        this.jdbc = jdbc;
        this.codeCipher = codeCipher;
    }

    /// Issues a code for each of the facility's bookings. Their previous codes must be revoked.
    ///
    /// @param validities when each code is valid, by booking id
    public void issue(UUID facilityId, Map<UUID, Span> validities) {
        Map<UUID, Span> lacking = new LinkedHashMap<>(validities);
        for (int tries = 0; !lacking.isEmpty(); tries++) {
            if (tries == MAX_TRIES) {
                throw new IllegalStateException("No unused access code is left at " + facilityId);
            }
            drawCodes(facilityId, lacking).forEach(lacking::remove);
        }
    }

    /// Draws a code for each booking, and returns the bookings whose code was unused.
    private List<UUID> drawCodes(UUID facilityId, Map<UUID, Span> validities) {
        List<byte[]> digests = new ArrayList<>();
        List<byte[]> sealed = new ArrayList<>();
        for (UUID bookingId : validities.keySet()) {
            String code = KeypadCodes.draw(random);
            digests.add(codeCipher.digest(facilityId, code));
            sealed.add(codeCipher.encrypt(bookingId, code));
        }
        return jdbc.sql("""
                        insert into access_code (booking_id, number, facility_id, digest, sealed, valid, revoked)
                        select id, 1 + (select count(*) from access_code where booking_id = drawn.id), :facilityId,
                            digest, sealed, tstzrange(start_at, end_at), false
                        from unnest(:ids::uuid[], :digests::bytea[], :sealed::bytea[], :starts::timestamptz[],
                            :ends::timestamptz[]) as drawn (id, digest, sealed, start_at, end_at)
                        on conflict do nothing
                        returning booking_id
                        """)
                .param("facilityId", facilityId)
                .param("ids", validities.keySet().toArray(UUID[]::new))
                .param("digests", digests.toArray(byte[][]::new))
                .param("sealed", sealed.toArray(byte[][]::new))
                .param(
                        "starts",
                        validities.values().stream()
                                .map(valid -> valid.start().toString())
                                .toArray(String[]::new))
                .param(
                        "ends",
                        validities.values().stream()
                                .map(valid -> valid.end().toString())
                                .toArray(String[]::new))
                .query(Row.to(row -> row.uuid("booking_id")))
                .list();
    }

    /// Gives the booking's code the next number and keeps its digits, so that it can be sent to other locks.
    ///
    /// @return false if the booking has no code
    public boolean renumber(UUID bookingId) {
        return jdbc.sql("""
                        with former as (
                            update access_code set revoked = true where booking_id = :id and not revoked returning *)
                        insert into access_code (booking_id, number, facility_id, digest, sealed, valid, revoked)
                        select booking_id, number + 1, facility_id, digest, sealed, valid, false from former
                        """).param("id", bookingId).update() > 0;
    }

    /// Revokes the booking's code, if it has one.
    public void revoke(UUID bookingId) {
        jdbc.sql("update access_code set revoked = true where booking_id = :id and not revoked")
                .param("id", bookingId)
                .update();
    }

    /// Returns the booking's code. Empty if it has none, or the configured key cannot decrypt it.
    public Optional<AccessCode> find(UUID bookingId) {
        return jdbc.sql("""
                        select translate(encode(sealed, 'base64'), chr(10), '') as sealed, lower(valid) as valid_start, upper(valid) as valid_end from access_code
                        where booking_id = :id and not revoked
                        """)
                .param("id", bookingId)
                .query(Row.to(row ->
                        new EncryptedCode(Base64.getDecoder().decode(row.text("sealed")), Ranges.span(row, "valid"))))
                .optional()
                .flatMap(found -> codeCipher
                        .decrypt(bookingId, found.ciphertext())
                        .map(code -> new AccessCode(code, found.valid())));
    }

    /// Returns the booking for which this code opens the resource now.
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
                .param("digest", codeCipher.digest(facilityId, code))
                .param("now", Row.utc(now))
                .query(Row.to(row -> row.uuid("booking_id")))
                .optional();
    }

    /// Returns the time of the oldest of the last `maxWrongCodes` wrong codes at this door; empty if fewer were entered
    /// since `after`. Blocks other wrong attempts until the transaction ends.
    public Optional<Instant> findLockoutStart(UUID resourceId, int maxWrongCodes, Instant after) {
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
                .param("codes", maxWrongCodes)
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

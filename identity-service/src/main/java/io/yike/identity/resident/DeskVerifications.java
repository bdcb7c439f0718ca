package io.yike.identity.resident;

import io.yike.kit.jdbc.Row;
import java.time.Clock;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Stores which residents staff have verified in person, and audit-logs each change.
///
/// The phone number is not a contact: staff can mistype it, so it must neither log in nor get messages.
@Component
public class DeskVerifications {

    private final JdbcClient jdbc;
    private final ResidentLookups auditLog;
    private final Clock clock;

    DeskVerifications(JdbcClient jdbc, ResidentLookups auditLog, Clock clock) {
        this.jdbc = jdbc;
        this.auditLog = auditLog;
        this.clock = clock;
    }

    /// A resident's verification.
    ///
    /// @param phone E.164; null for a resident without a phone
    public record Verification(@Nullable String phone, Instant verifiedAt) {}

    public Optional<Verification> find(UUID residentId) {
        return jdbc.sql("SELECT * FROM desk_verification WHERE resident_id = :resident")
                .param("resident", residentId)
                .query(Row.to(row -> new Verification(row.findText("phone").orElse(null), row.instant("verified_at"))))
                .optional();
    }

    /// Adds or replaces a verification.
    ///
    /// @throws org.springframework.dao.DuplicateKeyException if another resident was verified with this number
    @Transactional
    public void put(UUID residentId, @Nullable String phone, String operator) {
        int changed = jdbc.sql("""
                INSERT INTO desk_verification AS earlier (resident_id, phone, verified_at)
                VALUES (:resident, :phone, :now)
                ON CONFLICT (resident_id) DO UPDATE SET phone = excluded.phone, verified_at = excluded.verified_at
                WHERE earlier.phone IS DISTINCT FROM excluded.phone
                """)
                .param("resident", residentId)
                .param("phone", phone)
                .param("now", Row.utc(clock.instant()))
                .update();
        if (changed > 0) {
            auditLog.add(residentId, operator, ResidentLookups.Kind.VERIFICATION);
        }
    }

    @Transactional
    public void withdraw(UUID residentId, String operator) {
        if (erase(residentId)) {
            auditLog.add(residentId, operator, ResidentLookups.Kind.WITHDRAWAL);
        }
    }

    /// Deletes the verification, and returns whether there was one.
    public boolean erase(UUID residentId) {
        return jdbc.sql("DELETE FROM desk_verification WHERE resident_id = :resident")
                        .param("resident", residentId)
                        .update()
                > 0;
    }
}

package io.yike.identity.invitation;

import io.yike.identity.organisation.domain.Party;
import io.yike.identity.organisation.domain.Role;
import io.yike.identity.secret.SecretSeed;
import io.yike.kit.jdbc.Row;
import io.yike.kit.page.Cursor;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.support.SqlArrayValue;
import org.springframework.stereotype.Component;

/// Stores invitations and derives their tokens.
@Component
public class Invitations {

    private static final Duration KEPT_AFTER_EXPIRY = Duration.ofDays(30);
    private static final Pattern TOKEN = Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}[\\w-]{43}");
    private static final int ID_LENGTH = 36;

    /// Selects invitations with their computed state. An invitation also counts as revoked once its creator has
    /// lost the right to create it, so a dismissed operator cannot return through an earlier link.
    private static final String SELECT = """
            SELECT i.*, CASE
                WHEN i.accepted_by IS NOT NULL THEN 'ACCEPTED'
                WHEN i.revoked_at IS NOT NULL
                    OR (i.is_first_operator AND EXISTS (
                        SELECT FROM membership m JOIN user_account u ON u.id = m.subject_id
                        WHERE m.role = 'operator' AND NOT u.disabled))
                    OR EXISTS (SELECT FROM user_account WHERE id = i.created_by AND disabled)
                    OR EXISTS (SELECT FROM client WHERE id = i.created_by AND disabled)
                    OR EXISTS (SELECT FROM organisation WHERE retired_at IS NOT NULL
                               AND (id = i.organisation_id OR id::text = split_part(i.party, ':', 2)))
                    OR EXISTS (SELECT FROM subject s WHERE s.id = i.created_by AND NOT EXISTS (
                        SELECT FROM membership m LEFT JOIN organisation o ON o.id = i.organisation_id
                        WHERE m.subject_id = s.id
                          AND (m.role = 'operator' OR (m.party = m.role || ':' || o.id
                              AND (m.role = o.kind OR (o.platform_and_chain AND m.role IN ('platform', 'chain')))))))
                    THEN 'REVOKED'
                WHEN i.expires_at <= :now THEN 'EXPIRED'
                ELSE 'OPEN' END AS state
            FROM invitation i
            """;

    private final JdbcClient jdbc;
    private final SecretSeed seed;
    private final Clock clock;

    Invitations(JdbcClient jdbc, SecretSeed seed, Clock clock) {
        this.jdbc = jdbc;
        this.seed = seed;
        this.clock = clock;
    }

    /// Returns the link's token: the invitation's id followed by a secret derived from it.
    public String token(UUID id) {
        return id + seed.invitationSecret(id);
    }

    public Optional<Invitation> findByToken(String token) {
        if (!TOKEN.matcher(token).matches()) {
            return Optional.empty();
        }
        UUID id = UUID.fromString(token.substring(0, ID_LENGTH));
        boolean isGenuine = MessageDigest.isEqual(
                token(id).getBytes(StandardCharsets.US_ASCII), token.getBytes(StandardCharsets.US_ASCII));
        return isGenuine ? find(id) : Optional.empty();
    }

    public Optional<Invitation> find(UUID id) {
        return jdbc.sql(SELECT + "WHERE i.id = :id")
                .param("id", id)
                .param("now", Row.utc(clock.instant()))
                .query(Row.to(Invitations::row))
                .optional();
    }

    /// Reads the invitation and locks it until the transaction ends.
    Optional<Invitation> lock(UUID id) {
        jdbc.sql("SELECT true FROM invitation WHERE id = :id FOR UPDATE")
                .param("id", id)
                .query(Boolean.class)
                .list();
        return find(id);
    }

    /// Revokes the open first-operator link, and serialises its callers until the transaction ends.
    ///
    /// @return whether the city still needs its first operator
    boolean resetFirstOperator() {
        jdbc.sql("SELECT pg_advisory_xact_lock(hashtextextended('first-operator', 0))")
                .query((_, _) -> true)
                .single();
        jdbc.sql("""
                UPDATE invitation SET revoked_at = :now
                WHERE is_first_operator AND accepted_by IS NULL AND revoked_at IS NULL
                """).param("now", Row.utc(clock.instant())).update();
        return jdbc.sql("""
                SELECT NOT EXISTS (SELECT FROM membership m JOIN user_account u ON u.id = m.subject_id
                                   WHERE m.role = 'operator' AND NOT u.disabled)
                """).query(Boolean.class).single();
    }

    /// Revokes the open links for the same role and party, or, without a party, for the same role and label.
    /// Serialises its callers until the transaction ends.
    void revokeReplacedBy(Invitation invitation) {
        String party = Objects.toString(invitation.party(), null);
        jdbc.sql("SELECT pg_advisory_xact_lock(hashtextextended(:key, 0))")
                .param("key", "invitation " + Objects.requireNonNullElse(party, invitation.role()))
                .query((_, _) -> true)
                .single();
        jdbc.sql("""
                UPDATE invitation SET revoked_at = :now
                WHERE role = :role AND (party = :party OR (party IS NULL AND :party::text IS NULL AND label = :label))
                  AND accepted_by IS NULL AND revoked_at IS NULL AND expires_at > :now
                """)
                .param("now", Row.utc(invitation.createdAt()))
                .param("role", invitation.role().claim())
                .param("party", party)
                .param("label", invitation.label())
                .update();
    }

    void add(Invitation invitation, boolean isFirstOperator, String createdBy) {
        jdbc.sql("""
                INSERT INTO invitation
                    (id, role, party, label, organisation_id, is_first_operator, created_by, created_at, expires_at)
                VALUES (:id, :role, :party, :label, :organisation, :isFirst, :by, :createdAt, :expiresAt)
                """)
                .param("id", invitation.id())
                .param("role", invitation.role().claim())
                .param("party", Objects.toString(invitation.party(), null))
                .param("label", invitation.label())
                .param("organisation", invitation.organisationId())
                .param("isFirst", isFirstOperator)
                .param("by", createdBy)
                .param("createdAt", Row.utc(invitation.createdAt()))
                .param("expiresAt", Row.utc(invitation.expiresAt()))
                .update();
    }

    /// Records the user who accepted the invitation. The caller must hold the [#lock].
    void markAccepted(UUID id, UUID userId) {
        jdbc.sql("UPDATE invitation SET accepted_by = :user WHERE id = :id")
                .param("user", userId.toString())
                .param("id", id)
                .update();
    }

    /// Revokes the invitation. Returns false if it was already accepted.
    public boolean revoke(UUID id) {
        return jdbc.sql(
                                "UPDATE invitation SET revoked_at = coalesce(revoked_at, :now) WHERE id = :id AND accepted_by IS NULL")
                        .param("now", Row.utc(clock.instant()))
                        .param("id", id)
                        .update()
                == 1;
    }

    /// Revokes every open link that would give a login for the party.
    public void revokeAllOf(Party party) {
        jdbc.sql("""
                UPDATE invitation SET revoked_at = :now
                WHERE party = :party AND accepted_by IS NULL AND revoked_at IS NULL AND expires_at > :now
                """)
                .param("now", Row.utc(clock.instant()))
                .param("party", party.toString())
                .update();
    }

    /// Revokes the open links for the party that were created until that time.
    public void revokeCreatedUntil(Party party, Instant until) {
        jdbc.sql("""
                UPDATE invitation SET revoked_at = :now
                WHERE party = :party AND accepted_by IS NULL AND revoked_at IS NULL AND expires_at > :now
                  AND created_at <= :until
                """)
                .param("now", Row.utc(clock.instant()))
                .param("party", party.toString())
                .param("until", Row.utc(until))
                .update();
    }

    /// Returns a page of invitations, newest first.
    ///
    /// @param visibleOrganisationIds restricts the result to these organisations; null for all
    /// @param visibleParties their invitations are included too
    public List<Invitation> list(
            @Nullable List<UUID> visibleOrganisationIds,
            List<String> visibleParties,
            @Nullable String party,
            @Nullable Cursor after,
            int limit) {
        return jdbc.sql(SELECT + """
                WHERE (CAST(:within AS uuid[]) IS NULL OR i.organisation_id = ANY (CAST(:within AS uuid[]))
                       OR i.party = ANY (:visibleParties))
                  AND (CAST(:party AS text) IS NULL OR i.party = :party)
                  AND (CAST(:at AS timestamptz) IS NULL
                       OR (i.created_at, i.id) < (CAST(:at AS timestamptz), CAST(:id AS uuid)))
                ORDER BY i.created_at DESC, i.id DESC LIMIT :limit
                """)
                .param("now", Row.utc(clock.instant()))
                .param(
                        "within",
                        visibleOrganisationIds == null
                                ? null
                                : new SqlArrayValue("uuid", (Object[]) visibleOrganisationIds.toArray(UUID[]::new)))
                .param("visibleParties", visibleParties.toArray(String[]::new))
                .param("party", party)
                .param("at", after == null ? null : Row.utc(after.at()))
                .param("id", after == null ? null : after.id())
                .param("limit", limit)
                .query(Row.to(Invitations::row))
                .list();
    }

    public void purge() {
        jdbc.sql("DELETE FROM invitation WHERE expires_at < :before")
                .param("before", Row.utc(clock.instant().minus(KEPT_AFTER_EXPIRY)))
                .update();
    }

    private static Invitation row(Row row) throws SQLException {
        return new Invitation(
                row.uuid("id"),
                Role.get(row.text("role")),
                row.findText("party").map(Party::parse).orElse(null),
                row.findText("label").orElse(null),
                row.findUuid("organisation_id").orElse(null),
                Invitation.State.valueOf(row.text("state")),
                row.findText("accepted_by").map(UUID::fromString).orElse(null),
                row.instant("created_at"),
                row.instant("expires_at"));
    }
}

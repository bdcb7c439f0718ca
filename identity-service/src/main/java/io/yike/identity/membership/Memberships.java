package io.yike.identity.membership;

import io.yike.identity.membership.domain.Membership;
import io.yike.identity.organisation.domain.Party;
import io.yike.identity.organisation.domain.Role;
import io.yike.kit.jdbc.Row;
import io.yike.kit.page.Cursor;
import java.sql.SQLException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.support.SqlArrayValue;
import org.springframework.stereotype.Component;

/// Stores memberships.
@Component
public class Memberships {

    private static final String SELECT_MEMBERSHIPS = """
            SELECT m.id, m.subject_id, m.role, m.party, m.created_at,
                   s.kind, s.page_id, s.organisation_id, s.roles_from, s.created_at AS subject_created_at
            FROM membership m JOIN subject s ON s.id = m.subject_id
            """;

    /// The maximum number of parties per client or user. A token with this many still fits into the 8 KB of
    /// headers that proxies accept by default.
    static final int MAX_PARTIES = 120;

    private final JdbcClient jdbc;

    Memberships(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// Inserts the membership. Returns false if the subject already holds the role for that party.
    public boolean add(Membership membership) {
        return jdbc.sql("""
                INSERT INTO membership (id, subject_id, role, party, created_at)
                VALUES (:id, :subject, :role, :party, :createdAt)
                ON CONFLICT DO NOTHING
                """)
                        .param("id", membership.id())
                        .param("subject", membership.subject().id())
                        .param("role", membership.role().claim())
                        .param("party", text(membership.party()))
                        .param("createdAt", membership.createdAt().atOffset(ZoneOffset.UTC))
                        .update()
                == 1;
    }

    /// Whether the subject stays within the limit of parties with this party. Locks the subject, so that concurrent
    /// grants wait.
    boolean hasRoomFor(String subjectId, Party party) {
        jdbc.sql("SELECT true FROM subject WHERE id = :subject FOR UPDATE")
                .param("subject", subjectId)
                .query(Boolean.class)
                .single();
        return jdbc.sql("""
                SELECT count(DISTINCT party) < :maxParties OR coalesce(bool_or(party = :party), false)
                FROM membership WHERE subject_id = :subject
                """)
                .param("maxParties", MAX_PARTIES)
                .param("party", party.toString())
                .param("subject", subjectId)
                .query(Boolean.class)
                .single();
    }

    /// Removes every role for the party from the organisation's clients.
    ///
    /// @return the ids of the clients that lost a role
    public List<String> removeOfClients(UUID organisationId, Party party) {
        return jdbc.sql("""
                DELETE FROM membership m USING subject s
                WHERE s.id = m.subject_id AND s.kind = 'client' AND s.organisation_id = :organisation AND m.party = :party
                RETURNING m.subject_id
                """)
                .param("organisation", organisationId)
                .param("party", party.toString())
                .query(Row.to(row -> row.text("subject_id")))
                .list();
    }

    /// Removes the roles for a store that organisations' users and clients have had since before a time.
    ///
    /// @return the ids of the subjects that lost a role
    public List<String> removeOfOrganisations(Party store, Instant until) {
        return jdbc.sql("""
                DELETE FROM membership m USING subject s
                WHERE s.id = m.subject_id AND s.organisation_id IS NOT NULL AND m.party = :party AND m.created_at <= :until
                RETURNING m.subject_id
                """)
                .param("party", store.toString())
                .param("until", Row.utc(until))
                .query(Row.to(row -> row.text("subject_id")))
                .list();
    }

    public void remove(UUID id) {
        jdbc.sql("DELETE FROM membership WHERE id = :id").param("id", id).update();
    }

    /// Records that a store has lost one of its logins.
    void recordRemoval(Party store) {
        jdbc.sql("INSERT INTO party_with_removed_login (party) VALUES (:party) ON CONFLICT DO NOTHING")
                .param("party", store.toString())
                .update();
    }

    /// Whether the store had users or clients, and all of them were removed.
    public boolean wereAllRemoved(Party store) {
        return jdbc.sql("""
                SELECT EXISTS (SELECT FROM party_with_removed_login WHERE party = :party)
                       AND NOT EXISTS (SELECT FROM membership WHERE party = :party)
                """)
                .param("party", store.toString())
                .query(Boolean.class)
                .single();
    }

    Optional<Membership> find(UUID id) {
        return jdbc.sql(SELECT_MEMBERSHIPS + "WHERE m.id = :id")
                .param("id", id)
                .query(Row.to(Memberships::row))
                .optional();
    }

    /// Returns all memberships of the subject, which are the claims of its next token.
    public List<Membership> listOf(String subjectId) {
        return jdbc.sql(SELECT_MEMBERSHIPS
                        + "WHERE m.subject_id = :subject ORDER BY m.role COLLATE pg_c_utf8, m.party COLLATE pg_c_utf8")
                .param("subject", subjectId)
                .query(Row.to(Memberships::row))
                .list();
    }

    /// Returns a page, newest first.
    ///
    /// @param visibleOrganisationIds restricts the result to subjects of these organisations; null for all
    /// @param visibleParties their memberships are included too
    /// @param limit the maximum number of rows
    public List<Membership> list(
            @Nullable Collection<UUID> visibleOrganisationIds,
            List<String> visibleParties,
            @Nullable String subjectId,
            @Nullable Party party,
            @Nullable Cursor after,
            int limit) {
        return jdbc.sql(SELECT_MEMBERSHIPS + """
                WHERE (CAST(:within AS uuid[]) IS NULL OR s.organisation_id = ANY (CAST(:within AS uuid[]))
                       OR m.party = ANY (:visibleParties))
                  AND (CAST(:subject AS text) IS NULL OR m.subject_id = :subject)
                  AND (CAST(:party AS text) IS NULL OR m.party = :party)
                  AND (CAST(:at AS timestamptz) IS NULL
                       OR (m.created_at, m.id) < (CAST(:at AS timestamptz), CAST(:id AS uuid)))
                ORDER BY m.created_at DESC, m.id DESC
                LIMIT :limit
                """)
                .param(
                        "within",
                        visibleOrganisationIds == null
                                ? null
                                : new SqlArrayValue("uuid", (Object[]) visibleOrganisationIds.toArray(UUID[]::new)))
                .param("visibleParties", visibleParties.toArray(String[]::new))
                .param("subject", subjectId)
                .param("party", text(party))
                .param("at", after == null ? null : after.at().atOffset(ZoneOffset.UTC))
                .param("id", after == null ? null : after.id())
                .param("limit", limit)
                .query(Row.to(Memberships::row))
                .list();
    }

    private static @Nullable String text(@Nullable Party party) {
        return party == null ? null : party.toString();
    }

    private static Membership row(Row row) throws SQLException {
        return new Membership(
                row.uuid("id"),
                Subjects.row(row, "subject_id", "subject_created_at"),
                Role.get(row.text("role")),
                row.findText("party").map(Party::parse).orElse(null),
                row.instant("created_at"));
    }
}

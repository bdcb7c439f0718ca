package io.yike.identity.organisation;

import io.yike.identity.organisation.domain.Organisation;
import io.yike.identity.organisation.domain.Party;
import io.yike.identity.revocation.EndedTokens;
import io.yike.kit.deadline.DeadlineHandler;
import io.yike.kit.deadline.Deadlines;
import io.yike.kit.jdbc.Row;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Takes away the logins and roles of a retired organisation, and gives them back when it is restored. Its couriers and
/// branch staff keep their logins for a day, to finish the orders that they have.
@Component
class RetiredAccess implements DeadlineHandler {

    private static final String KIND = "retired-staff";
    private static final Duration TIME_TO_FINISH = Duration.ofDays(1);

    private final JdbcClient jdbc;
    private final EndedTokens endedTokens;
    private final Deadlines deadlines;

    RetiredAccess(JdbcClient jdbc, EndedTokens endedTokens, Deadlines deadlines) {
        this.jdbc = jdbc;
        this.endedTokens = endedTokens;
        this.deadlines = deadlines;
    }

    /// Disables all but the staff, and deletes every membership for the organisation's own parties.
    void take(Organisation organisation, Instant now) {
        disable(organisation.id(), true, now);
        jdbc.sql("""
                WITH taken AS (DELETE FROM membership WHERE party IN (:parties) RETURNING *)
                INSERT INTO retired_membership (id, organisation_id, subject_id, role, party, created_at)
                SELECT id, :id, subject_id, role, party, created_at FROM taken
                RETURNING subject_id
                """)
                .param("id", organisation.id())
                .param("parties", ownParties(organisation))
                .query(Row.to(row -> row.text("subject_id")))
                .set()
                .forEach(endedTokens::revoke);
        deadlines.set(KIND, organisation.id().toString(), now.plus(TIME_TO_FINISH));
    }

    /// Enables the logins and restores the memberships that [#take] removed. Tokens without them are revoked.
    void giveBack(Organisation organisation) {
        jdbc.sql("""
                WITH logins AS (DELETE FROM retired_login WHERE organisation_id = :id RETURNING *),
                clients AS (
                    UPDATE client SET disabled = false, version = version + 1
                    WHERE (id, version) IN (SELECT subject_id, version FROM logins)),
                users AS (
                    UPDATE user_account SET disabled = false, disabled_at = NULL, version = version + 1
                    WHERE (id, version) IN (SELECT subject_id, version FROM logins)),
                taken AS (DELETE FROM retired_membership WHERE organisation_id = :id RETURNING *)
                INSERT INTO membership (id, subject_id, role, party, created_at)
                SELECT id, subject_id, role, party, created_at FROM taken WHERE party IN (:parties)
                ON CONFLICT DO NOTHING
                RETURNING subject_id
                """)
                .param("id", organisation.id())
                .param("parties", ownParties(organisation))
                .query(Row.to(row -> row.text("subject_id")))
                .set()
                .forEach(endedTokens::revoke);
        deadlines.clear(KIND, organisation.id().toString());
    }

    @Override
    public String kind() {
        return KIND;
    }

    /// Disables the staff too, unless the organisation has been restored.
    @Override
    public void on(String id, Instant now) {
        jdbc.sql("SELECT id FROM organisation WHERE id = :id AND retired_at <= :until FOR UPDATE")
                .param("id", UUID.fromString(id))
                .param("until", Row.utc(now.minus(TIME_TO_FINISH)))
                .query(UUID.class)
                .optional()
                .ifPresent(organisationId -> disable(organisationId, false, now));
    }

    private void disable(UUID organisationId, boolean sparesStaff, Instant now) {
        jdbc.sql("""
                WITH own AS (SELECT id FROM subject WHERE organisation_id = :id),
                staff AS (
                    SELECT subject_id FROM membership WHERE :sparesStaff AND subject_id IN (SELECT id FROM own)
                    GROUP BY subject_id HAVING bool_and(role IN ('courier', 'store'))),
                clients AS (
                    UPDATE client SET disabled = true, version = version + 1
                    WHERE NOT disabled AND id IN (SELECT id FROM own) RETURNING id, version),
                users AS (
                    UPDATE user_account SET disabled = true, disabled_at = :now, version = version + 1
                    WHERE NOT disabled AND id IN (SELECT id FROM own EXCEPT SELECT subject_id FROM staff)
                    RETURNING id, version)
                INSERT INTO retired_login (organisation_id, subject_id, version)
                SELECT :id, id, version FROM (TABLE clients UNION ALL TABLE users) AS disabled
                ON CONFLICT (organisation_id, subject_id) DO UPDATE SET version = EXCLUDED.version
                RETURNING subject_id
                """)
                .param("id", organisationId)
                .param("sparesStaff", sparesStaff)
                .param("now", Row.utc(now))
                .query(Row.to(row -> row.text("subject_id")))
                .list()
                .forEach(endedTokens::revoke);
    }

    private static List<String> ownParties(Organisation organisation) {
        return organisation.ownParties().stream().map(Party::toString).toList();
    }
}

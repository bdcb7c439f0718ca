package io.yike.identity.erasure;

import io.yike.contracts.event.ResidentForgottenByIdentity;
import io.yike.identity.contact.Contacts;
import io.yike.identity.mandate.Mandates;
import io.yike.identity.resident.DeskVerifications;
import io.yike.identity.revocation.EndedTokens;
import io.yike.identity.wechat.WeChatLinks;
import io.yike.kit.event.Outbox;
import io.yike.kit.event.OutgoingEvent;
import io.yike.kit.idempotency.Idempotency;
import io.yike.kit.jdbc.Row;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Erases a resident when order-service publishes the erasure. It ends the resident's mandates, revokes every token
/// with the resident's party, and erases the users who have no other role. A user's id is kept, so that past actions
/// are never attributed to another user.
@Component
public class EraseResident {

    private final JdbcClient jdbc;
    private final EraseUser eraseUser;
    private final Contacts contacts;
    private final WeChatLinks wechat;
    private final Mandates mandates;
    private final EndedTokens endedTokens;
    private final Outbox outbox;
    private final Clock clock;
    private final DeskVerifications deskVerifications;
    private final Idempotency idempotency;

    EraseResident(
            JdbcClient jdbc,
            EraseUser eraseUser,
            Contacts contacts,
            WeChatLinks wechat,
            Mandates mandates,
            EndedTokens endedTokens,
            Outbox outbox,
            Clock clock,
            DeskVerifications deskVerifications,
            Idempotency idempotency) {
        this.jdbc = jdbc;
        this.eraseUser = eraseUser;
        this.contacts = contacts;
        this.wechat = wechat;
        this.mandates = mandates;
        this.endedTokens = endedTokens;
        this.outbox = outbox;
        this.clock = clock;
        this.deskVerifications = deskVerifications;
        this.idempotency = idempotency;
    }

    /// Erases the personal data in the current transaction.
    public void erase(UUID residentId, UUID erasureId) {
        List<String> users = jdbc.sql("""
                SELECT DISTINCT u.id FROM user_account u JOIN membership m ON m.subject_id = u.id
                WHERE m.party = :party
                """)
                .param("party", "resident:" + residentId)
                .query(Row.to(row -> row.text("id")))
                .list();
        jdbc.sql("DELETE FROM membership WHERE party = :party RETURNING subject_id")
                .param("party", "resident:" + residentId)
                .query(Row.to(row -> row.text("subject_id")))
                .list()
                .forEach(endedTokens::revoke);
        jdbc.sql("UPDATE invitation SET label = NULL WHERE party = :party")
                .param("party", "resident:" + residentId)
                .update();
        contacts.erase(residentId);
        deskVerifications.erase(residentId);
        mandates.erase(residentId);
        users.forEach(eraseUser::deleteResidentData);
        users.forEach(wechat::unlink);
        var erased = new ArrayList<>(users.stream().filter(this::hasNoOtherRole).toList());
        erased.forEach(eraseUser::erase);
        erased.add(residentId.toString());
        idempotency.eraseResponses(erased);
        outbox.append(new OutgoingEvent(
                ResidentForgottenByIdentity.TYPE,
                erasureId.toString(),
                1,
                new ResidentForgottenByIdentity(erasureId, clock.instant())));
    }

    private boolean hasNoOtherRole(String userId) {
        // A resident role for a party that is not a resident grants nothing, so it does not count.
        return jdbc.sql("""
                SELECT NOT EXISTS (
                    SELECT FROM membership WHERE subject_id = :id
                    AND NOT (role = 'resident' AND party IS NOT NULL AND party NOT LIKE 'resident:%'))
                """).param("id", userId).query(Boolean.class).single();
    }
}

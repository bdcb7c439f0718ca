package io.yike.webhook.notifications;

import io.yike.kit.jdbc.Row;
import io.yike.kit.wire.WireValues;
import io.yike.webhook.notifications.domain.Announcement;
import io.yike.webhook.notifications.domain.Channel;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Stores to whom each announcement was sent. Its primary key is what keeps a person from getting one twice.
@Repository
class AnnouncementRecipients {

    private final JdbcClient jdbc;

    AnnouncementRecipients(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// Returns those of the users who need no further attempt.
    Set<String> settledAmong(UUID announcementId, List<String> userIds) {
        return jdbc.sql("""
                        select user_id from announcement_recipient
                        where announcement_id = :id and user_id = any(:users) and outcome <> 'later'
                        """)
                .param("id", announcementId)
                .param("users", userIds.toArray(String[]::new))
                .query(Row.to(row -> row.text("user_id")))
                .set();
    }

    /// Stores an attempt with an unknown outcome, which remains if the process dies during the call.
    ///
    /// @return the secret of the unsubscribe link; empty if an earlier attempt forbids another, or if the
    ///     announcement has since been changed or ended
    Optional<UUID> beginAttempt(Announcement announcement, Subscriber user, Instant now) {
        return jdbc.sql("""
                        insert into announcement_recipient as recipient
                            (announcement_id, user_id, resident, outcome, attempted_at)
                        select id, :user, :resident, 'unknown', :now from announcement
                        where id = :id and version = :version and ends_at > :now
                        on conflict (announcement_id, user_id) do update
                        set outcome = 'unknown', attempted_at = excluded.attempted_at where recipient.outcome = 'later'
                        returning token
                        """)
                .param("id", announcement.id())
                .param("version", announcement.version())
                .param("user", user.userId())
                .param("resident", user.resident())
                .param("now", Row.utc(now))
                .query(UUID.class)
                .optional();
    }

    /// Stores the outcome of an attempt.
    ///
    /// @param channel the one that took or may have taken the message, if any
    void finishAttempt(UUID announcementId, String userId, AttemptOutcome outcome, @Nullable Channel channel) {
        jdbc.sql("""
                        with finished as (
                            update announcement_recipient set outcome = :outcome, channel = :channel
                            where announcement_id = :id and user_id = :user)
                        update announcement set sent = sent + 1 where id = :id and :outcome = 'sent'
                        """)
                .param("id", announcementId)
                .param("user", userId)
                .param("outcome", WireValues.wireValue(outcome))
                .param("channel", channel == null ? null : WireValues.wireValue(channel))
                .update();
    }

    long countSince(Channel channel, boolean isEmergency, Instant since) {
        return jdbc.sql("""
                        select count(*) from announcement_recipient
                        where channel = :channel and attempted_at > :since
                            and announcement_id in (select id from announcement where emergency = :emergency)
                        """)
                .param("emergency", isEmergency)
                .param("channel", WireValues.wireValue(channel))
                .param("since", Row.utc(since))
                .query(Long.class)
                .single();
    }

    Optional<Subscriber> findByToken(UUID token) {
        return jdbc.sql("select user_id, resident from announcement_recipient where token = :token")
                .param("token", token)
                .query(Row.to(row -> new Subscriber(
                        row.text("user_id"), row.findText("resident").orElse(null))))
                .optional();
    }
}

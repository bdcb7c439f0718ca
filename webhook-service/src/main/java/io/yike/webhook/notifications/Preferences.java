package io.yike.webhook.notifications;

import io.yike.kit.jdbc.Row;
import io.yike.kit.wire.WireValues;
import io.yike.webhook.notifications.domain.Channel;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Stores the channels that users have turned off, and who does not want announcements.
@Repository
class Preferences {

    private final JdbcClient jdbc;

    Preferences(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    Set<Channel> disabledBy(String userId) {
        return jdbc.sql("select unnest(disabled) as channel from notification_preference where user_id = :userId")
                .param("userId", userId)
                .query(Row.to(row -> WireValues.constant(Channel.class, row.text("channel"))))
                .set();
    }

    /// Returns the wire values of the channels that each of these users has turned off.
    Map<String, List<String>> disabledBy(List<String> userIds) {
        return jdbc
                .sql("select user_id, disabled from notification_preference where user_id = any(:userIds)")
                .param("userIds", userIds.toArray(String[]::new))
                .query(Row.to(row -> Map.entry(row.text("user_id"), row.texts("disabled"))))
                .list()
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    boolean hasAnnouncementsOff(String userId) {
        return jdbc.sql(
                        "select exists (select from notification_preference where user_id = :userId and announcements_off)")
                .param("userId", userId)
                .query(Boolean.class)
                .single();
    }

    void setAnnouncementsOff(Subscriber subscriber, boolean isOff) {
        jdbc.sql("""
                        insert into notification_preference as stored (user_id, resident, disabled, announcements_off)
                        values (:userId, :resident, '{}', :isOff)
                        on conflict (user_id) do update
                        set announcements_off = :isOff, resident = coalesce(excluded.resident, stored.resident)
                        """)
                .param("userId", subscriber.userId())
                .param("resident", subscriber.resident())
                .param("isOff", isOff)
                .update();
    }

    void save(Subscriber subscriber, Set<Channel> disabled) {
        jdbc.sql("""
                        insert into notification_preference as stored (user_id, resident, disabled)
                        values (:userId, :resident, :disabled)
                        on conflict (user_id) do update
                        set disabled = excluded.disabled, resident = coalesce(excluded.resident, stored.resident)
                        """)
                .param("userId", subscriber.userId())
                .param("resident", subscriber.resident())
                .param(
                        "disabled",
                        disabled.stream().sorted().map(WireValues::wireValue).toArray(String[]::new))
                .update();
    }
}

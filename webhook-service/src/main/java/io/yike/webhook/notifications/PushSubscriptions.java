package io.yike.webhook.notifications;

import io.yike.kit.id.Ids;
import io.yike.kit.jdbc.Row;
import io.yike.kit.wire.WireValues;
import io.yike.messages.PushSubscription;
import io.yike.webhook.notifications.domain.App;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Stores the browsers in which users have turned notifications on.
@Repository
class PushSubscriptions {

    /// A subscribed browser.
    ///
    /// @param language the language in which the browser shows the app
    record Device(UUID id, PushSubscription subscription, String language, String userId, Instant renewedAt) {}

    private final JdbcClient jdbc;
    private final NotificationSettings settings;
    private final Ids ids;

    PushSubscriptions(JdbcClient jdbc, NotificationSettings settings, Ids ids) {
        this.jdbc = jdbc;
        this.settings = settings;
        this.ids = ids;
    }

    /// Adds or renews a subscription. A browser belongs to the user who subscribed with it last.
    ///
    /// @return its id
    UUID save(Subscriber subscriber, App app, PushSubscription subscription, String language, Instant now) {
        UUID id = jdbc.sql("""
                        insert into push_subscription
                            (id, user_id, resident, app, endpoint, p256dh, auth, language, renewed_at)
                        values (:id, :userId, :resident, :app, :endpoint, :p256dh, :auth, :language, :now)
                        on conflict (endpoint) do update set
                            user_id = excluded.user_id, resident = excluded.resident, app = excluded.app,
                            p256dh = excluded.p256dh, auth = excluded.auth, language = excluded.language,
                            renewed_at = excluded.renewed_at
                        returning id
                        """)
                .param("id", ids.next())
                .param("userId", subscriber.userId())
                .param("resident", subscriber.resident())
                .param("app", WireValues.wireValue(app))
                .param("endpoint", subscription.endpoint().toString())
                .param("p256dh", subscription.p256dh())
                .param("auth", subscription.auth())
                .param("language", language)
                .param("now", Row.utc(now))
                .query(Row.to(row -> row.uuid("id")))
                .single();
        jdbc.sql("""
                        delete from push_subscription where id in (
                            select id from push_subscription where user_id = :userId
                            order by renewed_at desc offset :kept)
                        """)
                .param("userId", subscriber.userId())
                .param("kept", settings.devicesPerUser())
                .update();
        return id;
    }

    List<Device> of(String userId, App app) {
        return of(List.of(userId), app);
    }

    List<Device> of(List<String> userIds, App app) {
        return jdbc.sql("select * from push_subscription where user_id = any(:userIds) and app = :app")
                .param("userIds", userIds.toArray(String[]::new))
                .param("app", WireValues.wireValue(app))
                .query(Row.to(row -> new Device(
                        row.uuid("id"),
                        new PushSubscription(URI.create(row.text("endpoint")), row.text("p256dh"), row.text("auth")),
                        row.text("language"),
                        row.text("user_id"),
                        row.instant("renewed_at"))))
                .list();
    }

    /// Deletes the user's subscription. Returns false if the user has no such subscription.
    boolean delete(String userId, UUID id) {
        return jdbc.sql("delete from push_subscription where id = :id and user_id = :userId")
                        .param("id", id)
                        .param("userId", userId)
                        .update()
                == 1;
    }

    void deleteAll(String userId) {
        jdbc.sql("delete from push_subscription where user_id = :userId")
                .param("userId", userId)
                .update();
    }

    /// Deletes the subscriptions that a user has not renewed since a logout on all devices.
    void deleteLoggedOut(String userId, Instant loggedOutAt) {
        jdbc.sql("delete from push_subscription where user_id = :userId and renewed_at < :loggedOutAt")
                .param("userId", userId)
                .param("loggedOutAt", Row.utc(loggedOutAt))
                .update();
    }

    /// Deletes a subscription that its push service no longer knows.
    void deleteEnded(UUID id) {
        jdbc.sql("delete from push_subscription where id = :id").param("id", id).update();
    }

    void deleteUnusedSince(Instant since) {
        jdbc.sql("delete from push_subscription where renewed_at < :since")
                .param("since", Row.utc(since))
                .update();
    }
}

package io.yike.webhook.notifications;

import io.yike.facts.CityFacts;
import io.yike.kit.jdbc.Row;
import io.yike.messages.SendResult;
import io.yike.webhook.notifications.domain.App;
import io.yike.webhook.notifications.domain.Message;
import io.yike.webhook.notifications.domain.Moment;
import io.yike.webhook.publishing.domain.Party;
import java.time.Clock;
import java.time.LocalDate;
import java.util.Optional;
import java.util.function.Supplier;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Limits the SMS per day for each resident, store and platform, because a failed order costs its buyer nothing and
/// the city an SMS. Verification codes have their own limits in identity-service.
@Component
class SmsLimits {

    private final JdbcClient jdbc;
    private final NotificationSettings settings;
    private final CityFacts city;
    private final Clock clock;

    SmsLimits(JdbcClient jdbc, NotificationSettings settings, CityFacts city, Clock clock) {
        this.jdbc = jdbc;
        this.settings = settings;
        this.city = city;
        this.clock = clock;
    }

    /// Sends the SMS unless a limit is reached. A recall is always sent: it concerns safety, and only a keeper can
    /// cause one. A test alert has its own limit, so that it uses up no SMS for a real order.
    SendResult send(Message message, Supplier<SendResult> call) {
        if (message.notification().moment() == Moment.MEDICINE_RECALLED
                || message.notification().isTest()) {
            return call.get();
        }
        if (message.notification().moment().app() == App.STORE) {
            return withinLimit(message.party().toString(), settings.smsPerStoreAndDay(), call);
        }
        Supplier<SendResult> forPlatform = () -> findPlatform(message)
                .map(platform -> withinLimit(platform, settings.smsPerClientAndDay(), call))
                .orElseGet(call);
        return withinLimit(message.party().toString(), settings.smsPerPersonAndDay(), forPlatform);
    }

    /// Counts one test of a kind for the party. Returns false if today's limit is reached.
    boolean countTest(String kind, Party party, int limit) {
        return count("test_" + kind + ":" + party.id(), LocalDate.ofInstant(clock.instant(), city.zone()), limit);
    }

    /// Counts the SMS before the call, so that concurrent messages cannot exceed the limit, and takes it back if the
    /// provider did not send it.
    private SendResult withinLimit(String party, int limit, Supplier<SendResult> call) {
        LocalDate today = LocalDate.ofInstant(clock.instant(), city.zone());
        if (!count(party, today, limit)) {
            return new SendResult.Never(
                    "The daily SMS limit of a " + party.substring(0, party.indexOf(':')) + " is reached");
        }
        SendResult result = call.get();
        if (result instanceof SendResult.Later || result instanceof SendResult.Never) {
            jdbc.sql("update sms_count set sent = sent - 1 where party = :party and day = :today")
                    .param("party", party)
                    .param("today", today)
                    .update();
        }
        return result;
    }

    private boolean count(String party, LocalDate today, int limit) {
        int counted = jdbc.sql("""
                        insert into sms_count as known (party, day, sent) select :party, :today, 1 where :limit > 0
                        on conflict (party) do update
                        set sent = case when known.day = excluded.day then known.sent + 1 else 1 end, day = excluded.day
                        where known.day <> excluded.day or known.sent < :limit
                        """)
                .param("party", party)
                .param("today", today)
                .param("limit", limit)
                .update();
        return counted == 1;
    }

    private Optional<String> findPlatform(Message message) {
        return jdbc.sql("select party from party_event where event_id = :id and party like 'platform:%'")
                .param("id", message.eventId())
                .query(Row.to(row -> row.text("party")))
                .optional();
    }
}

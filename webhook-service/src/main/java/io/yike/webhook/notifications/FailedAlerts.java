package io.yike.webhook.notifications;

import io.yike.kit.jdbc.BatchedDelete;
import io.yike.kit.jdbc.Row;
import io.yike.kit.wire.WireValues;
import io.yike.messages.SendResult;
import io.yike.webhook.notifications.domain.Channel;
import io.yike.webhook.publishing.domain.Party;
import java.time.Clock;
import java.time.Instant;
import java.util.Set;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Stores the recipients whose last alert failed, so that no page shows their channel as working.
@Repository
class FailedAlerts {

    record FailedAlert(Party party, Channel channel, String recipient) {}

    private final JdbcClient jdbc;
    private final Clock clock;

    FailedAlerts(JdbcClient jdbc, Clock clock) {
        this.jdbc = jdbc;
        this.clock = clock;
    }

    void record(Party party, Channel channel, String recipient, SendResult result) {
        String sql = result instanceof SendResult.Sent
                ? "delete from failed_alert where party = :party and channel = :channel and recipient = :recipient"
                : """
                insert into failed_alert (party, channel, recipient, failed_at)
                values (:party, :channel, :recipient, :now)
                on conflict (party, channel, recipient) do update set failed_at = excluded.failed_at
                """;
        jdbc.sql(sql)
                .param("party", party.toString())
                .param("channel", WireValues.wireValue(channel))
                .param("recipient", recipient)
                .param("now", Row.utc(clock.instant()))
                .update();
    }

    Set<FailedAlert> of(Set<Party> parties) {
        return jdbc.sql("select * from failed_alert where party = any(:parties)")
                .param("parties", parties.stream().map(Party::toString).toArray(String[]::new))
                .query(Row.to(row -> new FailedAlert(
                        Party.parse(row.text("party")),
                        WireValues.constant(Channel.class, row.text("channel")),
                        row.text("recipient"))))
                .set();
    }

    void deleteBefore(Instant time) {
        BatchedDelete.olderThan(jdbc, "failed_alert", "failed_at", time);
    }
}

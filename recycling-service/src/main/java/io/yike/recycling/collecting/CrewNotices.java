package io.yike.recycling.collecting;

import io.yike.kit.deadline.Deadlines;
import io.yike.kit.deadline.Recurring;
import io.yike.kit.id.Ids;
import io.yike.kit.jdbc.BatchedDelete;
import io.yike.kit.jdbc.Row;
import io.yike.kit.wire.WireValues;
import io.yike.recycling.collecting.domain.CrewNotice;
import java.sql.Types;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Stores the notices that explain to a crew what others have changed.
@Repository
public class CrewNotices {

    private static final Duration LISTED_FOR = Duration.ofDays(7);

    private final JdbcClient jdbc;
    private final Ids ids;
    private final Clock clock;

    CrewNotices(JdbcClient jdbc, Ids ids, Clock clock) {
        this.jdbc = jdbc;
        this.ids = ids;
        this.clock = clock;
    }

    public void add(
            UUID crewId, CrewNotice.Kind kind, @Nullable UUID stopId, @Nullable String reason, @Nullable Long grams) {
        jdbc.sql("""
                INSERT INTO crew_notice (notice_id, crew_id, kind, stop_id, reason, grams, at)
                VALUES (:id, :crewId, :kind, :stopId, :reason, :grams, :at)
                """)
                .param("id", ids.next())
                .param("crewId", crewId)
                .param("kind", WireValues.wireValue(kind))
                .param("stopId", stopId, Types.OTHER)
                .param("reason", reason, Types.VARCHAR)
                .param("grams", grams, Types.BIGINT)
                .param("at", Row.utc(clock.instant()))
                .update();
    }

    /// Notifies the crew that has the pickup on its route. A crew sees its route only once its shift has started.
    void addForRoute(UUID pickupId, UUID changeId, CrewNotice.Kind kind) {
        jdbc.sql("""
                INSERT INTO crew_notice (notice_id, crew_id, kind, stop_id, change_id, at)
                SELECT :changeId, s.crew_id, :kind, s.stop_id, :changeId, :at
                FROM stop s JOIN recycling_job j USING (job_id) JOIN crew_shift USING (crew_id, day)
                WHERE j.pickup_id = :pickupId AND s.state IN ('planned', 'arrived')
                LIMIT 1
                """)
                .param("changeId", changeId)
                .param("kind", WireValues.wireValue(kind))
                .param("pickupId", pickupId)
                .param("at", Row.utc(clock.instant()))
                .update();
    }

    /// Notifies the pickup's crew of a posting, if the ledger account is the crew's.
    void addForAccount(UUID pickupId, UUID changeId, CrewNotice.Kind kind, String account, long amount) {
        jdbc.sql("""
                INSERT INTO crew_notice (notice_id, crew_id, kind, stop_id, change_id, amount, at)
                SELECT :changeId, s.crew_id, :kind, s.stop_id, :changeId, :amount, :at
                FROM stop s JOIN recycling_job j USING (job_id)
                WHERE j.pickup_id = :pickupId AND 'crew:' || s.crew_id = :account
                ORDER BY s.planned_at DESC LIMIT 1
                """)
                .param("changeId", changeId)
                .param("kind", WireValues.wireValue(kind))
                .param("pickupId", pickupId)
                .param("account", account)
                .param("amount", amount)
                .param("at", Row.utc(clock.instant()))
                .update();
    }

    @Bean
    Recurring deleteOldCrewNoticesJob() {
        return Deadlines.every(Duration.ofDays(1), "delete-old-crew-notices", this::deleteUnlisted);
    }

    /// Deletes the notices that are too old to be listed.
    public void deleteUnlisted(Instant now) {
        BatchedDelete.olderThan(jdbc, "crew_notice", "at", now.minus(LISTED_FOR));
    }

    /// Lists the crew's recent notices, latest first. A resident's reason is private, and is left out. So is the
    /// reason for a correction once the pickup's address is erased.
    public List<CrewNotice> list(UUID crewId) {
        return jdbc.sql("""
                SELECT n.*, c.actor_role,
                    CASE WHEN n.kind = 'stop_corrected' THEN (
                            SELECT coalesce((
                                SELECT reason FROM pickup_change
                                WHERE pickup_id = j.pickup_id AND kind = 'corrected' AND at <= n.at
                                ORDER BY at DESC, change_id DESC LIMIT 1), s.reason)
                            FROM stop s JOIN recycling_job j USING (job_id)
                                LEFT JOIN pickup p ON p.pickup_id = j.pickup_id
                            WHERE s.stop_id = n.stop_id AND p.forgotten IS NOT TRUE)
                        WHEN c.actor_role <> 'resident' THEN c.reason
                        ELSE n.reason END AS shown_reason
                FROM crew_notice n LEFT JOIN pickup_change c USING (change_id)
                WHERE n.crew_id = :crewId AND n.at > :since
                ORDER BY n.at DESC, n.notice_id DESC LIMIT 100
                """)
                .param("crewId", crewId)
                .param("since", Row.utc(clock.instant().minus(LISTED_FOR)))
                .query(Row.to(row -> new CrewNotice(
                        row.uuid("notice_id"),
                        WireValues.constant(CrewNotice.Kind.class, row.text("kind")),
                        row.findText("actor_role").filter("resident"::equals).isPresent(),
                        row.findUuid("stop_id").orElse(null),
                        row.findText("shown_reason").orElse(null),
                        row.findNumber("grams").orElse(null),
                        row.findNumber("amount").orElse(null),
                        row.instant("at"))))
                .list();
    }
}

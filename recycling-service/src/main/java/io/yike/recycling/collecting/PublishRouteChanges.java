package io.yike.recycling.collecting;

import io.yike.contracts.event.RecyclingRouteChanged;
import io.yike.kit.event.Outbox;
import io.yike.kit.event.OutgoingEvent;
import io.yike.kit.jdbc.Row;
import io.yike.recycling.collecting.domain.CrewNotice;
import io.yike.recycling.pickups.CrewNotifications;
import io.yike.recycling.pickups.domain.PickupChange;
import java.time.Instant;
import java.util.Collection;
import java.util.TreeSet;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Publishes an event for each crew whose route changed for another reason than its own report.
@Component
class PublishRouteChanges implements CrewNotifications {

    private final CrewNotices notices;
    private final JdbcClient jdbc;
    private final Outbox outbox;

    PublishRouteChanges(CrewNotices notices, JdbcClient jdbc, Outbox outbox) {
        this.notices = notices;
        this.jdbc = jdbc;
        this.outbox = outbox;
    }

    @Override
    public void pickupDetailsChanged(UUID pickupId, Instant at) {
        publish(
                jdbc.sql("""
                                SELECT crew_id FROM stop JOIN recycling_job USING (job_id)
                                WHERE pickup_id = :id AND stop.state IN ('planned', 'arrived')
                                """)
                        .param("id", pickupId)
                        .query(Row.to(row -> row.uuid("crew_id")))
                        .list(),
                at);
    }

    @Override
    public void explainChange(UUID pickupId, UUID changeId, PickupChange.Kind kind) {
        switch (kind) {
            case MOVED -> notices.addForRoute(pickupId, changeId, CrewNotice.Kind.PICKUP_MOVED);
            case CHANGED -> notices.addForRoute(pickupId, changeId, CrewNotice.Kind.PICKUP_CHANGED);
            case CANCELLED -> notices.addForRoute(pickupId, changeId, CrewNotice.Kind.PICKUP_CANCELLED);
            case REBOOKED, CORRECTED, REFUNDED, ADJUSTED -> {}
        }
    }

    @Override
    public void explainPosting(UUID pickupId, UUID changeId, PickupChange.Kind kind, String account, long amount) {
        notices.addForAccount(
                pickupId,
                changeId,
                kind == PickupChange.Kind.REFUNDED ? CrewNotice.Kind.REFUNDED : CrewNotice.Kind.ADJUSTED,
                account,
                amount);
    }

    /// Publishes a route change event for each crew. Call it in the transaction that changes the routes, after
    /// taking all other locks.
    void publish(Collection<UUID> crewIds, Instant at) {
        for (UUID crewId : new TreeSet<>(crewIds)) {
            long sequence = jdbc.sql("""
                            INSERT INTO route_told AS known (crew_id, told) VALUES (:id, 1)
                            ON CONFLICT (crew_id) DO UPDATE SET told = known.told + 1
                            RETURNING known.told
                            """).param("id", crewId).query(Long.class).single();
            outbox.append(new OutgoingEvent(
                    RecyclingRouteChanged.TYPE, crewId.toString(), sequence, new RecyclingRouteChanged(crewId, at)));
        }
    }
}

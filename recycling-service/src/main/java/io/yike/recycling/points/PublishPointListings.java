package io.yike.recycling.points;

import io.yike.contracts.event.Point;
import io.yike.contracts.event.RecyclingPointListed;
import io.yike.kit.deadline.Deadlines;
import io.yike.kit.deadline.Recurring;
import io.yike.kit.event.Outbox;
import io.yike.kit.event.OutgoingEvent;
import io.yike.kit.jdbc.Row;
import io.yike.kit.wire.WireValues;
import io.yike.recycling.points.domain.RecyclingPoint;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/// Publishes a recycling point's listing a few seconds after each change, and once for points that an earlier release
/// never published.
@Component
class PublishPointListings {

    private static final int BATCH_SIZE = 100;

    private final JdbcClient jdbc;
    private final Points points;
    private final Outbox outbox;
    private final TransactionTemplate transactions;

    PublishPointListings(JdbcClient jdbc, Points points, Outbox outbox, TransactionTemplate transactions) {
        this.jdbc = jdbc;
        this.points = points;
        this.outbox = outbox;
        this.transactions = transactions;
    }

    @Bean
    static Recurring pointListingsJob(PublishPointListings publisher) {
        return Deadlines.every(Duration.ofSeconds(10), "list-points", _ -> publisher.publishPending())
                .onlyAfterChanges();
    }

    private record Unpublished(UUID id, long listings) {}

    private void publishPending() {
        // An empty transaction would count as a change, and this job and the creation of jobs would keep each other
        // busy.
        if (!jdbc.sql("SELECT EXISTS (SELECT FROM recycling_point WHERE NOT listed)")
                .query(Boolean.class)
                .single()) {
            return;
        }
        int published = BATCH_SIZE;
        while (published == BATCH_SIZE) {
            Integer count = transactions.execute(_ -> {
                List<Unpublished> unpublished = jdbc.sql("""
                        UPDATE recycling_point SET listed = true, listings = listings + 1
                        WHERE point_id IN (SELECT point_id FROM recycling_point WHERE NOT listed ORDER BY point_id
                            LIMIT :most FOR NO KEY UPDATE SKIP LOCKED)
                        RETURNING point_id, listings
                        """)
                        .param("most", BATCH_SIZE)
                        .query(Row.to(row -> new Unpublished(row.uuid("point_id"), row.number("listings"))))
                        .list();
                Map<UUID, RecyclingPoint> found =
                        points.find(unpublished.stream().map(Unpublished::id).toList());
                unpublished.forEach(each -> publish(each, Objects.requireNonNull(found.get(each.id()))));
                return unpublished.size();
            });
            published = count == null ? 0 : count;
        }
    }

    private void publish(Unpublished unpublished, RecyclingPoint point) {
        outbox.append(new OutgoingEvent(
                RecyclingPointListed.TYPE,
                unpublished.id().toString(),
                unpublished.listings(),
                new RecyclingPointListed(
                                point.id(),
                                point.name(),
                                new Point(
                                        point.place().latitude(), point.place().longitude()),
                                WireValues.week(point.hours()),
                                point.retiredAt() == null && !point.isResidentsOnly()
                                        ? RecyclingPointListed.State.THERE
                                        : RecyclingPointListed.State.GONE)
                        .secondName(point.secondName())));
    }
}

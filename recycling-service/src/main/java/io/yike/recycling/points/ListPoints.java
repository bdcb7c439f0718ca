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
import java.util.UUID;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/// Tells what recycling points are, a few seconds after any of it has changed; and once what an earlier release left
/// untold.
@Component
class ListPoints {

    private static final int AT_ONCE = 100;

    private final JdbcClient jdbc;
    private final Points points;
    private final Outbox outbox;
    private final TransactionTemplate transactions;

    ListPoints(JdbcClient jdbc, Points points, Outbox outbox, TransactionTemplate transactions) {
        this.jdbc = jdbc;
        this.points = points;
        this.outbox = outbox;
        this.transactions = transactions;
    }

    @Bean
    static Recurring tellUntoldPoints(ListPoints list) {
        return Deadlines.every(Duration.ofSeconds(10), "list-points", _ -> list.tellUntold());
    }

    private record Untold(UUID id, long listings) {}

    private void tellUntold() {
        int told = AT_ONCE;
        while (told == AT_ONCE) {
            Integer some = transactions.execute(_ -> {
                List<Untold> untold = jdbc.sql("""
                        UPDATE recycling_point SET listed = true, listings = listings + 1
                        WHERE point_id IN (SELECT point_id FROM recycling_point WHERE NOT listed ORDER BY point_id
                            LIMIT :most FOR NO KEY UPDATE SKIP LOCKED)
                        RETURNING point_id, listings
                        """)
                        .param("most", AT_ONCE)
                        .query(Row.to(row -> new Untold(row.uuid("point_id"), row.number("listings"))))
                        .list();
                untold.forEach(this::tell);
                return untold.size();
            });
            told = some == null ? 0 : some;
        }
    }

    private void tell(Untold untold) {
        RecyclingPoint point = points.find(untold.id()).orElseThrow();
        outbox.append(new OutgoingEvent(
                RecyclingPointListed.TYPE,
                untold.id().toString(),
                untold.listings(),
                new RecyclingPointListed(
                        point.id(),
                        point.name(),
                        new Point(point.place().latitude(), point.place().longitude()),
                        WireValues.week(point.hours()),
                        point.retiredAt() == null
                                ? RecyclingPointListed.State.THERE
                                : RecyclingPointListed.State.GONE)));
    }
}

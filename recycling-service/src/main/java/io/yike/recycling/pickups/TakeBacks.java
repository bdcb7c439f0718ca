package io.yike.recycling.pickups;

import io.yike.contracts.event.TakebackAnswered;
import io.yike.kit.event.Outbox;
import io.yike.kit.event.OutgoingEvent;
import io.yike.kit.jdbc.Row;
import io.yike.kit.wire.WireValues;
import io.yike.recycling.pickups.domain.Pickup;
import io.yike.recycling.pickups.domain.TakeBack;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Where the take-backs of orders live. What is answered is told with it.
@Repository
public class TakeBacks {

    private final JdbcClient jdbc;
    private final Outbox outbox;

    TakeBacks(JdbcClient jdbc, Outbox outbox) {
        this.jdbc = jdbc;
        this.outbox = outbox;
    }

    public Optional<TakeBack> find(UUID takeBackId) {
        return jdbc.sql("SELECT * FROM take_back WHERE take_back_id = :id")
                .param("id", takeBackId)
                .query(Row.to(TakeBacks::takeBack))
                .optional();
    }

    private static TakeBack takeBack(Row row) throws SQLException {
        return new TakeBack(
                row.uuid("take_back_id"),
                row.uuid("order_id"),
                row.uuid("resident_id"),
                row.findUuid("pickup_id").orElse(null),
                row.findText("refused")
                        .map(word -> WireValues.constant(TakeBack.Obstacle.class, word))
                        .orElse(null));
    }

    /// Booked ones whose address nobody has asked for, the longest waiting first. They are this process's until the
    /// lease is over.
    public List<TakeBack> leaseWithoutAddress(int most, Instant now, Duration lease) {
        return jdbc.sql("""
                UPDATE take_back SET address_due_at = :until
                WHERE take_back_id IN (
                    SELECT take_back_id FROM take_back WHERE address_due_at <= :now
                    ORDER BY address_due_at LIMIT :most FOR UPDATE SKIP LOCKED)
                RETURNING *
                """)
                .param("until", Row.utc(now.plus(lease)))
                .param("now", Row.utc(now))
                .param("most", most)
                .query(Row.to(TakeBacks::takeBack))
                .list();
    }

    /// Its address is known, or never will be.
    public void endAsking(UUID takeBackId) {
        jdbc.sql("UPDATE take_back SET address_due_at = NULL WHERE take_back_id = :id")
                .param("id", takeBackId)
                .update();
    }

    /// Writes and answers.
    ///
    /// @param booked null if it was refused
    public void add(TakeBack takeBack, @Nullable Pickup booked, Instant at) {
        TakeBack.Obstacle refused = takeBack.refused();
        jdbc.sql("""
                INSERT INTO take_back (take_back_id, order_id, resident_id, pickup_id, refused, asked_at, address_due_at)
                VALUES (:id, :orderId, :residentId, :pickupId, :refused, :at, CASE WHEN :refused::text IS NULL THEN :at END)
                """)
                .param("id", takeBack.id())
                .param("orderId", takeBack.orderId())
                .param("residentId", takeBack.residentId())
                .param("pickupId", takeBack.pickupId(), Types.OTHER)
                .param("refused", WireValues.wordOrNull(refused), Types.VARCHAR)
                .param("at", Row.utc(at))
                .update();
        TakebackAnswered answer = booked == null
                ? answer(takeBack, TakebackAnswered.Outcome.REFUSED, at)
                : answer(takeBack, TakebackAnswered.Outcome.BOOKED, at)
                        .start(booked.start())
                        .end(booked.end());
        tell(1, refused == null ? answer : answer.reason(TakebackAnswered.Reason.valueOf(refused.name())));
    }

    /// Writes and answers that its pickup was cancelled with the order.
    public void cancelled(TakeBack takeBack, Instant at) {
        int withdrawn = jdbc.sql("""
                        UPDATE take_back SET withdrawn_at = :at WHERE take_back_id = :id AND withdrawn_at IS NULL
                        """)
                .param("at", Row.utc(at))
                .param("id", takeBack.id())
                .update();
        if (withdrawn == 1) {
            tell(2, answer(takeBack, TakebackAnswered.Outcome.CANCELLED, at));
        }
    }

    private static TakebackAnswered answer(TakeBack takeBack, TakebackAnswered.Outcome outcome, Instant at) {
        return new TakebackAnswered(takeBack.id(), takeBack.orderId(), outcome, at).pickupId(takeBack.pickupId());
    }

    private void tell(long sequence, TakebackAnswered answer) {
        outbox.append(
                new OutgoingEvent(TakebackAnswered.TYPE, answer.takeBackId().toString(), sequence, answer));
    }
}

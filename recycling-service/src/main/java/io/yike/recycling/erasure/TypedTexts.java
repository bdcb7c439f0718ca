package io.yike.recycling.erasure;

import io.yike.contracts.event.PhotoReleasedByRecycling;
import io.yike.kit.deadline.Deadlines;
import io.yike.kit.deadline.Recurring;
import io.yike.kit.event.Outbox;
import io.yike.kit.event.OutgoingEvent;
import io.yike.kit.idempotency.Idempotency;
import io.yike.kit.jdbc.Row;
import io.yike.kit.retention.ErasedText;
import io.yike.payments.ledger.Adjustments;
import io.yike.recycling.custody.domain.CustodyEntry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/// Erases the reasons that staff typed about the pickups and weigh-ins of erased residents, and the photos of their
/// stops. A record that needs a reason gets a placeholder.
@Component
public class TypedTexts {

    private static final int BATCH_SIZE = 100;

    private static final List<String> STATEMENTS = List.of(
            """
            UPDATE pickup_line SET refused = :erased WHERE pickup_id = ANY (:pickups) AND refused <> :erased
            """,
            "UPDATE pickup_line SET description = NULL WHERE pickup_id = ANY (:pickups) AND description IS NOT NULL",
            """
            UPDATE pickup_change SET reason = NULL WHERE pickup_id = ANY (:pickups) AND reason IS NOT NULL
            """,
            // A stop that was not collected must have a reason and a photo's reference.
            """
            UPDATE stop
            SET reason = CASE WHEN outcome <> 'collected' THEN :erased END, photo_ids = '{}',
                photo = CASE WHEN outcome <> 'collected' AND NOT corrected THEN :erased END
            WHERE job_id IN (SELECT job_id FROM recycling_job WHERE pickup_id = ANY (:pickups))
                AND (reason <> :erased OR photo <> :erased OR photo_ids <> '{}')
            """,
            """
            UPDATE stop_correction SET reason = :erased
            WHERE reason <> :erased AND stop_id IN (
                SELECT stop_id FROM stop JOIN recycling_job USING (job_id) WHERE pickup_id = ANY (:pickups))
            """,
            """
            UPDATE custody_entry SET reason = :erased
            WHERE pickup_id = ANY (:pickups) AND note IS NULL AND reason NOT IN (:erased, :fixedReason)
            """,
            "UPDATE custody_entry SET note = NULL WHERE pickup_id = ANY (:pickups) AND note IS NOT NULL",
            "UPDATE weigh_in SET review = :erased WHERE resident_id = ANY (:residents) AND review <> :erased",
            """
            UPDATE weigh_in_change SET reason = :erased
            WHERE reason <> :erased
                AND weigh_in_id IN (SELECT weigh_in_id FROM weigh_in WHERE resident_id = ANY (:residents))
            """);

    private final JdbcClient jdbc;
    private final Adjustments adjustments;
    private final Idempotency idempotency;
    private final Outbox outbox;
    private final TransactionTemplate transactions;

    TypedTexts(JdbcClient jdbc, Idempotency idempotency, Outbox outbox, TransactionTemplate transactions) {
        this.jdbc = jdbc;
        this.adjustments = new Adjustments(jdbc);
        this.idempotency = idempotency;
        this.outbox = outbox;
        this.transactions = transactions;
    }

    @Bean
    Recurring eraseTypedTextsJob() {
        return Deadlines.every(Duration.ofDays(1), "erase-typed-texts", _ -> eraseLeftovers());
    }

    /// Erases them for one resident in the caller's transaction, together with the stored responses that repeat them.
    /// Call it while the pickups still have their photos.
    void erase(UUID residentId) {
        var mentioned = new ArrayList<>(eraseOf(new UUID[] {residentId}));
        mentioned.add(residentId);
        idempotency.eraseResponses(mentioned);
    }

    /// Erases what an earlier release left of erased residents, and what staff have typed since their erasure.
    public void eraseLeftovers() {
        jdbc.sql("""
                        SELECT resident_id FROM resident_account a
                        WHERE closed_at IS NOT NULL
                            AND NOT EXISTS (SELECT FROM pickup WHERE resident_id = a.resident_id AND NOT forgotten)
                        """).query(Row.to(row -> row.uuid("resident_id"))).list().stream()
                .gather(Gatherers.windowFixed(BATCH_SIZE))
                .forEach(residents -> transactions.executeWithoutResult(_ -> eraseOf(residents.toArray(UUID[]::new))));
    }

    /// Returns the ids of the residents' pickups and of the adjustments whose reason it erased.
    private List<UUID> eraseOf(UUID[] residents) {
        List<UUID> pickups = jdbc.sql("SELECT pickup_id FROM pickup WHERE resident_id = ANY (:residents)")
                .param("residents", residents)
                .query(Row.to(row -> row.uuid("pickup_id")))
                .list();
        UUID[] pickupIds = pickups.toArray(UUID[]::new);
        releasePhotos(pickupIds);
        for (String statement : STATEMENTS) {
            jdbc.sql(statement)
                    .param("residents", residents)
                    .param("pickups", pickupIds)
                    .param("erased", ErasedText.PLACEHOLDER)
                    .param("fixedReason", CustodyEntry.REASON_OF_PICKUP)
                    .update();
        }
        return Stream.concat(pickups.stream(), adjustments.eraseReasons(pickups).stream())
                .toList();
    }

    private void releasePhotos(UUID[] pickups) {
        jdbc.sql("""
                        SELECT unnest(photo_ids) AS photo_id, false AS by_staff FROM pickup WHERE pickup_id = ANY (:pickups)
                        UNION
                        SELECT unnest(photo_ids), true FROM stop JOIN recycling_job USING (job_id)
                        WHERE pickup_id = ANY (:pickups)
                        """)
                .param("pickups", pickups)
                .query(Row.to(row -> new PhotoReleasedByRecycling(row.uuid("photo_id"), row.flag("by_staff"))))
                .list()
                .forEach(photo -> outbox.append(new OutgoingEvent(
                        PhotoReleasedByRecycling.TYPE, photo.photoId().toString(), 1, photo)));
    }
}

package io.yike.recycling;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.jdbc.Row;
import io.yike.kit.testing.ApiResponse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionTemplate;

/// Puts crews at stops without the planner, for tests of what they report there, and reads the resulting ledger.
final class CrewVisits {

    private final RecyclingFixture city;
    private final JdbcClient jdbc;
    private final TransactionTemplate transactions;

    CrewVisits(RecyclingFixture city, JdbcClient jdbc, TransactionTemplate transactions) {
        this.city = city;
        this.jdbc = jdbc;
        this.transactions = transactions;
    }

    /// Returns the path of a new stop at which the crew has arrived.
    ///
    /// @param column `pickup_id` or `point_id`
    private String arrive(UUID crewId, String column, UUID id) {
        UUID stopId = UUID.randomUUID();
        transactions.executeWithoutResult(_ -> {
            for (String statement : List.of(
                    "SELECT pg_advisory_xact_lock(hashtext('yike.recycling.plan'))",
                    "SELECT pg_advisory_xact_lock(hashtext('yike.recycling.jobs'))",
                    """
                    INSERT INTO recycling_job (job_id, %s, state, urgency, raised_at, not_before)
                    VALUES (gen_random_uuid(), :id, 'open', 9, :now, :now) ON CONFLICT DO NOTHING
                    """,
                    """
                    INSERT INTO collection_job_bin (job_id, bin_id, main_cause, causes)
                    SELECT job_id, bin_id, 'full', '{full}' FROM recycling_job JOIN recycling_bin USING (point_id)
                    WHERE point_id = :id AND material = 'plastic' ON CONFLICT DO NOTHING
                    """,
                    """
                    UPDATE stop SET state = 'dropped'
                    WHERE state = 'planned' AND job_id IN (SELECT job_id FROM recycling_job WHERE %s = :id)
                    """,
                    """
                    INSERT INTO stop (stop_id, job_id, crew_id, day, position, planned_at, state, grams, litres, arrived_at)
                    SELECT :stopId, job_id, :crewId, (:now::timestamptz AT TIME ZONE 'Asia/Shanghai')::date, 0, :now,
                        'arrived', 0, 240, :now
                    FROM recycling_job WHERE %s = :id AND state = 'open'
                    """)) {
                var sql = jdbc.sql(statement.replace("%s", column))
                        .params(Map.of("id", id, "stopId", stopId, "crewId", crewId, "now", Row.utc(city.now())));
                if (statement.startsWith("SELECT")) {
                    sql.query((_, _) -> true).list();
                } else {
                    sql.update();
                }
            }
        });
        return "/v1/stops/" + stopId;
    }

    String atPickup(UUID crewId, UUID pickupId) {
        return arrive(crewId, "pickup_id", pickupId);
    }

    String atPoint(UUID crewId, UUID pointId) {
        return arrive(crewId, "point_id", pointId);
    }

    /// Returns the sums by party of all ledger entries of the resident's pickups and their changes. The resident's own
    /// party is "resident", a crew's is "crew", and sums of zero are left out.
    Map<String, Long> ledger(UUID residentId) {
        return jdbc
                .sql("""
                        SELECT split_part(e.party, ':', 1) AS party, sum(e.amount)::bigint AS amount
                        FROM ledger_entry e JOIN ledger_journal j ON j.id = e.journal_id
                        WHERE j.reference IN (
                            SELECT pickup_id::text FROM pickup WHERE resident_id = :id
                            UNION ALL
                            SELECT change_id::text FROM pickup_change JOIN pickup USING (pickup_id) WHERE resident_id = :id)
                        GROUP BY 1 HAVING sum(e.amount) <> 0
                        """)
                .param("id", residentId)
                .query(Row.to(row -> Map.entry(row.text("party"), row.number("amount"))))
                .list()
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /// Returns the number of events that were published for a pickup.
    int sequence(UUID pickupId) {
        return jdbc.sql("SELECT sequence FROM pickup WHERE pickup_id = :id")
                .param("id", pickupId)
                .query(Integer.class)
                .single();
    }

    /// Returns the grams in a holder's custody.
    long stock(String kind, Object id) {
        return jdbc.sql(
                        "SELECT coalesce(sum(grams), 0) FROM custody_stock WHERE holder_kind = :kind AND holder_id = :id::uuid")
                .param("kind", kind)
                .param("id", id.toString())
                .query(Long.class)
                .single();
    }

    static Map<String, Object> partly(int collectedOfFirstLine) {
        return Map.of(
                "outcome", "partly",
                "collectedQuantities", List.of(Map.of("line", 1, "quantity", collectedOfFirstLine)),
                "reason", "the rest was gone");
    }

    static Map<String, Object> correction(String outcome) {
        return Map.of("outcome", outcome, "reason", "wrong button");
    }

    static Map<String, Object> with(Map<String, Object> body, String field, Object value) {
        Map<String, Object> copy = new HashMap<>(body);
        copy.put(field, value);
        return copy;
    }

    static Map<String, Object> withPhoto(Map<String, Object> report) {
        return with(report, "photoIds", List.of(RecyclingFixture.PHOTO));
    }

    static ApiResponse ok(ApiResponse response) {
        assertThat(response.status()).as(response.body()).isLessThan(300);
        return response;
    }
}

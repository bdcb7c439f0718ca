package io.yike.recycling.dropoffs;

import io.yike.kit.jdbc.Row;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Finds where the material of a weigh-in went. A bin mixes its drop-offs, so the answer is the bin's next complete
/// emptying. A partial one may have left the drop-off behind.
@Repository
public class Emptyings {

    private final JdbcClient jdbc;

    Emptyings(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// The emptying of a bin. The plant is null until the crew has unloaded.
    public record Emptying(
            Instant at,
            @Nullable UUID plantId,
            @Nullable String plantName,
            @Nullable String plantSecondName) {}

    /// Returns the emptying after each weigh-in, by weigh-in id. Weigh-ins that are still in their bins are omitted.
    public Map<UUID, Emptying> after(Collection<UUID> weighInIds) {
        return jdbc
                .sql("""
                        SELECT w.weigh_in_id, emptying.ended_at, p.plant_id, p.name, p.second_name
                        FROM weigh_in w
                            JOIN drop_off d USING (drop_off_id)
                            CROSS JOIN LATERAL (
                                SELECT j.ended_at, s.unloading_id
                                FROM recycling_job j
                                    JOIN collection_job_bin b ON b.job_id = j.job_id AND b.bin_id = d.bin_id
                                    JOIN stop s ON s.job_id = j.job_id AND s.outcome = 'collected'
                                WHERE j.point_id = w.point_id AND j.state = 'collected' AND j.ended_at >= w.weighed_at
                                ORDER BY j.ended_at LIMIT 1) AS emptying
                            LEFT JOIN unloading u USING (unloading_id)
                            LEFT JOIN plant p USING (plant_id)
                        WHERE w.weigh_in_id = ANY (:ids)
                        """)
                .param("ids", weighInIds.toArray(UUID[]::new))
                .query(Row.to(row -> Map.entry(
                        row.uuid("weigh_in_id"),
                        new Emptying(
                                row.instant("ended_at"),
                                row.findUuid("plant_id").orElse(null),
                                row.findText("name").orElse(null),
                                row.findText("second_name").orElse(null)))))
                .list()
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }
}

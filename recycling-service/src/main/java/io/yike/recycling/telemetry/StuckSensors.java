package io.yike.recycling.telemetry;

import io.yike.kit.jdbc.Row;
import io.yike.recycling.RecyclingSettings;
import io.yike.recycling.telemetry.domain.FillRules;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import org.springframework.transaction.annotation.Transactional;

/// Sets aside the sensors that still report a full bin after it was emptied. They would order one crew after another.
@Repository
public class StuckSensors {

    private final JdbcClient jdbc;
    private final Alarms alarms;
    private final RecyclingSettings settings;

    StuckSensors(JdbcClient jdbc, Alarms alarms, RecyclingSettings settings) {
        this.jdbc = jdbc;
        this.alarms = alarms;
        this.settings = settings;
    }

    /// Clears the alarms that have run out or proved wrong, and raises new ones. A first reading that comes later than
    /// a reading is valid proves nothing, because the bin may have filled again.
    @Transactional
    public void update(Instant now) {
        FillRules rules = settings.collecting().fillRules();
        jdbc.sql("""
                UPDATE stuck_alarm a SET cleared_at = greatest(raised_at, :now)
                FROM recycling_bin bin
                WHERE a.cleared_at IS NULL AND bin.bin_id = a.bin_id
                  AND (a.raised_at <= :raisedBy
                       OR coalesce(bin.emptied_at, '-infinity') < a.emptied_at
                       OR NOT EXISTS (
                           SELECT FROM device d
                           WHERE d.bin_id = a.bin_id AND d.retired_at IS NULL AND d.registered_at <= a.raised_at)
                       OR EXISTS (
                           SELECT FROM reading r
                           WHERE r.bin_id = a.bin_id AND r.fill_percent < :noLongerFull AND r.measured_at > a.emptied_at
                             AND r.measured_at <= a.emptied_at + make_interval(secs => :emptyingTakes)))
                RETURNING a.*, 'stuck' AS kind
                """)
                .param("now", Row.utc(now))
                .param("raisedBy", Row.utc(now.minus(FillRules.STUCK_FOR)))
                .param("noLongerFull", rules.noLongerFull())
                .param("emptyingTakes", FillRules.EMPTYING_TAKES.toSeconds())
                .query(Row.to(Alarms::alarm))
                .list()
                .forEach(alarm -> alarms.publishCleared(alarm, now));
        jdbc.sql("""
                INSERT INTO stuck_alarm (alarm_id, bin_id, emptied_at, raised_at)
                SELECT gen_random_uuid(), bin.bin_id, bin.emptied_at, :now
                FROM bin_state s JOIN recycling_bin bin USING (bin_id)
                    JOIN device d ON d.bin_id = s.bin_id AND d.retired_at IS NULL
                    LEFT JOIN sensor_network n USING (network_id)
                    CROSS JOIN LATERAL (
                        SELECT * FROM reading r
                        WHERE r.bin_id = s.bin_id AND r.measured_at > bin.emptied_at AND r.fill_percent IS NOT NULL
                        ORDER BY r.measured_at LIMIT 1) AS first
                WHERE s.fill_percent >= :full AND s.filled_at > bin.emptied_at AND bin.emptied_at > :raisedBy
                  AND first.fill_percent >= :full AND first.device_id = d.device_id
                  AND first.measured_at
                      <= bin.emptied_at + make_interval(secs => coalesce(60 * n.stale_after_minutes, :staleAfter))
                  AND NOT EXISTS (
                      SELECT FROM stuck_alarm a
                      WHERE a.bin_id = s.bin_id AND (a.cleared_at IS NULL OR a.cleared_at >= bin.emptied_at))
                ON CONFLICT DO NOTHING
                RETURNING *, 'stuck' AS kind
                """)
                .param("now", Row.utc(now))
                .param("raisedBy", Row.utc(now.minus(FillRules.STUCK_FOR)))
                .param("full", rules.full())
                .param("staleAfter", settings.telemetry().staleAfter().toSeconds())
                .query(Row.to(Alarms::alarm))
                .list()
                .forEach(alarms::publishRaised);
    }

    /// Lets the bin's sensor count again, if it is ignored.
    @Transactional
    public void trust(UUID binId, Instant now) {
        jdbc.sql("""
                UPDATE stuck_alarm SET cleared_at = greatest(raised_at, :now) WHERE bin_id = :id AND cleared_at IS NULL
                RETURNING *, 'stuck' AS kind
                """)
                .param("now", Row.utc(now))
                .param("id", binId)
                .query(Row.to(Alarms::alarm))
                .list()
                .forEach(alarm -> alarms.publishCleared(alarm, now));
    }

    /// Returns until when each stuck sensor is ignored, by bin id.
    public Map<UUID, Instant> ignoredUntil() {
        return jdbc
                .sql("SELECT bin_id, raised_at FROM stuck_alarm WHERE cleared_at IS NULL")
                .query(Row.to(row ->
                        Map.entry(row.uuid("bin_id"), row.instant("raised_at").plus(FillRules.STUCK_FOR))))
                .list()
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }
}

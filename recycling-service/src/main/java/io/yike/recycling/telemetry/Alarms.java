package io.yike.recycling.telemetry;

import io.yike.contracts.event.RecyclingAlarmCleared;
import io.yike.contracts.event.RecyclingAlarmRaised;
import io.yike.kit.event.Outbox;
import io.yike.kit.event.OutgoingEvent;
import io.yike.kit.jdbc.Row;
import io.yike.kit.page.Cursor;
import io.yike.kit.wire.WireValues;
import io.yike.recycling.points.Points;
import io.yike.recycling.points.domain.Bin;
import io.yike.recycling.telemetry.domain.Alarm;
import io.yike.recycling.telemetry.domain.AlarmKind;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import org.springframework.transaction.annotation.Transactional;

/// Stores bin alarms, and publishes an event when one is raised or cleared.
@Repository
public class Alarms {

    /// SQL for the bins whose fill level is unknown at `:now`.
    private static final String SILENT_BINS = """
            SELECT d.bin_id FROM device d
                LEFT JOIN bin_state s USING (bin_id) LEFT JOIN sensor_network n USING (network_id)
            WHERE d.retired_at IS NULL
              AND coalesce(s.filled_at, CASE WHEN d.network_id IS NOT NULL THEN d.registered_at END)
                  + make_interval(secs => coalesce(60 * n.stale_after_minutes, :staleAfter)) < :now""";

    private final JdbcClient jdbc;
    private final Outbox outbox;
    private final Points points;

    Alarms(JdbcClient jdbc, Outbox outbox, Points points) {
        this.jdbc = jdbc;
        this.outbox = outbox;
        this.points = points;
    }

    public void raise(Alarm alarm) {
        jdbc.sql("INSERT INTO alarm (alarm_id, bin_id, kind, raised_at) VALUES (:id, :binId, :kind, :at)")
                .param("id", alarm.id())
                .param("binId", alarm.binId())
                .param("kind", WireValues.wireValue(alarm.kind()))
                .param("at", Row.utc(alarm.raisedAt()))
                .update();
        publishRaised(alarm);
    }

    void publishRaised(Alarm alarm) {
        Bin bin = points.getBin(alarm.binId());
        publish(
                RecyclingAlarmRaised.TYPE,
                alarm,
                1,
                new RecyclingAlarmRaised(
                                alarm.id(),
                                bin.pointId(),
                                RecyclingAlarmRaised.Material.valueOf(
                                        bin.material().name()),
                                RecyclingAlarmRaised.Kind.valueOf(alarm.kind().name()),
                                alarm.raisedAt())
                        .materialCode(bin.cityMaterial().code()));
    }

    /// Clears an alarm at the given time.
    public void clear(Alarm alarm, Instant at) {
        jdbc.sql("UPDATE alarm SET cleared_at = :at WHERE alarm_id = :id AND cleared_at IS NULL")
                .param("at", Row.utc(at))
                .param("id", alarm.id())
                .update();
        publishCleared(alarm, at);
    }

    /// Raises an alarm for each bin whose fill level has become unknown, and clears those of bins that have a level
    /// again or no device. A device that never reported a level counts only if it is a fill-level sensor.
    ///
    /// @param staleAfter how long a reading is valid, unless the sensor's network says otherwise
    @Transactional
    public void updateSilent(Instant now, Duration staleAfter) {
        // Serialises the instances, so that each change is published once and in order.
        jdbc.sql("SELECT pg_advisory_xact_lock(hashtext('yike.recycling.silent'))")
                .query((_, _) -> true)
                .list();
        jdbc.sql("""
                WITH silent AS (%s),
                raised AS (
                    INSERT INTO silent_alarm (alarm_id, bin_id, raised_at)
                    SELECT gen_random_uuid(), bin_id, :now FROM silent
                    WHERE NOT EXISTS (SELECT FROM silent_alarm a WHERE a.bin_id = silent.bin_id AND cleared_at IS NULL)
                    RETURNING *),
                cleared AS (
                    UPDATE silent_alarm a SET cleared_at = greatest(raised_at, :now)
                    WHERE cleared_at IS NULL AND NOT EXISTS (SELECT FROM silent WHERE silent.bin_id = a.bin_id)
                    RETURNING *)
                SELECT *, 'silent' AS kind FROM raised UNION ALL SELECT *, 'silent' FROM cleared
                """.formatted(SILENT_BINS))
                .param("now", Row.utc(now))
                .param("staleAfter", staleAfter.toSeconds())
                .query(Row.to(Alarms::alarm))
                .list()
                .forEach(alarm -> {
                    Instant clearedAt = alarm.clearedAt();
                    if (clearedAt == null) {
                        publishRaised(alarm);
                    } else {
                        publishCleared(alarm, clearedAt);
                    }
                });
    }

    void publishCleared(Alarm alarm, Instant at) {
        Bin bin = points.getBin(alarm.binId());
        publish(
                RecyclingAlarmCleared.TYPE,
                alarm,
                2,
                new RecyclingAlarmCleared(
                                alarm.id(),
                                bin.pointId(),
                                RecyclingAlarmCleared.Material.valueOf(
                                        bin.material().name()),
                                RecyclingAlarmCleared.Kind.valueOf(alarm.kind().name()),
                                at)
                        .materialCode(bin.cityMaterial().code()));
    }

    private void publish(String type, Alarm alarm, long sequence, Object event) {
        outbox.append(new OutgoingEvent(type, alarm.id().toString(), sequence, event));
    }

    /// Returns the active alarms that readings of these bins have raised.
    public List<Alarm> listActive(Collection<UUID> binIds) {
        return jdbc.sql("SELECT * FROM alarm WHERE bin_id = ANY (:binIds) AND cleared_at IS NULL")
                .param("binIds", binIds.toArray(UUID[]::new))
                .query(Row.to(Alarms::alarm))
                .list();
    }

    /// Lists alarms, newest first.
    ///
    /// @param open true for active alarms, false for cleared ones, null for all
    public List<Alarm> list(@Nullable Boolean open, @Nullable Cursor after, int limit) {
        return jdbc.sql("""
                SELECT * FROM (
                    SELECT alarm_id, bin_id, kind, raised_at, cleared_at FROM alarm
                    UNION ALL SELECT alarm_id, bin_id, 'silent', raised_at, cleared_at FROM silent_alarm
                    UNION ALL SELECT alarm_id, bin_id, 'stuck', raised_at, cleared_at FROM stuck_alarm) AS alarm
                WHERE (:open::boolean IS NULL OR (cleared_at IS NULL) = :open)
                  AND (:afterId::uuid IS NULL OR (raised_at, alarm_id) < (:afterAt, :afterId))
                ORDER BY raised_at DESC, alarm_id DESC
                LIMIT :limit
                """)
                .param("open", open)
                .param("afterId", after == null ? null : after.id())
                .param("afterAt", after == null ? null : Row.utc(after.at()), Types.TIMESTAMP_WITH_TIMEZONE)
                .param("limit", limit)
                .query(Row.to(Alarms::alarm))
                .list();
    }

    static Alarm alarm(Row row) throws SQLException {
        return new Alarm(
                row.uuid("alarm_id"),
                row.uuid("bin_id"),
                WireValues.constant(AlarmKind.class, row.text("kind")),
                row.instant("raised_at"),
                row.findInstant("cleared_at").orElse(null));
    }
}

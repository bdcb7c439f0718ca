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
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Where alarms live. Adding and clearing tell of it as well.
@Repository
public class Alarms {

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
                .param("kind", WireValues.word(alarm.kind()))
                .param("at", Row.utc(alarm.raisedAt()))
                .update();
        Bin bin = points.getBin(alarm.binId());
        tell(
                RecyclingAlarmRaised.TYPE,
                alarm,
                1,
                new RecyclingAlarmRaised(
                        alarm.id(),
                        bin.pointId(),
                        RecyclingAlarmRaised.Material.valueOf(bin.material().name()),
                        RecyclingAlarmRaised.Kind.valueOf(alarm.kind().name()),
                        alarm.raisedAt()));
    }

    /// Ends it at that time.
    public void clear(Alarm alarm, Instant at) {
        jdbc.sql("UPDATE alarm SET cleared_at = :at WHERE alarm_id = :id AND cleared_at IS NULL")
                .param("at", Row.utc(at))
                .param("id", alarm.id())
                .update();
        Bin bin = points.getBin(alarm.binId());
        tell(
                RecyclingAlarmCleared.TYPE,
                alarm,
                2,
                new RecyclingAlarmCleared(
                        alarm.id(),
                        bin.pointId(),
                        RecyclingAlarmCleared.Material.valueOf(bin.material().name()),
                        RecyclingAlarmCleared.Kind.valueOf(alarm.kind().name()),
                        at));
    }

    private void tell(String type, Alarm alarm, long sequence, Object event) {
        outbox.append(new OutgoingEvent(type, alarm.id().toString(), sequence, event));
    }

    /// Those that stand at these bins.
    public List<Alarm> standing(Collection<UUID> binIds) {
        return jdbc.sql("SELECT * FROM alarm WHERE bin_id = ANY (:binIds) AND cleared_at IS NULL")
                .param("binIds", binIds.toArray(UUID[]::new))
                .query(Row.to(Alarms::alarm))
                .list();
    }

    /// Newest first.
    ///
    /// @param open null for all
    public List<Alarm> list(@Nullable Boolean open, @Nullable Cursor after, int limit) {
        return jdbc.sql("""
                SELECT * FROM alarm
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

    private static Alarm alarm(Row row) throws SQLException {
        return new Alarm(
                row.uuid("alarm_id"),
                row.uuid("bin_id"),
                WireValues.constant(AlarmKind.class, row.text("kind")),
                row.instant("raised_at"),
                row.findInstant("cleared_at").orElse(null));
    }
}

package io.yike.recycling.pickups;

import io.yike.kit.id.Ids;
import io.yike.kit.jdbc.Row;
import io.yike.kit.wire.WireValues;
import io.yike.payments.Money;
import io.yike.recycling.pickups.domain.Actor;
import io.yike.recycling.pickups.domain.Pickup;
import io.yike.recycling.pickups.domain.PickupChange;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Stores the history of pickups.
@Repository
public class PickupChanges {

    private final CrewNotifications crewNotifications;
    private final JdbcClient jdbc;
    private final Ids ids;
    private final Clock clock;

    PickupChanges(CrewNotifications crewNotifications, JdbcClient jdbc, Ids ids, Clock clock) {
        this.crewNotifications = crewNotifications;
        this.jdbc = jdbc;
        this.ids = ids;
        this.clock = clock;
    }

    /// Adds an entry, and returns its id.
    UUID add(UUID pickupId, PickupChange.Kind kind, Actor actor, @Nullable String reason) {
        return add(pickupId, kind, actor, reason, PickupChange.Previous.NONE);
    }

    /// Adds an entry with the values that the change replaces, and returns its id.
    UUID add(
            UUID pickupId,
            PickupChange.Kind kind,
            Actor actor,
            @Nullable String reason,
            PickupChange.Previous previous) {
        UUID id = ids.next();
        Instant start = previous.start();
        jdbc.sql("""
                INSERT INTO pickup_change (
                    change_id, pickup_id, kind, actor_role, actor, reason, previous_start, previous_outcome,
                    previous_pieces, at)
                VALUES (:id, :pickupId, :kind, :role, :actor, :reason, :start, :outcome, :pieces, :at)
                """)
                .param("id", id)
                .param("pickupId", pickupId)
                .param("kind", WireValues.wireValue(kind))
                .param("role", WireValues.wireValue(actor.kind()))
                .param("actor", actor.subject())
                .param("reason", reason, Types.VARCHAR)
                .param("start", start == null ? null : Row.utc(start), Types.TIMESTAMP_WITH_TIMEZONE)
                .param("outcome", previous.outcome(), Types.VARCHAR)
                .param("pieces", previous.pieces(), Types.INTEGER)
                .param("at", Row.utc(clock.instant()))
                .update();
        crewNotifications.explainChange(pickupId, id, kind);
        return id;
    }

    /// A change, with the amount that it refunded if any.
    public record Listed(PickupChange change, @Nullable Money refunded) {}

    /// Lists a pickup's changes, oldest first.
    public List<Listed> list(Pickup pickup) {
        return jdbc.sql("""
                SELECT c.*, r.amount FROM pickup_change c LEFT JOIN pickup_refund r ON r.refund_id = c.change_id
                WHERE c.pickup_id = :id ORDER BY c.at, c.change_id
                """)
                .param("id", pickup.id())
                .query(Row.to(row -> new Listed(
                        change(row),
                        row.findNumber("amount")
                                .map(amount -> new Money(amount, pickup.price().currency()))
                                .orElse(null))))
                .list();
    }

    private static PickupChange change(Row row) throws SQLException {
        return new PickupChange(
                row.uuid("change_id"),
                row.uuid("pickup_id"),
                WireValues.constant(PickupChange.Kind.class, row.text("kind")),
                new Actor(WireValues.constant(Actor.Kind.class, row.text("actor_role")), row.text("actor")),
                row.findText("reason").orElse(null),
                new PickupChange.Previous(
                        row.findInstant("previous_start").orElse(null),
                        row.findText("previous_outcome").orElse(null),
                        row.findInteger("previous_pieces").orElse(null)),
                row.instant("at"));
    }
}

package io.yike.order.lockers;

import static io.yike.order.wire.EventValues.as;
import static io.yike.order.wire.EventValues.point;

import io.yike.contracts.event.CellHoldRequested;
import io.yike.contracts.event.CellReleaseRequested;
import io.yike.kit.event.Outbox;
import io.yike.kit.event.OutgoingEvent;
import io.yike.kit.jdbc.Row;
import io.yike.kit.wire.WireValues;
import io.yike.order.lockers.LockerDrop.Choice;
import io.yike.order.lockers.LockerDrop.State;
import io.yike.order.ordering.domain.LockerAlternative;
import io.yike.order.ordering.domain.LockerCell;
import io.yike.order.ordering.domain.Order;
import io.yike.order.wire.Rows;
import io.yike.travel.Coordinate;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Stores the locker deliveries of orders, and publishes their requests for cells. Lock the order before changing one.
@Repository
public class LockerDrops {

    private final JdbcClient jdbc;
    private final Outbox outbox;

    LockerDrops(JdbcClient jdbc, Outbox outbox) {
        this.jdbc = jdbc;
        this.outbox = outbox;
    }

    public void add(LockerDrop drop) {
        jdbc.sql("""
                insert into locker_drop (order_id, facility_id, size, if_full, state, attempt)
                values (:orderId, :facilityId, :size, :ifFull, :state, :attempt)
                """)
                .param("orderId", drop.orderId())
                .param("facilityId", drop.choice().facilityId())
                .param("size", WireValues.wireValue(drop.choice().size()))
                .param("ifFull", WireValues.wireValue(drop.choice().ifFull()))
                .param("state", stateName(drop.state()))
                .param("attempt", drop.attempt())
                .update();
    }

    public void save(LockerDrop drop) {
        jdbc.sql("""
                update locker_drop
                set state = :state, attempt = :attempt, hold_id = :holdId::uuid, cell_facility_id = :facilityId::uuid,
                    facility_name = :facilityName, facility_second_name = :facilitySecondName,
                    cell = :cell, latitude = :latitude, longitude = :longitude,
                    reason = :reason, alternatives = :alternatives::jsonb, choose_until = :chooseUntil
                where order_id = :orderId
                """).params(columns(drop)).update();
    }

    private static Map<String, @Nullable Object> columns(LockerDrop drop) {
        LockerCell cell = drop.findCell().orElse(null);
        Map<String, @Nullable Object> columns = new HashMap<>();
        columns.put("orderId", drop.orderId());
        columns.put("state", stateName(drop.state()));
        columns.put("attempt", drop.attempt());
        columns.put(
                "holdId",
                drop.state() instanceof State.Requested current
                        ? current.holdId()
                        : cell == null ? null : cell.holdId());
        columns.put("facilityId", cell == null ? null : cell.facilityId());
        columns.put("facilityName", cell == null ? null : cell.facilityName());
        columns.put("facilitySecondName", cell == null ? null : cell.facilitySecondName());
        columns.put("cell", cell == null ? null : cell.label());
        columns.put("latitude", cell == null ? null : cell.point().latitude());
        columns.put("longitude", cell == null ? null : cell.point().longitude());
        columns.put("reason", drop.state() instanceof State.AtDoor(String reason) ? reason : null);
        State.Choosing choosing = drop.state() instanceof State.Choosing current ? current : null;
        columns.put("alternatives", choosing == null ? null : Rows.json(choosing.alternatives()));
        columns.put("chooseUntil", choosing == null ? null : WireValues.timeOrNull(choosing.until()));
        return columns;
    }

    public Optional<LockerDrop> find(UUID orderId) {
        return jdbc.sql("select * from locker_drop where order_id = :id")
                .param("id", orderId)
                .query(Row.to(LockerDrops::drop))
                .optional();
    }

    /// Returns the locker deliveries of these orders, by order id.
    public Map<UUID, LockerDrop> list(Collection<UUID> orderIds) {
        return jdbc
                .sql("select * from locker_drop where order_id = any(:ids)")
                .param("ids", orderIds.toArray(UUID[]::new))
                .query(Row.to(LockerDrops::drop))
                .list()
                .stream()
                .collect(Collectors.toUnmodifiableMap(LockerDrop::orderId, drop -> drop));
    }

    /// Publishes a request for a cell to booking-service, in the caller's transaction.
    ///
    /// @param until the latest time at which the bag arrives
    public void publishHoldRequest(
            Order order, UUID holdId, UUID facilityId, LockerDrop.Size size, Instant until, Instant at) {
        Coordinate door = Objects.requireNonNull(order.placement().destination(), "a delivery must have a destination");
        outbox.append(new OutgoingEvent(
                CellHoldRequested.TYPE,
                holdId.toString(),
                1,
                new CellHoldRequested(
                                holdId,
                                order.id(),
                                facilityId,
                                as(CellHoldRequested.Size.class, size),
                                point(door),
                                until,
                                at)
                        .platformId(order.buyer().platformId())
                        .residentId(order.buyer().residentId())));
    }

    /// Publishes that a cell is no longer needed, in the caller's transaction. It does so once for each hold, although
    /// the end of the order and a late end of its delivery both release the cell.
    public void publishRelease(UUID orderId, UUID holdId, Instant at) {
        int marked = jdbc.sql("""
                        update locker_drop set released_hold_id = :hold
                        where order_id = :id and released_hold_id is distinct from :hold
                        """).param("hold", holdId).param("id", orderId).update();
        if (marked > 0) {
            outbox.append(new OutgoingEvent(
                    CellReleaseRequested.TYPE, holdId.toString(), 2, new CellReleaseRequested(holdId, orderId, at)));
        }
    }

    private static LockerDrop drop(Row row) throws SQLException {
        return new LockerDrop(
                row.uuid("order_id"),
                new Choice(
                        row.uuid("facility_id"),
                        WireValues.constant(LockerDrop.Size.class, row.text("size")),
                        WireValues.constant(LockerDrop.IfFull.class, row.text("if_full"))),
                row.integer("attempt"),
                state(row));
    }

    private static State state(Row row) throws SQLException {
        String stateName = row.text("state");
        return switch (stateName) {
            case "wanted" -> new State.Wanted();
            case "asked" -> new State.Requested(row.uuid("hold_id"));
            case "choosing" ->
                new State.Choosing(
                        List.of(Rows.read(row.text("alternatives"), LockerAlternative[].class)),
                        row.instant("choose_until"));
            case "held" -> new State.Held(cell(row));
            case "stored" -> new State.Stored(cell(row));
            case "at_door" -> new State.AtDoor(row.text("reason"));
            default -> throw new SQLException("Unknown locker drop state: " + stateName);
        };
    }

    private static LockerCell cell(Row row) throws SQLException {
        return new LockerCell(
                row.uuid("hold_id"),
                row.uuid("cell_facility_id"),
                row.text("facility_name"),
                row.findText("facility_second_name").orElse(null),
                row.text("cell"),
                new Coordinate(row.real("latitude"), row.real("longitude")));
    }

    /// Returns the state's name in the database and in the API.
    public static String stateName(State state) {
        return switch (state) {
            case State.Wanted _ -> "wanted";
            case State.Requested _ -> "asked";
            case State.Choosing _ -> "choosing";
            case State.Held _ -> "held";
            case State.Stored _ -> "stored";
            case State.AtDoor _ -> "at_door";
        };
    }
}

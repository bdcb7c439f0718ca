package io.yike.dispatch.delivering;

import io.yike.dispatch.delivering.domain.Bag;
import io.yike.dispatch.delivering.domain.BagLabel;
import io.yike.dispatch.delivering.domain.CancelReason;
import io.yike.dispatch.delivering.domain.Collection;
import io.yike.dispatch.delivering.domain.CourierAssignment;
import io.yike.dispatch.delivering.domain.Delivery;
import io.yike.dispatch.delivering.domain.DeliveryFailure;
import io.yike.dispatch.delivering.domain.DeliveryOrder;
import io.yike.dispatch.delivering.domain.DeliveryState;
import io.yike.dispatch.delivering.domain.DeliveryState.Assigned;
import io.yike.dispatch.delivering.domain.DeliveryState.AtDropoff;
import io.yike.dispatch.delivering.domain.DeliveryState.AtPickup;
import io.yike.dispatch.delivering.domain.DeliveryState.Cancelled;
import io.yike.dispatch.delivering.domain.DeliveryState.Delivered;
import io.yike.dispatch.delivering.domain.DeliveryState.Fetching;
import io.yike.dispatch.delivering.domain.DeliveryState.Pending;
import io.yike.dispatch.delivering.domain.DeliveryState.PickedUp;
import io.yike.dispatch.delivering.domain.DeliveryState.Returned;
import io.yike.dispatch.delivering.domain.DeliveryState.Returning;
import io.yike.dispatch.delivering.domain.DeliveryStatus;
import io.yike.dispatch.delivering.domain.Fault;
import io.yike.dispatch.delivering.domain.HandOverCode;
import io.yike.dispatch.delivering.domain.Load;
import io.yike.dispatch.delivering.domain.LockerCell;
import io.yike.dispatch.delivering.domain.OwnDelivery;
import io.yike.dispatch.delivering.domain.Proof;
import io.yike.dispatch.delivering.domain.ReturnReason;
import io.yike.dispatch.delivering.domain.Unreachable;
import io.yike.dispatch.wire.Wire;
import io.yike.kit.jdbc.Row;
import io.yike.kit.wire.WireValues;
import io.yike.payments.Money;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/// Maps deliveries to and from database rows.
final class DeliveryRows {

    private DeliveryRows() {}

    /// The columns that depend on the state, except those of the courier assignment.
    record StateColumns(
            @Nullable UUID leftBy,
            @Nullable String proof,
            @Nullable UUID photoId,
            @Nullable String reason,
            @Nullable String fault,
            @Nullable Instant calledAt,
            @Nullable Instant unreachableFrom) {

        private static final StateColumns NONE = new StateColumns(null, null, null, null, null, null, null);

        static StateColumns of(DeliveryState state) {
            return switch (state) {
                case Pending pending -> new StateColumns(pending.leftBy(), null, null, null, null, null, null);
                case Fetching _, PickedUp _ -> NONE;
                case AtDropoff atDropoff ->
                    new StateColumns(null, null, null, null, null, null, atDropoff.unreachableFrom());
                case Delivered delivered ->
                    new StateColumns(
                            null, WireValues.wireValue(delivered.proof()), delivered.photoId(), null, null, null, null);
                case Returning returning -> of(returning.failure());
                case Returned returned -> of(returned.failure());
                case Cancelled cancelled ->
                    new StateColumns(null, null, null, WireValues.wireValue(cancelled.reason()), null, null, null);
            };
        }

        private static StateColumns of(DeliveryFailure failure) {
            return new StateColumns(
                    null,
                    null,
                    failure.photoId(),
                    WireValues.wireValue(failure.reason()),
                    WireValues.wireValue(failure.fault()),
                    failure.calledAt(),
                    null);
        }
    }

    static Delivery delivery(Row row) throws SQLException {
        String method = row.findText("collect_method").orElse(null);
        Collection collect = method == null
                ? null
                : new Collection(
                        WireValues.constant(Collection.Method.class, method),
                        new Money(row.number("collect_amount"), row.text("collect_currency")));
        DeliveryOrder order = new DeliveryOrder(
                row.findUuid("former_order_id").orElse(row.uuid("order_id")),
                row.uuid("store_id"),
                row.findUuid("platform_id").orElse(null),
                row.findUuid("resident_id").orElse(null),
                Wire.coordinate(row, "pickup_"),
                Wire.coordinate(row, "dropoff_"),
                row.instant("promise_at"),
                row.findInstant("not_before").orElse(null),
                collect,
                WireValues.constant(Unreachable.class, row.text("unreachable")),
                new Load(
                        row.number("weight_grams"),
                        row.number("volume_millilitres"),
                        row.flag("cold"),
                        row.flag("urgent")),
                cell(row),
                row.number("redirection"),
                row.findNumber("tariff_amount").isEmpty()
                        ? null
                        : new Money(row.number("tariff_amount"), row.text("tariff_currency")),
                label(row),
                WireValues.constant(
                        OwnDelivery.class, row.findText("own_delivery").orElse("never")),
                row.flag("card_possible"),
                row.findUuid("previous_delivery_id").orElse(null));
        return new Delivery(
                row.uuid("delivery_id"),
                order,
                new Bag(row.instant("ready_at"), row.flag("ready")),
                new HandOverCode(row.text("bag_code"), row.integer("bag_wrong_tries")),
                new HandOverCode(row.text("recipient_code"), row.integer("recipient_wrong_tries")),
                state(row, collect),
                row.integer("attempt"),
                row.instant("created_at"));
    }

    static String items(BagLabel label) {
        return JsonMapper.shared().writeValueAsString(label.items());
    }

    private static BagLabel label(Row row) throws SQLException {
        return new BagLabel(
                row.findInteger("number").orElse(null),
                row.findText("items")
                        .map(items -> List.of(JsonMapper.shared().readValue(items, BagLabel.Item[].class)))
                        .orElse(List.of()),
                row.flag("age_restricted"),
                row.flag("age_checked"),
                row.flag("entered"));
    }

    private static @Nullable LockerCell cell(Row row) throws SQLException {
        UUID holdId = row.findUuid("cell_hold_id").orElse(null);
        return holdId == null
                ? null
                : new LockerCell(
                        holdId,
                        row.uuid("cell_facility_id"),
                        row.text("cell_facility_name"),
                        row.findText("cell_facility_second_name").orElse(null),
                        row.text("cell_label"),
                        row.findInstant("cell_opened_at").orElse(null));
    }

    private static DeliveryState state(Row row, @Nullable Collection collect) throws SQLException {
        Instant at = row.instant("changed_at");
        return switch (WireValues.constant(DeliveryStatus.class, row.text("state"))) {
            case PENDING -> new Pending(at, row.findUuid("left_by").orElse(null));
            case ASSIGNED -> new Assigned(assignment(row), at);
            case AT_PICKUP -> new AtPickup(assignment(row), at);
            case PICKED_UP -> new PickedUp(assignment(row), at);
            case AT_DROPOFF ->
                new AtDropoff(
                        assignment(row), at, row.findInstant("unreachable_from").orElse(null));
            // The hand-over stores what was collected as the payment that is due.
            case DELIVERED ->
                new Delivered(
                        assignment(row),
                        at,
                        WireValues.constant(Proof.class, row.text("proof")),
                        row.findUuid("photo_id").orElse(null),
                        collect);
            case RETURNING -> new Returning(assignment(row), at, failure(row), row.flag("resumable"));
            case RETURNED ->
                new Returned(
                        assignment(row),
                        at,
                        failure(row),
                        row.findUuid("next_delivery_id").orElse(null));
            case CANCELLED -> new Cancelled(at, WireValues.constant(CancelReason.class, row.text("reason")));
        };
    }

    private static DeliveryFailure failure(Row row) throws SQLException {
        return new DeliveryFailure(
                WireValues.constant(ReturnReason.class, row.text("reason")),
                WireValues.constant(Fault.class, row.text("fault")),
                row.findUuid("photo_id").orElse(null),
                row.findInstant("called_at").orElse(null));
    }

    private static CourierAssignment assignment(Row row) throws SQLException {
        return new CourierAssignment(
                row.uuid("courier_id"),
                row.findUuid("fleet_id").orElse(null),
                row.instant("pickup_eta"),
                row.instant("dropoff_eta"));
    }
}

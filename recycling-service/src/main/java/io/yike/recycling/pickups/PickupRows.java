package io.yike.recycling.pickups;

import io.yike.kit.jdbc.Row;
import io.yike.kit.wire.WireValues;
import io.yike.payments.Money;
import io.yike.recycling.pickups.domain.AddressDetails;
import io.yike.recycling.pickups.domain.Condition;
import io.yike.recycling.pickups.domain.Deviations;
import io.yike.recycling.pickups.domain.ItemKind;
import io.yike.recycling.pickups.domain.ItemLocation;
import io.yike.recycling.pickups.domain.Line;
import io.yike.recycling.pickups.domain.Payment;
import io.yike.recycling.pickups.domain.Pickup;
import io.yike.recycling.pickups.domain.PickupState;
import io.yike.recycling.wire.Wire;
import io.yike.travel.Coordinate;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;

/// Reads pickups and their lines from database rows.
final class PickupRows {

    private PickupRows() {}

    static Line line(Row row) throws SQLException {
        String currency = row.text("currency");
        return new Line(
                row.integer("line"),
                row.text("code"),
                row.text("name"),
                row.findText("second_name").orElse(null),
                row.findText("picture").orElse(null),
                row.findText("description").orElse(null),
                WireValues.constant(ItemKind.class, row.text("kind")),
                WireValues.constant(Condition.class, row.text("condition")),
                row.integer("quantity"),
                row.number("litres"),
                row.number("weight_grams"),
                row.flag("two_persons"),
                new Money(row.number("price"), currency),
                new Money(row.number("credit"), currency),
                Stream.of(row.text("photo_words").split(",", -1))
                        .filter(photo -> !photo.isEmpty())
                        .toList(),
                row.findText("refused").orElse(null),
                row.findInteger("split_from").orElse(null));
    }

    static Pickup pickup(Row row) throws SQLException {
        String currency = row.text("currency");
        return new Pickup(
                row.uuid("pickup_id"),
                row.uuid("resident_id"),
                new Coordinate(row.real("latitude"), row.real("longitude")),
                new AddressDetails(
                        row.findText("address").orElse(null),
                        row.findText("contact").orElse(null),
                        row.findText("phone").orElse(null),
                        Wire.ids(row.text("photo_words"))),
                new ItemLocation(
                        row.integer("floor"),
                        row.flag("lift"),
                        WireValues.constant(ItemLocation.Where.class, row.text("stands")),
                        row.flag("assisted"),
                        row.findText("note").orElse(null)),
                List.of(),
                row.uuid("slot_id"),
                row.instant("starts_at"),
                row.instant("ends_at"),
                new Money(row.number("price") + row.number("surcharge"), currency),
                new Money(row.number("credit"), currency),
                state(row),
                row.instant("created_at"),
                row.integer("sequence"),
                new Deviations(
                        new Money(row.number("surcharge"), currency),
                        row.findInstant("moved_by_city_at").orElse(null),
                        row.findUuid("replaces_id").orElse(null)));
    }

    private static PickupState state(Row row) throws SQLException {
        Payment payment = row.findText("payment")
                .map(word -> WireValues.constant(Payment.class, word))
                .orElse(Payment.NOTHING);
        return switch (row.text("state")) {
            case "held" -> new PickupState.Held(row.instant("held_until"));
            case "booked" -> new PickupState.Booked(payment);
            case "missed" -> new PickupState.Missed(payment, row.instant("missed_at"));
            case "collected" -> new PickupState.Collected(payment, row.instant("ended_at"));
            case "not_collected" ->
                new PickupState.NotCollected(
                        payment,
                        WireValues.constant(PickupState.NotCollectedReason.class, row.text("reason")),
                        row.instant("ended_at"));
            case "cancelled" ->
                new PickupState.Cancelled(
                        payment,
                        row.findText("reason")
                                .map(why -> WireValues.constant(PickupState.Cancellation.class, why))
                                .orElse(PickupState.Cancellation.ASKED),
                        row.instant("ended_at"));
            case "expired" -> new PickupState.Expired(row.instant("ended_at"));
            case String other -> throw new IllegalStateException("Unknown pickup state: " + other);
        };
    }
}

package io.yike.dispatch.delivering.wire;

import io.yike.contracts.dispatch.model.BagItemJson;
import io.yike.contracts.dispatch.model.BagLoadJson;
import io.yike.contracts.dispatch.model.CollectMethodJson;
import io.yike.contracts.dispatch.model.CollectionJson;
import io.yike.contracts.dispatch.model.DeliveryCellJson;
import io.yike.contracts.dispatch.model.DeliveryHandlerJson;
import io.yike.contracts.dispatch.model.DeliveryJson;
import io.yike.contracts.dispatch.model.DeliveryProofJson;
import io.yike.contracts.dispatch.model.DeliveryStateJson;
import io.yike.contracts.dispatch.model.FaultJson;
import io.yike.contracts.dispatch.model.UnreachableChoiceJson;
import io.yike.dispatch.delivering.domain.Collection;
import io.yike.dispatch.delivering.domain.Delivery;
import io.yike.dispatch.delivering.domain.DeliveryFailure;
import io.yike.dispatch.delivering.domain.DeliveryOrder;
import io.yike.dispatch.delivering.domain.DeliveryState;
import io.yike.dispatch.delivering.domain.Load;
import io.yike.dispatch.delivering.domain.LockerCell;
import io.yike.dispatch.wire.Wire;
import io.yike.kit.wire.WireValues;
import io.yike.payments.Money;
import org.jspecify.annotations.Nullable;

/// Converts deliveries to JSON.
public final class DeliveryWire {

    private DeliveryWire() {}

    /// Converts a delivery for one reader.
    ///
    /// @param withDropoff whether to include the destination, which a store sees only while it is the carrier
    public static DeliveryJson of(Delivery delivery, boolean withDropoff) {
        DeliveryOrder order = delivery.order();
        var json = new DeliveryJson(
                        delivery.id(),
                        order.orderId(),
                        order.storeId(),
                        state(delivery),
                        Wire.point(order.pickup()),
                        WireValues.time(delivery.bag().readyAt()),
                        WireValues.time(order.promiseAt()),
                        UnreachableChoiceJson.fromValue(WireValues.wireValue(order.unreachable())),
                        delivery.attempt(),
                        WireValues.time(delivery.createdAt()),
                        WireValues.time(delivery.state().at()))
                .ready(delivery.bag().ready())
                .load(load(order.load()))
                .number(order.label().number())
                .handledBy(handler(delivery))
                .anonymousCounterOrder(order.isStoreActingForCustomer() ? Boolean.TRUE : null)
                .ageRestricted(order.label().ageRestricted() ? Boolean.TRUE : null)
                .ageChecked(order.label().ageChecked() ? Boolean.TRUE : null)
                .previousDeliveryId(order.previousDeliveryId())
                .cardPossible(
                        (order.collect() != null && order.accepts(Collection.Method.CARD_AT_DOOR))
                                ? Boolean.TRUE
                                : null)
                .correctableUntil(WireValues.timeOrNull(
                        delivery.corrections().findCarriersDeadline().orElse(null)));
        if (!(delivery.state() instanceof DeliveryState.Ended)) {
            json.items(order.label().items().stream()
                    .map(item -> new BagItemJson(item.sku(), item.quantity())
                            .name(item.name())
                            .secondName(item.secondName())
                            .picture(item.picture())
                            .category(item.category())
                            .weightGrams(item.weightGrams()))
                    .toList());
        }
        if (order.allowsOwnDelivery()) {
            json.ownDelivery(DeliveryJson.OwnDeliveryEnum.fromValue(WireValues.wireValue(order.ownDelivery())));
        }
        if (withDropoff) {
            json.dropoff(Wire.point(order.dropoff()));
            json.cell(cellOf(delivery));
        }
        json.collect(amountDue(order));
        delivery.state()
                .findAssignment()
                .ifPresent(assignment -> json.courierId(assignment.courierId())
                        .fleetId(assignment.fleetId())
                        .pickupEta(WireValues.time(assignment.pickupEta()))
                        .dropoffEta(WireValues.time(assignment.dropoffEta())));
        switch (delivery.state()) {
            case DeliveryState.Delivered delivered -> {
                json.proof(DeliveryProofJson.fromValue(WireValues.wireValue(delivered.proof())))
                        .photoId(delivered.photoId());
                Collection collected = delivered.collected();
                if (collected != null) {
                    json.collected(collection(collected));
                }
            }
            case DeliveryState.Returning returning ->
                addFailure(
                        json.resumable(returning.resumable() ? Boolean.TRUE : null)
                                .canSendAgain(delivery.returnTrip().canSendAgain() ? Boolean.TRUE : null),
                        returning.failure());
            case DeliveryState.Returned returned ->
                addFailure(json.nextDeliveryId(returned.nextDeliveryId()), returned.failure());
            case DeliveryState.Cancelled cancelled -> json.reason(WireValues.wireValue(cancelled.reason()));
            case DeliveryState.AtDropoff atDropoff ->
                json.unreachableFrom(WireValues.timeOrNull(atDropoff.unreachableFrom()));
            case DeliveryState.Pending _, DeliveryState.Fetching _, DeliveryState.PickedUp _ -> {}
        }
        return json;
    }

    /// Converts a bag's weight, volume and transport needs to JSON; null if they are unknown.
    public static @Nullable BagLoadJson load(Load load) {
        return load.equals(Load.UNKNOWN)
                ? null
                : new BagLoadJson(load.grams(), load.millilitres(), load.cold(), load.urgent());
    }

    /// Returns `store` if the store delivers itself; null for a courier.
    public static @Nullable DeliveryHandlerJson handler(Delivery delivery) {
        return delivery.isHandledByStore() ? DeliveryHandlerJson.STORE : null;
    }

    public static DeliveryStateJson state(Delivery delivery) {
        return DeliveryStateJson.fromValue(WireValues.wireValue(delivery.state().status()));
    }

    /// Returns the delivery's locker cell without its codes; null for a door.
    public static @Nullable DeliveryCellJson cellOf(Delivery delivery) {
        LockerCell cell = delivery.order().cell();
        return cell == null ? null : cell(cell, delivery.order());
    }

    public static DeliveryCellJson cell(LockerCell cell, DeliveryOrder order) {
        return new DeliveryCellJson(
                        cell.holdId(),
                        cell.facilityId(),
                        cell.facilityName(),
                        cell.label(),
                        Wire.point(order.dropoff()))
                .facilitySecondName(cell.facilitySecondName())
                .openedAt(WireValues.timeOrNull(cell.openedAt()));
    }

    public static @Nullable Collection collection(@Nullable CollectionJson collection) {
        return collection == null
                ? null
                : new Collection(
                        WireValues.constant(
                                Collection.Method.class, collection.getMethod().getValue()),
                        new Money(
                                collection.getAmount().getAmount(),
                                collection.getAmount().getCurrency()));
    }

    private static void addFailure(DeliveryJson json, DeliveryFailure failure) {
        json.reason(WireValues.wireValue(failure.reason()))
                .fault(FaultJson.fromValue(WireValues.wireValue(failure.fault())))
                .photoId(failure.photoId())
                .calledAt(WireValues.timeOrNull(failure.calledAt()));
    }

    /// Returns the payment to collect at the door; null for a prepaid order.
    public static @Nullable CollectionJson amountDue(DeliveryOrder order) {
        Collection collect = order.collect();
        return collect == null ? null : collection(collect);
    }

    private static CollectionJson collection(Collection collection) {
        return new CollectionJson(
                CollectMethodJson.fromValue(WireValues.wireValue(collection.method())),
                Wire.money(collection.amount()));
    }
}

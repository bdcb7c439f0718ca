package io.yike.dispatch.delivering.adapter;

import io.yike.contracts.event.BagLoad;
import io.yike.contracts.event.CellOpened;
import io.yike.contracts.event.OrderAccepted;
import io.yike.contracts.event.OrderCancelled;
import io.yike.contracts.event.OrderPostponed;
import io.yike.contracts.event.OrderReady;
import io.yike.contracts.event.OrderRedirected;
import io.yike.contracts.event.OrderReturned;
import io.yike.contracts.event.Point;
import io.yike.dispatch.delivering.ApplyOrderEvent;
import io.yike.dispatch.delivering.domain.BagLabel;
import io.yike.dispatch.delivering.domain.CancelReason;
import io.yike.dispatch.delivering.domain.Collection;
import io.yike.dispatch.delivering.domain.DeliveryOrder;
import io.yike.dispatch.delivering.domain.Fault;
import io.yike.dispatch.delivering.domain.Load;
import io.yike.dispatch.delivering.domain.LockerCell;
import io.yike.dispatch.delivering.domain.OwnDelivery;
import io.yike.dispatch.delivering.domain.Unreachable;
import io.yike.kit.event.EventHandler;
import io.yike.kit.event.EventOutcome;
import io.yike.payments.Money;
import io.yike.travel.Coordinate;
import java.time.Instant;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/// Consumes order events from order-service, and events about the orders' locker cells from
/// booking-service.
@Configuration(proxyBeanMethods = false)
class OrderMessages {

    private final ApplyOrderEvent applyOrderEvent;

    OrderMessages(ApplyOrderEvent applyOrderEvent) {
        this.applyOrderEvent = applyOrderEvent;
    }

    @Bean
    EventHandler<OrderAccepted> onOrderAccepted() {
        return EventHandler.of(OrderAccepted.TYPE, OrderAccepted.class, OrderAccepted::orderId, event -> {
            OrderAccepted accepted = event.data();
            return switch (accepted.fulfilment()) {
                case PICKUP -> applyOrderEvent.acceptedForPickup(accepted.orderId(), accepted.acceptedAt());
                case DELIVERY -> applyOrderEvent.accepted(order(accepted), accepted.readyAt(), accepted.changedAt());
            };
        });
    }

    @Bean
    EventHandler<OrderReady> onOrderReady() {
        return EventHandler.of(
                OrderReady.TYPE,
                OrderReady.class,
                OrderReady::orderId,
                event -> applyOrderEvent.ready(
                        event.data().orderId(), event.data().readyAt()));
    }

    @Bean
    EventHandler<OrderCancelled> onOrderCancelled() {
        return EventHandler.of(
                OrderCancelled.TYPE,
                OrderCancelled.class,
                OrderCancelled::orderId,
                event -> applyOrderEvent.ended(
                        event.data().orderId(),
                        CancelReason.ORDER_CANCELLED,
                        wasAccepted(event.data().from()),
                        Fault.valueOf(event.data().fault().name())));
    }

    @Bean
    EventHandler<OrderReturned> onOrderReturned() {
        return EventHandler.of(
                OrderReturned.TYPE,
                OrderReturned.class,
                OrderReturned::orderId,
                event -> applyOrderEvent.ended(
                        event.data().orderId(),
                        CancelReason.ORDER_RETURNED,
                        true,
                        Fault.valueOf(event.data().fault().name())));
    }

    @Bean
    EventHandler<OrderRedirected> onOrderRedirected() {
        return EventHandler.of(
                OrderRedirected.TYPE,
                OrderRedirected.class,
                OrderRedirected::orderId,
                event -> applyOrderEvent.redirected(
                        event.data().orderId(),
                        event.sequence(),
                        place(event.data().destination()),
                        cell(event.data())));
    }

    @Bean
    EventHandler<OrderPostponed> onOrderPostponed() {
        return EventHandler.of(OrderPostponed.TYPE, OrderPostponed.class, OrderPostponed::orderId, event -> {
            OrderPostponed postponed = event.data();
            Instant readyAt = postponed.readyAt();
            Instant promiseAt = postponed.promiseAt();
            return readyAt == null || promiseAt == null
                    ? EventOutcome.ignored("the acceptance will have the new window")
                    : applyOrderEvent.postponed(
                            postponed.orderId(), postponed.window().start(), readyAt, promiseAt);
        });
    }

    /// Handles a locker cell that was opened to deposit an order's bag. Other openings, such as for parcels, are
    /// ignored.
    @Bean
    EventHandler<CellOpened> onCellOpened() {
        return EventHandler.of(CellOpened.TYPE, CellOpened.class, CellOpened::holdId, event -> {
            UUID orderId = event.data().orderId();
            return orderId == null || event.data().use() != CellOpened.Use.DROP
                    ? EventOutcome.ignored("no bag was put in")
                    : applyOrderEvent.cellOpened(
                            orderId, event.data().holdId(), event.data().at());
        });
    }

    private static DeliveryOrder order(OrderAccepted accepted) {
        var window = accepted.window();
        var ownDelivery = accepted.ownDelivery();
        var tariff = accepted.deliveryTariff();
        Collection collect = collection(accepted.collect());
        return new DeliveryOrder(
                accepted.orderId(),
                accepted.storeId(),
                accepted.platformId(),
                accepted.residentId(),
                place(accepted.storePoint()),
                place(Objects.requireNonNull(accepted.destination(), "a delivery must have a destination")),
                accepted.promiseAt(),
                window == null ? null : window.start(),
                collect,
                Unreachable.valueOf(accepted.unreachable().name()),
                load(accepted.load()),
                null,
                0,
                tariff == null ? null : new Money(tariff.amount(), tariff.currency()),
                label(accepted),
                ownDelivery == null ? OwnDelivery.NEVER : OwnDelivery.valueOf(ownDelivery.name()),
                Boolean.TRUE.equals(accepted.cardAtDoor())
                        || (collect != null && collect.method() == Collection.Method.CARD_AT_DOOR),
                null);
    }

    private static BagLabel label(OrderAccepted accepted) {
        return new BagLabel(
                integer(accepted.number()),
                accepted.lines().stream()
                        .map(line -> new BagLabel.Item(
                                line.sku(),
                                line.name(),
                                Math.toIntExact(line.quantity()),
                                integer(line.weightGrams()),
                                line.secondName(),
                                line.picture(),
                                line.category()))
                        .toList(),
                Boolean.TRUE.equals(accepted.ageRestricted()),
                false,
                Boolean.TRUE.equals(accepted.entered()));
    }

    private static @Nullable Integer integer(@Nullable Number number) {
        return number == null ? null : number.intValue();
    }

    private static Load load(@Nullable BagLoad load) {
        return load == null
                ? Load.UNKNOWN
                : new Load(load.weightGrams(), load.volumeMillilitres(), load.cold(), load.urgent());
    }

    private static Coordinate place(Point point) {
        return new Coordinate(point.lat(), point.lng());
    }

    private static @Nullable Collection collection(io.yike.contracts.event.@Nullable Collection due) {
        return due == null
                ? null
                : new Collection(
                        Collection.Method.valueOf(due.method().name()),
                        new Money(due.amount().amount(), due.amount().currency()));
    }

    private static @Nullable LockerCell cell(OrderRedirected redirected) {
        UUID holdId = redirected.holdId();
        return holdId == null
                ? null
                : new LockerCell(
                        holdId,
                        Objects.requireNonNull(redirected.facilityId(), "a cell has a facility"),
                        Objects.requireNonNull(redirected.facilityName(), "a facility has a name"),
                        redirected.facilitySecondName(),
                        Objects.requireNonNull(redirected.cell(), "a cell has a door"),
                        null);
    }

    private static boolean wasAccepted(OrderCancelled.From state) {
        return state == OrderCancelled.From.ACCEPTED || state == OrderCancelled.From.READY;
    }
}

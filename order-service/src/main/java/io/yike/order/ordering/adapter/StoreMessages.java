package io.yike.order.ordering.adapter;

import static io.yike.order.wire.EventValues.as;
import static io.yike.order.wire.EventValues.coordinate;
import static io.yike.order.wire.EventValues.money;

import io.yike.contracts.event.ReservedLine;
import io.yike.contracts.event.StoreCounterReserved;
import io.yike.contracts.event.StoreHoursChanged;
import io.yike.contracts.event.StoreLine;
import io.yike.contracts.event.StoreMoved;
import io.yike.contracts.event.StoreOfferAccepted;
import io.yike.contracts.event.StoreOfferDeclined;
import io.yike.contracts.event.StoreOfferExpired;
import io.yike.contracts.event.StoreOfferExtended;
import io.yike.contracts.event.StoreOfferMade;
import io.yike.contracts.event.StoreOrderReady;
import io.yike.contracts.event.StorePickupHeld;
import io.yike.contracts.event.StoreRoutingFailed;
import io.yike.kit.event.Event;
import io.yike.kit.event.EventHandler;
import io.yike.order.ordering.CancelOrder;
import io.yike.order.ordering.ChangeOrder;
import io.yike.order.ordering.ChooseNextStore;
import io.yike.order.ordering.Decisions;
import io.yike.order.ordering.LateShortages;
import io.yike.order.ordering.Orders;
import io.yike.order.ordering.domain.Actor;
import io.yike.order.ordering.domain.BagLoad;
import io.yike.order.ordering.domain.CancelReason;
import io.yike.order.ordering.domain.ClosedTimes;
import io.yike.order.ordering.domain.Collecting;
import io.yike.order.ordering.domain.Decision;
import io.yike.order.ordering.domain.Fault;
import io.yike.order.ordering.domain.FilledLine;
import io.yike.order.ordering.domain.NamedStore;
import io.yike.order.ordering.domain.Offer;
import io.yike.order.ordering.domain.Order;
import io.yike.order.ordering.domain.OrderState;
import io.yike.order.ordering.domain.OwnDelivery;
import io.yike.order.ordering.domain.PickupPlace;
import io.yike.order.ordering.domain.PickupPlaces;
import io.yike.order.ordering.domain.StoreAnswer;
import io.yike.order.quoting.domain.Listing;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/// Consumes store-service's events about routing an order and preparing it in the store.
@Configuration(proxyBeanMethods = false)
class StoreMessages {

    private final ChangeOrder changeOrder;
    private final LateShortages lateShortage;

    StoreMessages(ChangeOrder changeOrder, LateShortages lateShortage) {
        this.lateShortage = lateShortage;
        this.changeOrder = changeOrder;
    }

    @Bean
    EventHandler<StoreOfferMade> onOfferMade() {
        return handler(
                StoreOfferMade.TYPE,
                StoreOfferMade.class,
                StoreOfferMade::orderId,
                (order, event) -> order.offer(offer(event.data())));
    }

    @Bean
    EventHandler<StorePickupHeld> onPickupHeld() {
        return handler(StorePickupHeld.TYPE, StorePickupHeld.class, StorePickupHeld::orderId, (order, event) -> {
            StorePickupHeld held = event.data();
            return PickupPlaces.held(
                    order,
                    new PickupPlace(
                            held.storeId(),
                            held.storeName(),
                            held.storeSecondName(),
                            coordinate(held.storePoint()),
                            held.at(),
                            null,
                            null));
        });
    }

    @Bean
    EventHandler<StoreMoved> onStoreMoved() {
        return handler(StoreMoved.TYPE, StoreMoved.class, StoreMoved::orderId, (order, event) -> {
            var point = event.data().storePoint();
            return PickupPlaces.storeMoved(
                    order, event.data().storeId(), point == null ? null : coordinate(point), event.time());
        });
    }

    @Bean
    EventHandler<StoreOfferExtended> onOfferExtended() {
        return handler(
                StoreOfferExtended.TYPE,
                StoreOfferExtended.class,
                StoreOfferExtended::orderId,
                (order, event) ->
                        order.extendOffer(event.data().offerId(), event.data().expiresAt()));
    }

    @Bean
    EventHandler<StoreOfferAccepted> onOfferAccepted() {
        return handler(
                StoreOfferAccepted.TYPE,
                StoreOfferAccepted.class,
                StoreOfferAccepted::orderId,
                (order, event) -> order.state() instanceof OrderState.Completed
                        ? lateShortage.refund(order, answer(event.data()))
                        : order.acceptOffer(event.data().offerId(), answer(event.data())));
    }

    @Bean
    EventHandler<StoreOfferDeclined> onOfferDeclined() {
        return handler(
                StoreOfferDeclined.TYPE, StoreOfferDeclined.class, StoreOfferDeclined::orderId, (order, event) -> {
                    StoreOfferDeclined declined = event.data();
                    return order.declineOffer(
                            declined.offerId(),
                            declined.storeId(),
                            declined.reason(),
                            as(Fault.class, declined.fault()),
                            event.time());
                });
    }

    @Bean
    EventHandler<StoreOfferExpired> onOfferExpired() {
        return handler(
                StoreOfferExpired.TYPE,
                StoreOfferExpired.class,
                StoreOfferExpired::orderId,
                (order, event) ->
                        order.expireOffer(event.data().offerId(), event.data().storeId(), event.time()));
    }

    @Bean
    EventHandler<StoreRoutingFailed> onRoutingFailed(
            Orders orders, CancelOrder cancelOrder, ChooseNextStore nextStore) {
        return EventHandler.of(
                StoreRoutingFailed.TYPE, StoreRoutingFailed.class, StoreRoutingFailed::orderId, event -> {
                    UUID orderId = event.data().orderId();
                    String reason = event.data().reason();
                    // A round's orders are placed days ahead, so their store can still close that day.
                    Optional<NamedStore> closed = reason.equals("store_closed")
                            ? orders.findLocked(orderId)
                                    .map(order -> order.agreement().sourcing().namedStore())
                                    .filter(store -> store.roundId() != null)
                            : Optional.empty();
                    return Decisions.outcome(
                            closed.isPresent()
                                    ? cancelOrder.cancel(
                                            orderId,
                                            CancelReason.STORE_CLOSED,
                                            Fault.STORE,
                                            Actor.store(closed.get().id()),
                                            0)
                                    : changeOrder.change(
                                            orderId,
                                            order -> order.failRouting(
                                                    reason,
                                                    nextStore.choose(order, event.data(), event.time()),
                                                    event.time())));
                });
    }

    @Bean
    EventHandler<StoreOrderReady> onOrderReady() {
        return handler(
                StoreOrderReady.TYPE,
                StoreOrderReady.class,
                StoreOrderReady::orderId,
                (order, event) -> order.makeReady(
                        event.data().storeId(),
                        event.data().readyAt(),
                        closed(event.data().closedPeriods()),
                        event.time()));
    }

    @Bean
    EventHandler<StoreHoursChanged> onHoursChanged() {
        return handler(
                StoreHoursChanged.TYPE,
                StoreHoursChanged.class,
                StoreHoursChanged::orderId,
                (order, event) -> Collecting.changeHours(
                        order,
                        event.data().closedPeriods().stream()
                                .map(period -> new ClosedTimes.Period(period.start(), period.end()))
                                .toList(),
                        event.data().at()));
    }

    private static @Nullable ClosedTimes closed(@Nullable List<StoreOrderReady.ClosedPeriod> periods) {
        return periods == null
                ? null
                : new ClosedTimes(
                        periods.stream()
                                .map(period -> new ClosedTimes.Period(period.start(), period.end()))
                                .toList(),
                        null);
    }

    @Bean
    EventHandler<StoreCounterReserved> onCounterReserved() {
        return handler(
                StoreCounterReserved.TYPE,
                StoreCounterReserved.class,
                StoreCounterReserved::orderId,
                (order, event) -> order.reserveAtCounter(answer(event)));
    }

    private <T> EventHandler<T> handler(
            String type, Class<T> dataType, Function<T, UUID> orderId, BiFunction<Order, Event<T>, Decision> trigger) {
        return EventHandler.of(
                type,
                dataType,
                orderId,
                event -> Decisions.outcome(
                        changeOrder.change(orderId.apply(event.data()), order -> trigger.apply(order, event))));
    }

    private static Offer offer(StoreOfferMade made) {
        return new Offer(
                made.offerId(),
                made.storeId(),
                made.storeName(),
                made.storeSecondName(),
                made.attempt(),
                made.offeredAt(),
                made.expiresAt(),
                made.promiseAt());
    }

    private static StoreAnswer answer(StoreOfferAccepted accepted) {
        return new StoreAnswer(
                accepted.storeId(),
                accepted.storeName(),
                coordinate(accepted.storePoint()),
                accepted.lines().stream().map(StoreMessages::line).toList(),
                money(accepted.storeTotal()),
                accepted.readyAt(),
                accepted.promiseAt(),
                accepted.acceptedAt(),
                load(accepted.load()),
                accepted.changedAt(),
                number(accepted.number()),
                Boolean.TRUE.equals(accepted.ageRestricted()),
                Boolean.TRUE.equals(accepted.unattended()),
                ownDelivery(accepted.ownDelivery()),
                accepted.storeSecondName(),
                accepted.automatic());
    }

    private static StoreAnswer answer(Event<StoreCounterReserved> event) {
        StoreCounterReserved reserved = event.data();
        return new StoreAnswer(
                reserved.storeId(),
                reserved.storeName(),
                coordinate(reserved.storePoint()),
                reserved.lines().stream().map(StoreMessages::line).toList(),
                money(reserved.storeTotal()),
                reserved.readyAt(),
                reserved.promiseAt(),
                event.time(),
                load(reserved.load()),
                null,
                number(reserved.number()),
                Boolean.TRUE.equals(reserved.ageRestricted()),
                false,
                ownDelivery(reserved.ownDelivery()),
                reserved.storeSecondName(),
                false);
    }

    private static @Nullable OwnDelivery ownDelivery(@Nullable Enum<?> mode) {
        return mode == null ? null : as(OwnDelivery.class, mode);
    }

    private static @Nullable Integer number(@Nullable Number number) {
        return number == null ? null : number.intValue();
    }

    private static @Nullable BagLoad load(io.yike.contracts.event.@Nullable BagLoad load) {
        return load == null
                ? null
                : new BagLoad(load.weightGrams(), load.volumeMillilitres(), load.cold(), load.urgent());
    }

    private static StoreAnswer.Line line(StoreLine line) {
        return new StoreAnswer.Line(
                line.line(),
                line.sku(),
                line.quantity(),
                as(FilledLine.LineOutcome.class, line.outcome()),
                money(line.storeUnitPrice()),
                new Listing(
                        line.name(),
                        line.secondName(),
                        line.picture(),
                        line.photoId(),
                        line.category(),
                        line.storeSku(),
                        null),
                line.taxRate(),
                line.weightGrams(),
                line.pricePerKg() == null ? null : money(line.pricePerKg()));
    }

    private static StoreAnswer.Line line(ReservedLine line) {
        return new StoreAnswer.Line(
                line.line(),
                line.sku(),
                line.quantity(),
                FilledLine.LineOutcome.AS_ORDERED,
                money(line.storeUnitPrice()),
                new Listing(
                        line.name(),
                        line.secondName(),
                        line.picture(),
                        line.photoId(),
                        line.category(),
                        line.storeSku(),
                        null),
                line.taxRate(),
                line.weightGrams(),
                line.pricePerKg() == null ? null : money(line.pricePerKg()));
    }
}

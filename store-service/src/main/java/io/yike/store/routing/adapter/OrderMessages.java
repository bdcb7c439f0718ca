package io.yike.store.routing.adapter;

import io.yike.contracts.event.DeliveryPickedUp;
import io.yike.contracts.event.OrderAuthorised;
import io.yike.contracts.event.OrderCancelled;
import io.yike.contracts.event.OrderChangedToPickup;
import io.yike.contracts.event.OrderCompleted;
import io.yike.contracts.event.OrderPassedOn;
import io.yike.contracts.event.OrderPlaced;
import io.yike.contracts.event.OrderPostponed;
import io.yike.contracts.event.OrderReturned;
import io.yike.contracts.event.OrderUnfulfilled;
import io.yike.contracts.event.OrderedLine;
import io.yike.contracts.event.Point;
import io.yike.contracts.event.RoundClosed;
import io.yike.kit.event.EventHandler;
import io.yike.kit.event.EventOutcome;
import io.yike.payments.Money;
import io.yike.store.inventory.SeenItems;
import io.yike.store.ranking.RankingRequest.Fulfilment;
import io.yike.store.ranking.RankingRequest.Window;
import io.yike.store.ranking.SeenItem;
import io.yike.store.routing.ChangeRouting;
import io.yike.store.routing.ConfirmRound;
import io.yike.store.routing.EndRouting;
import io.yike.store.routing.EndRouting.EndOutcome;
import io.yike.store.routing.PassOn;
import io.yike.store.routing.StartRouting;
import io.yike.store.routing.domain.RoutedOrder;
import io.yike.store.routing.domain.Unlisted;
import io.yike.travel.Coordinate;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/// Maps the events of an order and its delivery to this service's handlers. An event that arrives before
/// `order.placed.v1` is parked until that event arrives.
@Configuration(proxyBeanMethods = false)
class OrderMessages {

    @Bean
    EventHandler<OrderPlaced> orderPlaced(StartRouting startRouting, SeenItems seenItems) {
        return EventHandler.of(
                OrderPlaced.TYPE,
                OrderPlaced.class,
                OrderPlaced::orderId,
                event -> startRouting.placed(order(event.data(), seenItems))
                        ? EventOutcome.applied()
                        : EventOutcome.ignored("known"));
    }

    @Bean
    EventHandler<OrderAuthorised> orderAuthorised(StartRouting startRouting) {
        return EventHandler.of(
                OrderAuthorised.TYPE,
                OrderAuthorised.class,
                OrderAuthorised::orderId,
                event -> switch (startRouting.authorised(
                        event.data().orderId(), event.data().routeUntil())) {
                    case STARTED -> EventOutcome.applied();
                    case REPEATED -> EventOutcome.ignored("started or ended before");
                    case TOO_EARLY -> EventOutcome.early("the order is not placed yet");
                });
    }

    @Bean
    EventHandler<OrderCancelled> orderCancelled(EndRouting endRouting) {
        return EventHandler.of(
                OrderCancelled.TYPE,
                OrderCancelled.class,
                OrderCancelled::orderId,
                event -> outcome(endRouting.release(
                        event.data().orderId(),
                        event.data().reason(),
                        Objects.requireNonNullElse(event.data().soldOutLines(), List.of()),
                        false)));
    }

    @Bean
    EventHandler<OrderUnfulfilled> orderUnfulfilled(EndRouting endRouting) {
        return EventHandler.of(
                OrderUnfulfilled.TYPE,
                OrderUnfulfilled.class,
                OrderUnfulfilled::orderId,
                event -> outcome(
                        endRouting.release(event.data().orderId(), event.data().reason(), List.of(), true)));
    }

    @Bean
    EventHandler<OrderReturned> orderReturned(EndRouting endRouting) {
        return EventHandler.of(
                OrderReturned.TYPE,
                OrderReturned.class,
                OrderReturned::orderId,
                event -> outcome(endRouting.writeOff(
                        event.data().orderId(),
                        event.data().reason(),
                        event.data().returnedAt())));
    }

    @Bean
    EventHandler<OrderCompleted> orderCompleted(EndRouting endRouting) {
        return EventHandler.of(
                OrderCompleted.TYPE,
                OrderCompleted.class,
                OrderCompleted::orderId,
                event -> outcome(
                        endRouting.complete(event.data().orderId(), event.data().completedAt())));
    }

    @Bean
    EventHandler<OrderChangedToPickup> orderChangedToPickup(ChangeRouting changeRouting) {
        return EventHandler.of(
                OrderChangedToPickup.TYPE,
                OrderChangedToPickup.class,
                OrderChangedToPickup::orderId,
                event -> changeRouting.toPickup(event.data().orderId())
                        ? EventOutcome.applied()
                        : EventOutcome.early("the order is not placed yet"));
    }

    @Bean
    EventHandler<OrderPostponed> orderPostponed(ChangeRouting changeRouting) {
        return EventHandler.of(OrderPostponed.TYPE, OrderPostponed.class, OrderPostponed::orderId, event -> {
            Window window = new Window(
                    event.data().window().start(), event.data().window().end());
            return changeRouting.postpone(event.data().orderId(), window)
                    ? EventOutcome.applied()
                    : EventOutcome.early("the order is not placed yet");
        });
    }

    @Bean
    EventHandler<OrderPassedOn> orderPassedOn(PassOn passOn) {
        return EventHandler.of(OrderPassedOn.TYPE, OrderPassedOn.class, OrderPassedOn::orderId, event -> {
            OrderPassedOn passed = event.data();
            List<Integer> soldOut = Objects.requireNonNullElse(passed.soldOutLines(), List.of());
            return passOn.accepted(passed.orderId(), passed.storeId(), passed.reason(), soldOut, passed.routeUntil())
                    ? EventOutcome.applied()
                    : EventOutcome.ignored("ended before");
        });
    }

    /// Confirms a round that goes ahead. A cancelled round is ignored, because each of its orders gets
    /// `order.cancelled.v1`.
    @Bean
    EventHandler<RoundClosed> roundClosed(ConfirmRound confirmRound) {
        return EventHandler.of(RoundClosed.TYPE, RoundClosed.class, RoundClosed::roundId, event -> {
            if (event.data().state() != RoundClosed.State.GOING_AHEAD) {
                return EventOutcome.ignored("the round was cancelled");
            }
            confirmRound.confirm(event.data().roundId(), event.data().storeId());
            return EventOutcome.applied();
        });
    }

    @Bean
    EventHandler<DeliveryPickedUp> deliveryPickedUp(EndRouting endRouting) {
        return EventHandler.of(
                DeliveryPickedUp.TYPE,
                DeliveryPickedUp.class,
                DeliveryPickedUp::orderId,
                event -> outcome(
                        endRouting.pickedUp(event.data().orderId(), event.data().at())));
    }

    private static EventOutcome outcome(EndOutcome ended) {
        return switch (ended) {
            case DONE -> EventOutcome.applied();
            case REPEATED -> EventOutcome.ignored("ended before");
            case TOO_EARLY -> EventOutcome.early("an earlier event of the order has not arrived");
        };
    }

    private static RoutedOrder order(OrderPlaced placed, SeenItems seenItems) {
        Point destination = placed.destination();
        return new RoutedOrder(
                placed.orderId(),
                Fulfilment.valueOf(placed.fulfilment().name()),
                placed.kind() == OrderPlaced.Kind.COUNTER ? placed.storeId() : null,
                placed.lines().stream()
                        .map(line -> line(line, seen(placed, line, seenItems)))
                        .toList(),
                placed.pricedBy() == OrderPlaced.PricedBy.STORE,
                destination == null ? null : new Coordinate(destination.lat(), destination.lng()),
                placed.window() == null
                        ? null
                        : new Window(placed.window().start(), placed.window().end()),
                placed.placedAt(),
                placed.quotedStoreId(),
                placed.onlyStoreId(),
                placed.chainId(),
                placed.roundId(),
                placed.programmeId(),
                placed.paymentMethod() == OrderPlaced.PaymentMethod.CASH
                        || placed.paymentMethod() == OrderPlaced.PaymentMethod.CARD_AT_DOOR,
                Boolean.TRUE.equals(placed.toLocker()),
                placed.substituteSkus());
    }

    private static @Nullable SeenItem seen(OrderPlaced placed, OrderedLine line, SeenItems seenItems) {
        SeenItem chosen = seenItems.chosenAt(line.seenAtStoreId(), line.sku());
        if (chosen != null || placed.onlyStoreId() != null) {
            return chosen;
        }
        return seenItems.pricedAt(
                placed.pricedAtStoreId() == null ? placed.quotedStoreId() : placed.pricedAtStoreId(), line.sku());
    }

    private static RoutedOrder.Line line(OrderedLine line, @Nullable SeenItem seen) {
        var unlisted = line.unlisted();
        var limit = line.storePriceAtMost() == null ? line.defaultStorePriceAtMost() : line.storePriceAtMost();
        return new RoutedOrder.Line(
                line.line(),
                line.sku(),
                line.quantity(),
                new Money(line.unitPrice().amount(), line.unitPrice().currency()),
                line.substitution() == OrderedLine.Substitution.ALLOWED,
                limit == null ? null : new Money(limit.amount(), limit.currency()),
                line.weightGrams(),
                line.storePriceAtMost() == null && limit != null,
                seen,
                unlisted == null ? null : new Unlisted(unlisted.name(), unlisted.ageCheck(), unlisted.needsNoLicence()),
                line.name());
    }
}

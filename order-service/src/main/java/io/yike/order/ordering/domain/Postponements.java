package io.yike.order.ordering.domain;

import io.yike.order.quoting.domain.Fulfilment;
import io.yike.order.quoting.domain.Window;
import java.time.Duration;
import java.time.Instant;

/// Moves an order to a later window, with all the times that count from it.
public final class Postponements {

    private Postponements() {}

    /// Gives the order the new window of its round. A bag that has left the store is delivered as planned.
    public static Decision apply(Order order, Window next, Actor store, Instant at) {
        Window window = order.window();
        if (window == null || window.equals(next) || order.delivery().isInTransit()) {
            return new Decision.Ignored("the order keeps its window");
        }
        Duration by = Duration.between(window.start(), next.start());
        OrderState moved = switch (order.state()) {
            case OrderState.Placed _, OrderState.Taken _, OrderState.Ended _ -> order.state();
            case OrderState.Authorised _ -> new OrderState.Authorised(next.end());
            case OrderState.Offered(Offer offer, var earlier, var _, var _) ->
                new OrderState.Offered(offer, earlier, next.end(), null);
            case OrderState.Accepted(Acceptance bag) -> new OrderState.Accepted(later(bag, by, next));
            case OrderState.Ready(Acceptance bag, Instant readyAt, var closed) ->
                new OrderState.Ready(
                        later(bag, by, next),
                        order.fulfilment() == Fulfilment.DELIVERY ? readyAt.plus(by) : readyAt,
                        closed);
        };
        if (moved instanceof OrderState.Ended) {
            return order.ignored();
        }
        Agreement amended = order.agreement().with(order.agreement().changes().postponed(at, by));
        return order.withTerms(order.fulfilment(), order.deliveryFee(), next, amended, order.payBy())
                .with(order.delivery().postponed(by))
                .transition(moved, at, new OrderEvent.Postponed(at, store, next));
    }

    /// Returns the acceptance with times for the order's current window. The store may have reported it before the
    /// postponement reached store-service.
    static Acceptance forCurrentWindow(Order order, Acceptance reported) {
        Window window = order.window();
        Duration by = order.agreement().changes().postponedBy();
        if (window == null || by == null) {
            return reported;
        }
        return order.state()
                .findAcceptance()
                .map(known -> reported.due(known.expectedReadyAt(), known.promiseAt(), window.end()))
                .orElseGet(() ->
                        later(reported, reported.promiseAt().isBefore(window.start()) ? by : Duration.ZERO, window));
    }

    private static Acceptance later(Acceptance bag, Duration by, Window window) {
        Instant promiseAt = bag.promiseAt().plus(by);
        return bag.due(
                bag.expectedReadyAt().plus(by),
                promiseAt.isAfter(window.end()) ? window.end() : promiseAt,
                window.end());
    }
}

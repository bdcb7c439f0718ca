package io.yike.order.ordering.domain;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// The lines for which an order is cancelled or passed on as sold out. store-service takes only their items off sale.
public record SoldOutLines(List<Integer> numbers) {

    public static final SoldOutLines UNNAMED = new SoldOutLines(List.of());

    /// Lines that are named with another reason are ignored.
    public static SoldOutLines of(CancelReason reason, @Nullable List<Integer> numbers) {
        return reason == CancelReason.ITEM_SOLD_OUT && numbers != null
                ? new SoldOutLines(numbers.stream().distinct().sorted().toList())
                : UNNAMED;
    }

    /// Adds the lines to the event with which the decision takes the order from its store.
    public Decision addTo(Decision decision) {
        return decision instanceof Decision.Changed(Order order, List<OrderEvent> events)
                ? new Decision.Changed(order, events.stream().map(this::addTo).toList())
                : decision;
    }

    private OrderEvent addTo(OrderEvent event) {
        if (event instanceof OrderEvent.Cancelled it) {
            return new OrderEvent.Cancelled(it.at(), it.actor(), it.from(), it.storeId(), it.ending(), numbers);
        }
        return event instanceof OrderEvent.PassedOn it
                ? new OrderEvent.PassedOn(it.at(), it.actor(), it.storeId(), it.reason(), it.routeUntil(), numbers)
                : event;
    }
}

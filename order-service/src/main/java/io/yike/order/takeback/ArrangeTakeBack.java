package io.yike.order.takeback;

import io.yike.kit.id.Ids;
import io.yike.order.OrderSettings;
import io.yike.order.ordering.OrderDraft;
import io.yike.order.ordering.OrderListener;
import io.yike.order.ordering.OrderOption;
import io.yike.order.ordering.PlacingRefusal;
import io.yike.order.ordering.domain.Acceptance;
import io.yike.order.ordering.domain.FilledLine;
import io.yike.order.ordering.domain.Order;
import io.yike.order.ordering.domain.OrderEvent;
import io.yike.order.quoting.domain.Basket;
import io.yike.order.quoting.domain.Fulfilment;
import io.yike.order.takeback.TakeBack.State;
import io.yike.order.wire.Wire;
import io.yike.payments.ledger.StatementPage.Position;
import io.yike.travel.Coordinate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/// Requests the pickup of an order's old appliances once a store has accepted, and withdraws it if the order ends
/// without a handover. Runs in the transaction that changes the order.
@Component
public class ArrangeTakeBack implements OrderListener {

    private static final Duration MAX_CREW_DELAY = Duration.ofDays(1);

    private final TakeBacks takeBacks;
    private final Ids ids;
    private final long minUnitPrice;

    ArrangeTakeBack(TakeBacks takeBacks, Ids ids, OrderSettings settings) {
        this.takeBacks = takeBacks;
        this.ids = ids;
        this.minUnitPrice = settings.basket().takeBackFrom();
    }

    /// Returns the option that checks the request and stores it with a new order.
    public OrderOption option(TakeBackRequest request) {
        return new OrderOption() {
            @Override
            public void check(OrderDraft draft) {
                requireNewAppliances(request, draft);
            }

            @Override
            public void store(Order order, Instant now) {
                takeBacks.add(new TakeBack(ids.next(), order.id(), request, new State.Wanted()));
            }
        };
    }

    /// Checks that each old appliance has a new one. recycling-service validates the old appliances themselves.
    private void requireNewAppliances(TakeBackRequest request, OrderDraft draft) {
        Basket basket = draft.basket();
        if (basket.fulfilment() != Fulfilment.DELIVERY || draft.buyer().residentId() == null) {
            throw new PlacingRefusal(PlacingRefusal.Rule.TAKE_BACK_NOT_POSSIBLE, "takeBack").problem();
        }
        for (int index = 0; index < request.items().size(); index++) {
            int line = request.items().get(index).line();
            String field = "takeBack.items[" + index + "].line";
            long oldAppliances = request.items().subList(0, index + 1).stream()
                    .filter(item -> item.line() == line)
                    .count();
            if (line > basket.lines().size()) {
                throw Wire.refused("take_back_line_unknown", "The order has no such line", field);
            }
            if (oldAppliances > basket.lines().get(line - 1).quantity()) {
                throw Wire.refused("take_back_more_than_new", "There are more old appliances than new ones", field);
            }
            if (basket.lines().get(line - 1).unitPrice().amount() < minUnitPrice) {
                throw Wire.refused(
                        "take_back_new_one_too_cheap",
                        "The new appliance is below the minimum price for a take-back",
                        field);
            }
        }
    }

    @Override
    public Position position() {
        return Position.TAKE_BACK;
    }

    @Override
    public void on(Order order, OrderEvent event) {
        if (!order.placement().hasTakeBack()) {
            return;
        }
        if (event instanceof OrderEvent.Accepted accepted) {
            UUID residentId = order.buyer().residentId();
            Coordinate place = order.placement().destination();
            Acceptance acceptance = accepted.acceptance();
            if (residentId != null && place != null) {
                requestPickup(
                        order.id(),
                        residentId,
                        suppliedQuantities(acceptance),
                        place,
                        acceptance.promiseAt(),
                        event.at());
            }
        } else if (event instanceof OrderEvent.Repacked repacked) {
            withdrawIfNothingReplaced(order.id(), suppliedQuantities(repacked.acceptance()), event.at());
        } else if (event.endsOrder() && !(event instanceof OrderEvent.Completed)) {
            withdraw(order.id(), event.at());
        }
    }

    /// Returns the supplied quantities by line number, for the items that are expensive enough for a take-back.
    private Map<Integer, Integer> suppliedQuantities(Acceptance acceptance) {
        return acceptance.lines().stream()
                .filter(line -> line.unitPrice().amount() >= minUnitPrice)
                .collect(Collectors.toMap(FilledLine::line, FilledLine::quantity, Integer::sum));
    }

    /// Requests the pickup after a store has accepted the order.
    ///
    /// @param newQuantities the supplied quantities by line number
    /// @param earliest the promised arrival of the new appliances
    private void requestPickup(
            UUID orderId,
            UUID residentId,
            Map<Integer, Integer> newQuantities,
            Coordinate place,
            Instant earliest,
            Instant at) {
        takeBacks.findLocked(orderId).ifPresent(takeBack -> {
            if (takeBack.state() instanceof State.Wanted) {
                TakeBackRequest request = takeBack.request().replacedBy(newQuantities);
                if (request.items().isEmpty()) {
                    takeBacks.save(takeBack.withState(new State.Declined("no_new_one")));
                } else {
                    takeBacks.saveRequested(
                            new TakeBack(takeBack.id(), orderId, request, new State.Requested()),
                            residentId,
                            place,
                            earliest,
                            at);
                }
            }
        });
    }

    /// Withdraws the take-back if the store no longer supplies any of the new appliances.
    private void withdrawIfNothingReplaced(UUID orderId, Map<Integer, Integer> newQuantities, Instant at) {
        takeBacks
                .findLocked(orderId)
                .filter(takeBack ->
                        takeBack.request().replacedBy(newQuantities).items().isEmpty())
                .ifPresent(_ -> withdraw(orderId, at));
    }

    /// Withdraws the take-back, because the new appliances will not be handed over.
    private void withdraw(UUID orderId, Instant at) {
        takeBacks.findLocked(orderId).ifPresent(takeBack -> {
            TakeBack withdrawn = takeBack.withState(new State.Withdrawn());
            switch (takeBack.state()) {
                case State.Wanted() -> takeBacks.save(withdrawn);
                case State.Requested _, State.Booked _ -> takeBacks.saveWithdrawn(withdrawn, at);
                case State.Declined _, State.Withdrawn _ -> {
                    // The take-back has already ended.
                }
            }
        });
    }

    /// Whether the crew is still expected, allowing for a delay.
    public boolean isCrewExpected(UUID orderId, Instant now) {
        TakeBack takeBack = takeBacks.of(List.of(orderId)).get(orderId);
        return takeBack != null
                && switch (takeBack.state()) {
                    case State.Requested _ -> true;
                    case State.Booked booked -> now.isBefore(booked.end().plus(MAX_CREW_DELAY));
                    case State.Wanted _, State.Declined _, State.Withdrawn _ -> false;
                };
    }

    /// Applies recycling-service's response.
    ///
    /// @return false if no take-back is waiting for it
    public boolean applyResponse(UUID orderId, State answer) {
        return takeBacks
                .findLocked(orderId)
                .filter(takeBack -> takeBack.state() instanceof State.Requested)
                .map(takeBack -> {
                    takeBacks.save(takeBack.withState(answer));
                    return true;
                })
                .orElse(false);
    }
}

package io.yike.order.regulars.wire;

import io.yike.contracts.order.model.BasketLineJson;
import io.yike.contracts.order.model.DestinationJson;
import io.yike.contracts.order.model.FulfilmentJson;
import io.yike.contracts.order.model.OrderStateJson;
import io.yike.contracts.order.model.PaymentInstructionJson;
import io.yike.contracts.order.model.PaymentMethodJson;
import io.yike.contracts.order.model.PlaceOrderRequestJson;
import io.yike.contracts.order.model.PriceJson;
import io.yike.contracts.order.model.RecipientJson;
import io.yike.contracts.order.model.StandingDeliveryJson;
import io.yike.contracts.order.model.StandingMealJson;
import io.yike.contracts.order.model.StandingOrderJson;
import io.yike.contracts.order.model.StandingOrderTermsJson;
import io.yike.contracts.order.model.StandingPauseJson;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.problem.Stripped;
import io.yike.kit.wire.WireValues;
import io.yike.order.ordering.Orders;
import io.yike.order.ordering.domain.Order;
import io.yike.order.ordering.domain.OrderState;
import io.yike.order.programmes.Members;
import io.yike.order.programmes.ProgrammeRequests;
import io.yike.order.programmes.Programmes;
import io.yike.order.programmes.domain.Member;
import io.yike.order.programmes.domain.ProgrammeRefusal;
import io.yike.order.regulars.Regulars;
import io.yike.order.regulars.StandingOrder;
import io.yike.order.rounds.PickupPoints;
import io.yike.order.rounds.domain.JoinRefusal;
import io.yike.order.rounds.domain.Round;
import io.yike.order.wire.Wire;
import io.yike.payments.Money;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Converts standing orders between the API and the domain.
@Component
public class StandingOrderForms {

    private static final int MOST_PIECES = 999;
    private static final int FIRST_YEAR = 2000;

    private final Regulars regulars;
    private final Members members;
    private final Programmes programmes;
    private final PickupPoints points;
    private final OwnDeliveryFees ownFees;
    private final Orders orders;
    private final Clock clock;

    StandingOrderForms(
            Regulars regulars,
            Members members,
            Programmes programmes,
            PickupPoints points,
            OwnDeliveryFees ownFees,
            Orders orders,
            Clock clock) {
        this.regulars = regulars;
        this.members = members;
        this.programmes = programmes;
        this.points = points;
        this.ownFees = ownFees;
        this.orders = orders;
        this.clock = clock;
    }

    /// Checks the terms of a request. Do not call it in a transaction.
    ///
    /// @param before null for a new standing order. What is unchanged is not checked again, so that a pause always
    /// works
    public StandingOrder.Terms terms(
            UUID storeId, StandingOrderTermsJson request, StandingOrder.@Nullable Terms before) {
        Map<String, Integer> lines = Wire.portions(request.getLines(), "lines");
        if (lines.values().stream().anyMatch(quantity -> quantity < 1 || quantity > MOST_PIECES)) {
            throw new ProblemException(Problem.malformed("lines", "out_of_range", "each quantity must be 1 to 999"));
        }
        UUID pointId = request.getPickupPointId();
        StandingOrder.Door door = door(request.getDelivery());
        if (pointId != null && door != null) {
            throw Wire.refused("place_not_possible", "A standing order has a pickup point or a delivery", "delivery");
        }
        if (pointId != null && (before == null || !pointId.equals(before.pickupPointId()))) {
            var _ = points.getInUse(pointId, storeId);
        }
        if (door != null && door.fee() != null && (before == null || !door.equals(before.door()))) {
            ownFees.require(storeId, door.fee(), "delivery.fee");
        }
        return new StandingOrder.Terms(
                Stripped.text(request.getName(), "name"),
                Stripped.optional(request.getMeal()),
                Wire.weekdays(request.getWeekdays()),
                lines,
                pointId,
                door,
                pause(request.getPause()));
    }

    private static StandingOrder.@Nullable Door door(@Nullable StandingDeliveryJson json) {
        return json == null
                ? null
                : new StandingOrder.Door(
                        Wire.coordinate(json.getPoint()),
                        Stripped.text(json.getAddress(), "delivery.address"),
                        Wire.phone("delivery.phone", json.getPhone()),
                        Stripped.optional(json.getNote()),
                        Wire.amountOrNull(json.getFee()));
    }

    private static StandingOrder.@Nullable Pause pause(@Nullable StandingPauseJson json) {
        if (json == null) {
            return null;
        }
        if (json.getFrom().getYear() < FIRST_YEAR
                || (json.getUntil() != null && json.getUntil().isBefore(json.getFrom()))) {
            throw Wire.refused("range_not_possible", "The pause must not end before it begins", "pause");
        }
        return new StandingOrder.Pause(json.getFrom(), json.getUntil());
    }

    /// Returns the member who has the card; null without a card.
    public @Nullable UUID memberId(UUID storeId, @Nullable String card) {
        if (card == null) {
            return null;
        }
        Member member = members.findByCard(card)
                .orElseThrow(() ->
                        ProgrammeRequests.refused(new ProgrammeRefusal(ProgrammeRefusal.Rule.CARD_UNKNOWN, "card")));
        if (!programmes.find(member.programmeId()).orElseThrow().storeIds().contains(storeId)) {
            throw ProgrammeRequests.refused(new ProgrammeRefusal(ProgrammeRefusal.Rule.STORE_NOT_IN_PROGRAMME, "card"));
        }
        return member.id();
    }

    /// Returns the request for a standing order's order in a meal.
    ///
    /// @param card the member's current card; null without a member
    public static PlaceOrderRequestJson order(StandingOrder.Terms terms, UUID roundId, @Nullable String card) {
        StandingOrder.Door door = terms.door();
        var request = new PlaceOrderRequestJson(
                        door == null ? FulfilmentJson.PICKUP : FulfilmentJson.DELIVERY,
                        Wire.portionsJson(terms.lines()).stream()
                                .map(line -> new BasketLineJson(line.getSku(), line.getQuantity()))
                                .toList(),
                        new PaymentInstructionJson(PaymentMethodJson.CASH))
                .roundId(roundId)
                .entered(true)
                .bagName(terms.name())
                .card(card);
        return door == null
                ? request
                : request.destination(new DestinationJson(Wire.point(door.point())).address(door.address()))
                        .recipient(new RecipientJson(terms.name(), door.phone()).note(door.note()))
                        .deliveryFee(price(door.fee()));
    }

    /// Converts standing orders of one store.
    public List<StandingOrderJson> views(List<StandingOrder> all) {
        if (all.isEmpty()) {
            return List.of();
        }
        List<Regulars.Booking> bookings =
                regulars.bookings(all, regulars.mealsOf(all.getFirst().storeId()));
        Map<UUID, Order> ordersById = orders.findAll(bookings.stream()
                .map(Regulars.Booking::orderId)
                .filter(Objects::nonNull)
                .toList());
        Map<UUID, Member> membersById = members.findAll(all.stream()
                .map(StandingOrder::memberId)
                .filter(Objects::nonNull)
                .toList());
        Map<UUID, List<StandingMealJson>> meals = bookings.stream()
                .collect(Collectors.groupingBy(
                        booking -> booking.standing().id(),
                        Collectors.mapping(
                                booking -> view(booking.meal(), ordersById.get(booking.orderId())),
                                Collectors.toList())));
        return all.stream()
                .map(standing -> view(
                        standing, membersById.get(standing.memberId()), meals.getOrDefault(standing.id(), List.of())))
                .toList();
    }

    private static StandingOrderJson view(
            StandingOrder standing, @Nullable Member member, List<StandingMealJson> meals) {
        StandingOrder.Terms terms = standing.terms();
        StandingOrder.Door door = terms.door();
        StandingOrder.Pause pause = terms.pause();
        return new StandingOrderJson(
                        standing.id(),
                        standing.storeId(),
                        terms.name(),
                        Wire.weekdaysJson(terms.weekdays()),
                        Wire.portionsJson(terms.lines()),
                        meals,
                        WireValues.time(standing.createdAt()))
                .memberName(member == null ? null : member.details().name())
                .memberRemoved((member == null || member.isCurrent()) ? null : Boolean.TRUE)
                .meal(terms.meal())
                .pickupPointId(terms.pickupPointId())
                .delivery(
                        door == null
                                ? null
                                : new StandingDeliveryJson(Wire.point(door.point()), door.address(), door.phone())
                                        .note(door.note())
                                        .fee(price(door.fee())))
                .pause(pause == null ? null : new StandingPauseJson(pause.from()).until(pause.until()));
    }

    private StandingMealJson view(Round meal, @Nullable Order order) {
        var view = new StandingMealJson(
                meal.id(),
                WireValues.time(meal.terms().window().start()),
                meal.joinRefusal(clock.instant()) != JoinRefusal.ROUND_CLOSED);
        if (order == null) {
            return view;
        }
        // A failed delivery can wait for an operator, so an order that is late counts too.
        boolean hasFailed = order.state() instanceof OrderState.Returned
                || (meal.isOver(clock.instant()) && !(order.state() instanceof OrderState.Ended))
                || (order.delivery().failedBy() != null && !(order.state() instanceof OrderState.Completed));
        return view.orderId(order.id())
                .state(OrderStateJson.fromValue(
                        WireValues.wireValue(order.state().status())))
                .notReceived(hasFailed ? Boolean.TRUE : null);
    }

    private static @Nullable PriceJson price(@Nullable Money money) {
        return money == null ? null : new PriceJson(money.amount(), money.currency());
    }
}

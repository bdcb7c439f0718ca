package io.yike.order.rounds;

import io.yike.kit.jdbc.Row;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.security.Caller;
import io.yike.kit.security.Role;
import io.yike.kit.wire.WireValues;
import io.yike.order.ordering.CancelOrder;
import io.yike.order.ordering.ChangeOrder;
import io.yike.order.ordering.Decisions;
import io.yike.order.ordering.OrderAccess;
import io.yike.order.ordering.OrderContacts;
import io.yike.order.ordering.Orders;
import io.yike.order.ordering.domain.Actor;
import io.yike.order.ordering.domain.Agreement;
import io.yike.order.ordering.domain.CancelReason;
import io.yike.order.ordering.domain.Collecting;
import io.yike.order.ordering.domain.Decision;
import io.yike.order.ordering.domain.Fault;
import io.yike.order.ordering.domain.Order;
import io.yike.order.ordering.domain.OrderRefusal;
import io.yike.order.ordering.domain.OrderState;
import io.yike.order.ordering.domain.OrderStatus;
import io.yike.order.rounds.domain.BagHandler;
import io.yike.order.rounds.domain.Organiser;
import io.yike.order.rounds.domain.PackingSheet;
import io.yike.order.rounds.domain.PickupPoint;
import io.yike.order.rounds.domain.Round;
import io.yike.order.wire.Wire;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Reads the bags of a round, and hands them over or cancels them by name.
@Component
public class RoundBags {

    private final JdbcClient jdbc;
    private final Orders orders;
    private final OrderContacts contacts;
    private final PickupPoints points;
    private final ChangeOrder changeOrder;
    private final CancelOrder cancelOrder;
    private final Clock clock;

    RoundBags(
            JdbcClient jdbc,
            Orders orders,
            OrderContacts contacts,
            PickupPoints points,
            ChangeOrder changeOrder,
            CancelOrder cancelOrder,
            Clock clock) {
        this.jdbc = jdbc;
        this.orders = orders;
        this.contacts = contacts;
        this.points = points;
        this.changeOrder = changeOrder;
        this.cancelOrder = cancelOrder;
        this.clock = clock;
    }

    /// Returns the bags that the caller may see, and audit-logs the read of their names.
    ///
    /// @throws ProblemException 404 unless the caller is an operator, the round's store or its organiser
    public PackingSheet sheet(Round round, Caller caller) {
        Predicate<Order> isVisible =
                caller.has(Role.OPERATOR) ? _ -> true : visibleTo(handler(round, caller), round, caller);
        List<UUID> ids = jdbc.sql("select order_id from round_order where round_id = :id")
                .param("id", round.id())
                .query(Row.to(row -> row.uuid("order_id")))
                .list();
        List<Order> visible =
                orders.findAll(ids).values().stream().filter(isVisible).toList();
        PackingSheet sheet = PackingSheet.of(visible, contacts.bagNames(ids));
        contacts.logRepeatedRead(
                Stream.concat(sheet.bags().stream(), sheet.dropped().stream())
                        .filter(bag -> bag.name() != null)
                        .map(bag -> bag.order().id())
                        .toList(),
                caller.subject(),
                clock.instant());
        return sheet;
    }

    /// Returns who has handed over the round's bags by name, by order.
    public Map<UUID, BagHandler> handlers(UUID roundId) {
        return jdbc
                .sql(
                        "select order_id, handed_over_by from round_order where round_id = :id and handed_over_by is not null")
                .param("id", roundId)
                .query(Row.to(row -> Map.entry(
                        row.uuid("order_id"), WireValues.constant(BagHandler.class, row.text("handed_over_by")))))
                .list()
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /// Completes a pickup that needs no code. Repeating it changes nothing.
    @Transactional
    public void handOver(Round round, UUID orderId, boolean ageChecked, Caller caller) {
        BagHandler handler = lockedHandler(round, caller);
        Order order =
                lockedOrder(round, orderId, visibleTo(handler, round, caller).and(RoundBags::needsNoCode));
        if (order.state() instanceof OrderState.Completed) {
            return;
        }
        if (order.isAgeRestricted() && !(ageChecked && handler == BagHandler.STORE)) {
            throw Wire.refused("age_not_checked", "The store must check the age of the buyer", "ageChecked");
        }
        // Before the order completes, because its posting reads who took the money.
        jdbc.sql("update round_order set handed_over_by = :handler where order_id = :id")
                .param("handler", WireValues.wireValue(handler))
                .param("id", orderId)
                .update();
        requireAllowed(changeOrder.change(
                orderId,
                locked -> Collecting.handOverByName(
                        locked,
                        Actor.store(round.terms().storeId()),
                        handler == BagHandler.ORGANISER,
                        clock.instant())));
    }

    /// The buyer gives a name at a pickup point or for an entered order, and a member shows a card at a meal.
    private static boolean needsNoCode(Order order) {
        Agreement agreement = order.agreement();
        return order.isEntered()
                || agreement.pickupPointId() != null
                || (agreement.meal() != null && agreement.reduction().programme() != null);
    }

    /// Withdraws an entered order in the store's name, so its buyer pays nothing.
    @Transactional
    public void cancel(Round round, UUID orderId, Caller caller) {
        BagHandler handler = lockedHandler(round, caller);
        Order order =
                lockedOrder(round, orderId, visibleTo(handler, round, caller).and(Order::isEntered));
        boolean mayHaveLeft = order.state().status() == OrderStatus.READY
                || !clock.instant().isBefore(round.terms().window().start());
        if (handler == BagHandler.ORGANISER && mayHaveLeft && !(order.state() instanceof OrderState.Ended)) {
            throw new ProblemException(Problem.conflict("bag_packed", "Only the store can cancel a packed bag"));
        }
        requireAllowed(cancelOrder.cancel(
                orderId,
                CancelReason.CHANGED_MIND,
                Fault.STORE,
                Actor.store(round.terms().storeId()),
                0));
    }

    /// Returns in which role the caller works with the round's bags; empty for none. A chain must be expanded.
    Optional<BagHandler> findHandler(Round round, Caller caller) {
        if (caller.is(Role.STORE, round.terms().storeId())) {
            return Optional.of(BagHandler.STORE);
        }
        return findOrganiser(round)
                .filter(organiser -> organiser.isAnyOf(Wire.partyIds(caller, Role.RESIDENT))
                        && organiser.needsBagsOf(round.terms().window(), clock.instant()))
                .map(_ -> BagHandler.ORGANISER);
    }

    private Optional<Organiser> findOrganiser(Round round) {
        return Optional.ofNullable(round.terms().pickupPointId())
                .flatMap(points::find)
                .map(PickupPoint::organiser);
    }

    private BagHandler handler(Round round, Caller caller) {
        return findHandler(round, caller).orElseThrow(() -> new ProblemException(Problem.notFound()));
    }

    /// Keeps the organiser from changing until the transaction ends, so that the cash is booked to the one who took it.
    private BagHandler lockedHandler(Round round, Caller caller) {
        Optional.ofNullable(round.terms().pickupPointId()).ifPresent(points::lockShared);
        return handler(round, caller);
    }

    /// An organiser does not see the bags that had ended before she took over.
    private Predicate<Order> visibleTo(BagHandler handler, Round round, Caller caller) {
        return switch (handler) {
            case STORE -> order -> OrderAccess.actsAsStore(order, round.terms().storeId(), caller);
            case ORGANISER -> {
                Instant since = findOrganiser(round).map(Organiser::since).orElse(Instant.MAX);
                yield order -> order.agreement().pickupPointId() != null
                        && order.state().findEndedAt().filter(since::isAfter).isEmpty();
            }
        };
    }

    private Order lockedOrder(Round round, UUID orderId, Predicate<Order> isAccessible) {
        return orders.findLocked(orderId)
                .filter(order -> round.id().equals(order.agreement().roundId()))
                .filter(isAccessible)
                .orElseThrow(() -> new ProblemException(Problem.notFound()));
    }

    private static void requireAllowed(Optional<Decision> decision) {
        if (decision.orElseThrow() instanceof Decision.Forbidden(OrderRefusal refusal)) {
            throw Decisions.problem(refusal);
        }
    }
}

package io.yike.order.refunds;

import io.yike.contracts.common.model.AdjustmentJson;
import io.yike.contracts.common.model.AdjustmentListJson;
import io.yike.contracts.common.model.NewAdjustmentJson;
import io.yike.contracts.event.AccountOrderAdjusted;
import io.yike.contracts.order.api.AdjustmentsApi;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.security.Role;
import io.yike.order.OrderSettings;
import io.yike.order.ordering.OrderListeners;
import io.yike.order.ordering.OrderParties;
import io.yike.order.ordering.Orders;
import io.yike.order.ordering.domain.Order;
import io.yike.order.ordering.domain.OrderState;
import io.yike.order.settlement.AccountEvents;
import io.yike.order.settlement.Parties;
import io.yike.order.settlement.SettleOrder;
import io.yike.payments.ledger.AdjustmentEndpoints;
import io.yike.payments.ledger.AdjustmentEndpoints.Subject;
import io.yike.payments.ledger.Entry;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
class AdjustmentsController implements AdjustmentsApi {

    private final AdjustmentEndpoints endpoints;
    private final Orders orders;
    private final SettleOrder settleOrder;
    private final OrderListeners listeners;
    private final AccountEvents accountEvents;
    private final OrderSettings settings;

    AdjustmentsController(
            AdjustmentEndpoints endpoints,
            Orders orders,
            SettleOrder settleOrder,
            OrderListeners listeners,
            AccountEvents accountEvents,
            OrderSettings settings) {
        this.endpoints = endpoints;
        this.orders = orders;
        this.settleOrder = settleOrder;
        this.listeners = listeners;
        this.accountEvents = accountEvents;
        this.settings = settings;
    }

    @Override
    public ResponseEntity<AdjustmentJson> adjustOrder(String idempotencyKey, UUID orderId, NewAdjustmentJson request) {
        return endpoints.post(
                "adjustOrder", idempotencyKey, orderId, request, () -> subject(orders.findLocked(orderId)));
    }

    @Override
    public ResponseEntity<AdjustmentListJson> listOrderAdjustments(UUID orderId) {
        return endpoints.list(orderId, () -> subject(orders.find(orderId)));
    }

    private Subject subject(Optional<Order> found) {
        Order order = found.orElseThrow(() -> new ProblemException(Problem.notFound()));
        return new Subject(
                order.state() instanceof OrderState.Ended && !order.isTest() ? accounts(order) : List.of(),
                order.total().currency(),
                settings.zone(),
                journal -> {
                    accountEvents.publish(journal, AccountOrderAdjusted.Kind.ADJUSTMENT, null, Role.OPERATOR.claim());
                    listeners.afterPostings(order);
                });
    }

    /// The order's parties, and any other that has entries for it, such as the carrier of an earlier trip.
    private List<String> accounts(Order order) {
        return Stream.of(
                        Stream.of(Bearer.values()).flatMap(bearer -> bearer.findAccount(order).stream()),
                        Stream.of(OrderParties.buyer(order)),
                        Stream.ofNullable(order.platformId()).map(id -> "platform:" + id),
                        settleOrder.entries(order.id()).stream()
                                .map(Entry::party)
                                .filter(Parties::isParty))
                .flatMap(accounts -> accounts)
                .distinct()
                .toList();
    }
}

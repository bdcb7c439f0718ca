package io.yike.order.refunds;

import io.yike.contracts.common.model.RefundItemJson;
import io.yike.contracts.order.model.RefundAmountJson;
import io.yike.contracts.order.model.RefundRequestJson;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.security.Caller;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.kit.wire.WireValues;
import io.yike.order.ordering.OrderAccess;
import io.yike.order.ordering.Orders;
import io.yike.order.ordering.domain.Acceptance;
import io.yike.order.ordering.domain.Actor;
import io.yike.order.ordering.domain.Fault;
import io.yike.order.ordering.domain.Order;
import io.yike.order.ordering.domain.RefundReason;
import io.yike.order.wire.ChainStores;
import io.yike.order.wire.Wire;
import io.yike.payments.Money;
import io.yike.payments.RefundRefusal;
import io.yike.payments.refund.RefundChoice.Ticked;
import io.yike.payments.refund.RefundProblems;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Checks who may refund an order and at whose cost, and reads the API's request.
@Component
class RefundRequests {

    private final Orders orders;
    private final CurrentCaller currentCaller;
    private final ChainStores chainStores;

    RefundRequests(Orders orders, CurrentCaller currentCaller, ChainStores chainStores) {
        this.orders = orders;
        this.currentCaller = currentCaller;
        this.chainStores = chainStores;
    }

    /// A request that the caller may make.
    ///
    /// @param bearers the bearers that the caller may choose
    record Permitted(RefundRequest request, Bearer bearer, List<Bearer> bearers) {}

    /// Reads a request. Do not call it in a transaction.
    ///
    /// @param suggestsBearer whether an operator may leave the bearer to the reason
    Permitted read(UUID orderId, RefundRequestJson json, boolean suggestsBearer) {
        Caller caller = chainStores.expand(currentCaller.get());
        caller.require(Role.OPERATOR, Role.PLATFORM, Role.STORE);
        Order order = orders.find(orderId).orElseThrow(() -> new ProblemException(Problem.notFound()));
        boolean isOperator = caller.has(Role.OPERATOR);
        Map<Bearer, Actor> own = ownBearers(order, caller);
        if (!isOperator && own.isEmpty()) {
            throw new ProblemException(Problem.notFound());
        }
        List<Bearer> bearers = isOperator
                ? Stream.of(Bearer.values())
                        .filter(bearer -> bearer.findAccount(order).isPresent())
                        .toList()
                : List.copyOf(own.keySet());
        RefundReason reason =
                WireValues.constant(RefundReason.class, json.getReason().getValue());
        Fault fault = json.getFault() == null
                ? null
                : WireValues.constant(Fault.class, json.getFault().getValue());
        Bearer bearer = named(json.getBearer(), bearers);
        Actor actor = new Actor(Actor.Kind.OPERATOR, caller.subject());
        if (!isOperator) {
            if (bearer == null) {
                bearer = bearers.stream()
                        .filter(each -> each.fault() == fault)
                        .findFirst()
                        .orElse(bearers.getFirst());
            }
            actor = Objects.requireNonNull(own.get(bearer));
            if (fault != null && fault != bearer.fault()) {
                throw Wire.refused("fault_not_possible", "The caller can refund only at its own cost", "fault");
            }
        } else if (bearer == null && fault == null) {
            if (!suggestsBearer) {
                throw new ProblemException(Problem.malformed("fault", "required", "send bearer or fault"));
            }
            bearer = Bearer.usualFor(reason, order);
        }
        Fault recorded = bearer == null ? Objects.requireNonNull(fault) : bearer.fault();
        RefundRequest request = new RefundRequest(
                amount(json.getAmount()),
                Objects.requireNonNullElse(json.getItems(), List.<RefundItemJson>of()).stream()
                        .map(item -> new Ticked(item.getItemId(), item.getQuantity()))
                        .toList(),
                lines(order, json.getLines()),
                reason,
                recorded,
                bearer == Bearer.CITY,
                actor);
        return new Permitted(request, bearer == null ? Bearer.of(recorded, order) : bearer, bearers);
    }

    /// Returns the parties of the order that the caller acts for. A platform with its own stores is two of them, and
    /// the first is its default.
    private static Map<Bearer, Actor> ownBearers(Order order, Caller caller) {
        UUID platformId = order.buyer().platformId();
        UUID storeId = order.state()
                .findAcceptance()
                .map(Acceptance::storeId)
                .orElse(order.placement().takenAt());
        Map<Bearer, Actor> own = new LinkedHashMap<>();
        if (platformId != null && caller.is(Role.PLATFORM, platformId)) {
            own.put(Bearer.PLATFORM, Actor.of(order.buyer()));
        }
        if (storeId != null && OrderAccess.actsAsStore(order, storeId, caller)) {
            own.put(Bearer.STORE, Actor.store(storeId));
        }
        return own;
    }

    private static @Nullable Bearer named(@Nullable String name, List<Bearer> bearers) {
        return name == null
                ? null
                : bearers.stream()
                        .filter(bearer -> WireValues.wireValue(bearer).equals(name))
                        .findFirst()
                        .orElseThrow(() -> RefundProblems.of(RefundRefusal.BEARER_NOT_POSSIBLE));
    }

    static @Nullable Money amount(@Nullable RefundAmountJson amount) {
        return amount == null ? null : new Money(amount.getAmount(), amount.getCurrency());
    }

    /// Returns the numbers of the lines that a request names, and rejects those that the order does not have.
    static List<Integer> lines(Order order, @Nullable List<Integer> requested) {
        List<Integer> lines = requested == null ? List.of() : requested;
        for (int index = 0; index < lines.size(); index++) {
            if (lines.get(index) > order.lines().size()) {
                throw Wire.refused("line_unknown", "The order has no such line", "lines[" + index + "]");
            }
        }
        return lines;
    }
}

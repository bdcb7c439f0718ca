package io.yike.order.refunds;

import io.yike.contracts.order.api.OrderMoneyApi;
import io.yike.contracts.order.model.CashRefundJson;
import io.yike.contracts.order.model.CashRefundPageJson;
import io.yike.contracts.order.model.DebtPaymentJson;
import io.yike.contracts.order.model.OrderMoneyJson;
import io.yike.contracts.order.model.ResaleRequestJson;
import io.yike.kit.idempotency.Idempotency;
import io.yike.kit.page.Cursor;
import io.yike.kit.page.Page;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.security.Caller;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.kit.wire.WireValues;
import io.yike.order.ordering.OrderAccess;
import io.yike.order.ordering.Orders;
import io.yike.order.ordering.domain.Acceptance;
import io.yike.order.ordering.domain.Order;
import io.yike.order.payments.domain.PaymentMethod;
import io.yike.order.settlement.CashRefund;
import io.yike.order.settlement.CashRefunds;
import io.yike.order.settlement.Parties;
import io.yike.order.tracking.OrderVisibility;
import io.yike.order.wire.ChainStores;
import io.yike.order.wire.Wire;
import io.yike.payments.Money;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
class OrderMoneyController implements OrderMoneyApi {

    private final Orders orders;
    private final OrderVisibility visibility;
    private final OrderMoneyViews views;
    private final MarkResaleable markResaleable;
    private final UnpaidOrders unpaidOrders;
    private final CashRefunds cashRefunds;
    private final RefundedLines refundedLines;
    private final SettleCashRefund settleCashRefund;
    private final Idempotency idempotency;
    private final CurrentCaller currentCaller;
    private final ChainStores chainStores;

    OrderMoneyController(
            Orders orders,
            OrderVisibility visibility,
            OrderMoneyViews views,
            MarkResaleable markResaleable,
            UnpaidOrders unpaidOrders,
            CashRefunds cashRefunds,
            RefundedLines refundedLines,
            SettleCashRefund settleCashRefund,
            Idempotency idempotency,
            CurrentCaller currentCaller,
            ChainStores chainStores) {
        this.orders = orders;
        this.visibility = visibility;
        this.views = views;
        this.markResaleable = markResaleable;
        this.unpaidOrders = unpaidOrders;
        this.cashRefunds = cashRefunds;
        this.refundedLines = refundedLines;
        this.settleCashRefund = settleCashRefund;
        this.idempotency = idempotency;
        this.currentCaller = currentCaller;
        this.chainStores = chainStores;
    }

    @Override
    public ResponseEntity<OrderMoneyJson> getOrderMoney(UUID orderId) {
        Caller caller = chainStores.expand(currentCaller.get());
        caller.require(Role.PLATFORM, Role.RESIDENT, Role.STORE, Role.AGENT, Role.OPERATOR);
        OrderVisibility.Visibility visible = visibility.of(orderId, caller);
        if (visible != OrderVisibility.Visibility.EVERYTHING
                && visible != OrderVisibility.Visibility.AS_OFFICE
                && ownStore(order(orderId), caller).isEmpty()) {
            throw notFound();
        }
        return ResponseEntity.ok(views.view(orderId));
    }

    @Override
    public ResponseEntity<OrderMoneyJson> markResaleable(
            UUID orderId, String idempotencyKey, ResaleRequestJson request) {
        Caller caller = chainStores.expand(currentCaller.get());
        caller.require(Role.STORE, Role.OPERATOR);
        if (ownStore(order(orderId), caller).isEmpty() && !caller.has(Role.OPERATOR)) {
            throw notFound();
        }
        return idempotency.once(
                "markResaleable", idempotencyKey, List.of(orderId, request), OrderMoneyJson.class, () -> {
                    markResaleable.mark(orderId, request.getLines(), caller.subject());
                    return ResponseEntity.ok(views.view(orderId));
                });
    }

    @Override
    public ResponseEntity<OrderMoneyJson> recordDebtPayment(
            String idempotencyKey, UUID orderId, DebtPaymentJson request) {
        Caller caller = chainStores.expand(currentCaller.get());
        caller.require(Role.STORE, Role.OPERATOR);
        String holder = ownStore(order(orderId), caller)
                .map(Parties::store)
                .or(() -> Optional.of(Parties.TREASURY).filter(_ -> caller.has(Role.OPERATOR)))
                .orElseThrow(OrderMoneyController::notFound);
        Money amount =
                new Money(request.getAmount().getAmount(), request.getAmount().getCurrency());
        return idempotency.once(
                "recordDebtPayment", idempotencyKey, List.of(orderId, request), OrderMoneyJson.class, () -> {
                    unpaidOrders.recordPayment(orderId, amount, holder);
                    return ResponseEntity.ok(views.view(orderId));
                });
    }

    @Override
    public ResponseEntity<CashRefundPageJson> listCashRefunds(@Nullable String cursor, Integer limit) {
        Caller caller = chainStores.expand(currentCaller.get());
        caller.require(Role.PLATFORM, Role.STORE, Role.OPERATOR);
        Page<CashRefund> page = Page.of(
                limit,
                fetchLimit -> cashRefunds.listOpen(
                        caller.has(Role.OPERATOR),
                        caller.idsOf(Role.STORE),
                        caller.idsOf(Role.PLATFORM),
                        Page.after(cursor),
                        fetchLimit),
                refund -> new Cursor(refund.dueAt(), refund.id()));
        Map<UUID, List<Integer>> lines = refundedLines.ofOrders(page.map(CashRefund::orderId));
        return ResponseEntity.ok(
                new CashRefundPageJson(page.map(refund -> view(refund, lines))).nextCursor(page.nextCursor()));
    }

    @Override
    public ResponseEntity<CashRefundJson> payCashRefund(UUID refundId, String idempotencyKey) {
        Caller caller = chainStores.expand(currentCaller.get());
        caller.require(Role.PLATFORM, Role.STORE, Role.OPERATOR);
        CashRefund refund = cashRefund(refundId);
        Order order = order(refund.orderId());
        String payer = refundingStore(order, caller)
                .map(Parties::store)
                .or(() -> Optional.ofNullable(order.buyer().platformId())
                        .filter(platformId -> caller.is(Role.PLATFORM, platformId))
                        .map(_ -> order.buyer().party()))
                .or(() -> Optional.of(Parties.TREASURY).filter(_ -> caller.has(Role.OPERATOR)))
                .orElseThrow(OrderMoneyController::notFound);
        return settle("payCashRefund", idempotencyKey, refundId, () -> settleCashRefund.pay(refund, payer));
    }

    @Override
    public ResponseEntity<CashRefundJson> creditCashRefund(UUID refundId, String idempotencyKey) {
        Caller caller = currentCaller.get();
        caller.require(Role.RESIDENT);
        CashRefund refund = cashRefund(refundId);
        UUID residentId = OrderMoneyViews.creditRecipient(order(refund.orderId()));
        if (residentId == null || !caller.is(Role.RESIDENT, residentId)) {
            throw notFound();
        }
        return settle(
                "creditCashRefund", idempotencyKey, refundId, () -> settleCashRefund.requestCredit(refund, residentId));
    }

    private ResponseEntity<CashRefundJson> settle(String operation, String key, UUID refundId, BooleanSupplier action) {
        return idempotency.once(operation, key, List.of(refundId), CashRefundJson.class, () -> {
            if (!action.getAsBoolean()) {
                throw new ProblemException(
                        Problem.conflict("refund_settled", "The refund was already paid or taken as credit"));
            }
            CashRefund refund = cashRefund(refundId);
            return ResponseEntity.ok(view(refund, refundedLines.ofOrders(List.of(refund.orderId()))));
        });
    }

    /// The store that may pay a refund, if the caller acts for it. An order that was paid already is refunded by
    /// the party that placed it.
    private static Optional<UUID> refundingStore(Order order, Caller caller) {
        return order.payBy() == PaymentMethod.PAID_ALREADY
                ? Optional.ofNullable(order.placement().takenAt())
                        .filter(id -> OrderAccess.actsAsStore(order, id, caller))
                : ownStore(order, caller);
    }

    /// The store that accepted the order, if the caller acts for it.
    private static Optional<UUID> ownStore(Order order, Caller caller) {
        return order.state()
                .findAcceptance()
                .map(Acceptance::storeId)
                .filter(id -> OrderAccess.actsAsStore(order, id, caller));
    }

    private Order order(UUID orderId) {
        return orders.find(orderId).orElseThrow(OrderMoneyController::notFound);
    }

    private CashRefund cashRefund(UUID refundId) {
        return cashRefunds.find(refundId).orElseThrow(OrderMoneyController::notFound);
    }

    private static ProblemException notFound() {
        return new ProblemException(Problem.notFound());
    }

    private static CashRefundJson view(CashRefund refund, Map<UUID, List<Integer>> lines) {
        return new CashRefundJson(
                        refund.id(),
                        refund.orderId(),
                        Wire.money(refund.amount()),
                        CashRefundJson.StateEnum.fromValue(WireValues.wireValue(refund.state())),
                        WireValues.time(refund.dueAt()))
                .lines(lines.getOrDefault(refund.id(), List.of()))
                .settledAt(WireValues.timeOrNull(refund.settledAt()));
    }
}

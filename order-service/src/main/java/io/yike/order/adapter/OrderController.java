package io.yike.order.adapter;

import io.yike.contracts.order.api.OrdersApi;
import io.yike.contracts.order.model.CancelReasonJson;
import io.yike.contracts.order.model.CancelRequestJson;
import io.yike.contracts.order.model.CancellationJson;
import io.yike.contracts.order.model.CancellationTermsJson;
import io.yike.contracts.order.model.FaultJson;
import io.yike.contracts.order.model.FulfilmentJson;
import io.yike.contracts.order.model.LockerAnswerJson;
import io.yike.contracts.order.model.OrderJson;
import io.yike.contracts.order.model.OrderLookupJson;
import io.yike.contracts.order.model.OrderPageJson;
import io.yike.contracts.order.model.OrderStateJson;
import io.yike.contracts.order.model.PlaceOrderRequestJson;
import io.yike.kit.idempotency.Idempotency;
import io.yike.kit.page.Cursor;
import io.yike.kit.page.Page;
import io.yike.kit.problem.FieldProblem;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.security.Caller;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.kit.wire.WireValues;
import io.yike.mandates.Mandates;
import io.yike.order.admission.Admission;
import io.yike.order.lockers.RecordLocker;
import io.yike.order.ordering.CancelOrder;
import io.yike.order.ordering.Decisions;
import io.yike.order.ordering.OrderAccess;
import io.yike.order.ordering.OrderFilter;
import io.yike.order.ordering.Orders;
import io.yike.order.ordering.PlacingRefusal;
import io.yike.order.ordering.PlacingResult;
import io.yike.order.ordering.domain.Actor;
import io.yike.order.ordering.domain.CancelQuote;
import io.yike.order.ordering.domain.Decision;
import io.yike.order.ordering.domain.Order;
import io.yike.order.ordering.domain.OrderRefusal;
import io.yike.order.ordering.domain.OrderState;
import io.yike.order.ordering.domain.OrderState.Cancelled;
import io.yike.order.ordering.domain.OrderStatus;
import io.yike.order.ordering.domain.SoldOutLines;
import io.yike.order.tracking.OrderVisibility;
import io.yike.order.tracking.OrderVisibility.Visibility;
import io.yike.order.wire.ChainStores;
import io.yike.order.wire.Wire;
import io.yike.payments.Money;
import java.net.URI;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
class OrderController implements OrdersApi {

    private final Snapshots snapshots;
    private final Admission admission;
    private final CancelOrder cancelOrder;
    private final Orders orders;
    private final OrderAccess access;
    private final OrderViews views;
    private final RecordLocker recordLocker;
    private final Mandates mandates;
    private final Idempotency idempotency;
    private final CurrentCaller currentCaller;
    private final ChainStores chainStores;
    private final PrepareOrder prepareOrder;

    OrderController(
            Snapshots snapshots,
            Admission admission,
            CancelOrder cancelOrder,
            Orders orders,
            OrderAccess access,
            OrderViews views,
            RecordLocker recordLocker,
            Mandates mandates,
            Idempotency idempotency,
            CurrentCaller currentCaller,
            ChainStores chainStores,
            PrepareOrder prepareOrder) {
        this.snapshots = snapshots;
        this.admission = admission;
        this.cancelOrder = cancelOrder;
        this.orders = orders;
        this.access = access;
        this.views = views;
        this.recordLocker = recordLocker;
        this.mandates = mandates;
        this.idempotency = idempotency;
        this.currentCaller = currentCaller;
        this.chainStores = chainStores;

        this.prepareOrder = prepareOrder;
    }

    /// Places an order. An order without a quote is priced before the transaction begins, so that no transaction
    /// stays open during a call to another service. All other checks run inside it, so that a retried request gets
    /// its original response even if its window has passed since.
    @Override
    public ResponseEntity<OrderJson> placeOrder(String idempotencyKey, PlaceOrderRequestJson request) {
        Caller caller = currentCaller.get();
        caller.require(Role.PLATFORM, Role.RESIDENT, Role.STORE, Role.CHAIN, Role.AGENT);
        return admission.admit(() -> place(caller, idempotencyKey, request));
    }

    private ResponseEntity<OrderJson> place(Caller caller, String idempotencyKey, PlaceOrderRequestJson request) {
        Supplier<PlacingResult> placing = prepareOrder.prepare(caller, request);
        return idempotency.once("placeOrder", idempotencyKey, request, OrderJson.class, () -> switch (placing.get()) {
            case PlacingResult.Placed placed ->
                ResponseEntity.created(URI.create("/v1/orders/" + placed.order().id()))
                        .body(views.view(placed, LockerViews.choice(request.getLocker())));
            case PlacingResult.CostsMore(Money total) -> throw OrderForms.totalTooHigh(total);
            case PlacingRefusal refusal -> throw refusal.problem();
        });
    }

    @Override
    public ResponseEntity<OrderJson> getOrder(UUID orderId) {
        if (currentCaller.get().has(Role.SERVICE)) {
            return ResponseEntity.ok(
                    snapshots.read(() -> views.view(access.getAny(orderId), OrderVisibility.Visibility.AS_STORE)));
        }
        Caller caller = access.withMandate(orderId, requireReader());
        return ResponseEntity.ok(snapshots.read(() -> {
            var order = access.get(orderId, caller);
            return views.view(order, OrderAccess.of(order, caller));
        }));
    }

    @Override
    public ResponseEntity<OrderPageJson> listOrders(
            @Nullable String cursor,
            Integer limit,
            @Nullable List<OrderStateJson> state,
            @Nullable FulfilmentJson fulfilment,
            @Nullable UUID storeId,
            @Nullable UUID platformId,
            @Nullable String reference,
            @Nullable OffsetDateTime placedFrom,
            @Nullable OffsetDateTime placedUntil,
            @Nullable UUID residentId,
            @Nullable Integer number,
            @Nullable Boolean contacts) {
        Caller caller = mandates.listingFor(residentId, requireReader());
        OrderFilter filter = new OrderFilter(
                caller.has(Role.OPERATOR)
                        ? null
                        : new OrderFilter.Owners(
                                Wire.partyIds(caller, Role.PLATFORM),
                                Wire.partyIds(caller, Role.RESIDENT),
                                Wire.partyIds(caller, Role.STORE)),
                state == null
                        ? Set.of()
                        : state.stream()
                                .map(status -> WireValues.constant(OrderStatus.class, status.getValue()))
                                .collect(Collectors.toSet()),
                fulfilment == null ? null : OrderForms.fulfilment(fulfilment.getValue()),
                storeId,
                platformId,
                reference,
                placedFrom == null ? null : placedFrom.toInstant(),
                placedUntil == null ? null : placedUntil.toInstant(),
                residentId,
                number,
                Page.after(cursor));
        return page(limit, size -> orders.list(filter, size), caller, !Boolean.FALSE.equals(contacts));
    }

    @Override
    public ResponseEntity<OrderPageJson> findOrdersByPhone(
            OrderLookupJson request, @Nullable String cursor, Integer limit) {
        Caller caller = currentCaller.get();
        caller.require(Role.OPERATOR);
        String phone = Wire.phone("phone", request.getPhone());
        Cursor after = Page.after(cursor);
        return page(limit, size -> orders.listByPhone(phone, after, size), caller, true);
    }

    private ResponseEntity<OrderPageJson> page(
            int limit, IntFunction<List<Order>> query, Caller caller, boolean withContacts) {
        return ResponseEntity.ok(snapshots.read(() -> {
            var page =
                    Page.of(limit, query, order -> new Cursor(order.placement().placedAt(), order.id()));
            return new OrderPageJson(views.views(page.items(), order -> OrderAccess.of(order, caller), withContacts))
                    .nextCursor(page.nextCursor());
        }));
    }

    @Override
    public ResponseEntity<CancellationTermsJson> getCancellationTerms(
            UUID orderId, @Nullable CancelReasonJson reason, @Nullable FaultJson namedFault) {
        Caller caller = access.withMandate(orderId, requireReader());
        var order = access.get(orderId, caller);
        var cancelReason = reason == null
                ? CancellationRules.defaultReason(order, caller)
                : CancellationRules.reason(reason.getValue());
        var fault = CancellationRules.fault(
                order,
                caller,
                cancelReason,
                namedFault == null ? null : CancellationRules.fault(namedFault.getValue()));
        CancellationTermsJson terms = new CancellationTermsJson(
                order.id(),
                OrderStateJson.fromValue(WireValues.wireValue(order.state().status())),
                true,
                CancelReasonJson.fromValue(WireValues.wireValue(cancelReason)),
                FaultJson.fromValue(WireValues.wireValue(fault)),
                Wire.money(Money.zero(order.total().currency())),
                Wire.money(Money.zero(order.total().currency())));
        return ResponseEntity.ok(
                switch (cancelOrder.quote(order, fault)) {
                    case CancelQuote.Possible(var atFault, Money fee, Money refund) ->
                        terms.fault(FaultJson.fromValue(WireValues.wireValue(atFault)))
                                .fee(Wire.money(fee))
                                .refund(Wire.money(refund));
                    case CancelQuote.NotPossible _ ->
                        terms.allowed(false).refusal(CancellationTermsJson.RefusalEnum.ORDER_FINAL);
                });
    }

    @Override
    public ResponseEntity<CancellationJson> cancelOrder(
            String idempotencyKey, UUID orderId, CancelRequestJson request) {
        Caller caller = access.withMandate(orderId, requireReader());
        var existing = access.get(orderId, caller);
        var cancelReason = CancellationRules.reason(request.getReason().getValue());
        var namedFault = request.getFault();
        var fault = CancellationRules.fault(
                existing,
                caller,
                cancelReason,
                namedFault == null ? null : CancellationRules.fault(namedFault.getValue()));
        Actor actor = CancellationRules.actor(existing, caller);
        var agreedFee = request.getFeeAtMost();
        long feeAtMost = agreedFee == null ? 0 : agreedFee.getAmount();
        if (agreedFee != null
                && !agreedFee.getCurrency().equals(existing.total().currency())) {
            throw Wire.refused("currency_mismatch", "The order is paid in another currency", "feeAtMost.currency");
        }
        var soldOut = SoldOutLines.of(cancelReason, request.getLines());
        if (soldOut.numbers().isEmpty()) {
            // An empty list would change the request's hash, and so refuse a retry across an upgrade.
            request.setLines(null);
        }
        return idempotency.once(
                "cancelOrder",
                idempotencyKey,
                List.of(orderId, request),
                CancellationJson.class,
                () -> switch (cancelOrder
                        .cancel(orderId, cancelReason, fault, actor, feeAtMost, soldOut)
                        .orElseThrow()) {
                    case Decision.Changed changed ->
                        ResponseEntity.ok(cancellation(orderId, changed.order().state()));
                    case Decision.Ignored _ ->
                        ResponseEntity.ok(cancellation(
                                orderId, orders.find(orderId).orElseThrow().state()));
                    case Decision.Forbidden(OrderRefusal refusal) ->
                        throw refusal == OrderRefusal.TERMS_CHANGED
                                ? termsChanged(cancelOrder.termsAbove(
                                        orders.find(orderId).orElseThrow(), fault, feeAtMost))
                                : Decisions.problem(refusal);
                    case Decision.Early(String what) -> throw new IllegalStateException(what);
                });
    }

    private static ProblemException termsChanged(CancelQuote quote) {
        Problem problem = Problem.conflict(
                "terms_changed",
                "The amount exceeds the agreed maximum",
                new FieldProblem("feeAtMost", "terms_changed", null));
        return new ProblemException(
                quote instanceof CancelQuote.Possible terms
                        ? problem.withDetail("The fee is " + terms.fee().amount() + " "
                                + terms.fee().currency() + " in minor units")
                        : problem);
    }

    /// Records the buyer's choice of locker. A retry with the same idempotency key has no further effect.
    @Override
    public ResponseEntity<OrderJson> chooseLocker(String idempotencyKey, UUID orderId, LockerAnswerJson request) {
        Caller caller = currentCaller.get();
        caller.require(Role.PLATFORM, Role.RESIDENT);
        var existing = orders.find(orderId)
                .filter(order -> OrderAccess.isBuyer(order, caller))
                .orElseThrow(() -> new ProblemException(Problem.notFound()));
        UUID facilityId = request.getFacilityId();
        boolean toDoor = request.getTo() == LockerAnswerJson.ToEnum.DOOR;
        if (toDoor == (facilityId != null)) {
            throw Wire.refused(
                    toDoor ? "facility_not_possible" : "facility_required",
                    toDoor ? "Door delivery takes no facilityId" : "A locker choice requires facilityId",
                    "facilityId");
        }
        return idempotency.once(
                "chooseLocker",
                idempotencyKey,
                List.of(orderId, request),
                OrderJson.class,
                () -> switch (recordLocker.choose(existing.id(), facilityId)) {
                    case RecordLocker.ChoiceResult.Chosen _ ->
                        ResponseEntity.ok(views.view(orders.find(orderId).orElseThrow(), Visibility.EVERYTHING));
                    case RecordLocker.ChoiceResult.NotAsked _ ->
                        throw new ProblemException(Problem.conflict("locker_not_asked", "No locker choice is pending"));
                    case RecordLocker.ChoiceResult.NotOffered _ ->
                        throw Wire.refused(
                                "locker_not_offered", "The locker is not one of the alternatives", "facilityId");
                });
    }

    private static CancellationJson cancellation(UUID orderId, OrderState state) {
        if (!(state instanceof Cancelled cancelled)) {
            throw new IllegalStateException("order is not cancelled");
        }
        return new CancellationJson(
                orderId,
                OrderStateJson.CANCELLED,
                OrderStateJson.fromValue(WireValues.wireValue(cancelled.from())),
                cancelled.ending().reason(),
                FaultJson.fromValue(WireValues.wireValue(cancelled.ending().fault())),
                Wire.money(cancelled.ending().fee()),
                Wire.money(cancelled.ending().refund()),
                WireValues.time(cancelled.cancelledAt()));
    }

    /// Returns the caller if its role may read orders. A chain gets the rights of its stores.
    private Caller requireReader() {
        Caller caller = chainStores.expand(currentCaller.get());
        caller.require(Role.PLATFORM, Role.RESIDENT, Role.STORE, Role.AGENT, Role.OPERATOR);
        return caller;
    }
}

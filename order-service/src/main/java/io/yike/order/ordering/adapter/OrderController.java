package io.yike.order.ordering.adapter;

import io.yike.contracts.order.api.OrdersApi;
import io.yike.contracts.order.model.CancelReasonJson;
import io.yike.contracts.order.model.CancelRequestJson;
import io.yike.contracts.order.model.CancellationJson;
import io.yike.contracts.order.model.CancellationTermsJson;
import io.yike.contracts.order.model.FaultJson;
import io.yike.contracts.order.model.FulfilmentJson;
import io.yike.contracts.order.model.LockerAnswerJson;
import io.yike.contracts.order.model.OrderJson;
import io.yike.contracts.order.model.OrderPageJson;
import io.yike.contracts.order.model.OrderStateJson;
import io.yike.contracts.order.model.PlaceOrderRequestJson;
import io.yike.kit.http.ServiceUnavailable;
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
import io.yike.order.ordering.CancelOrder;
import io.yike.order.ordering.OrderAccess;
import io.yike.order.ordering.OrderDraft;
import io.yike.order.ordering.OrderFilter;
import io.yike.order.ordering.Orders;
import io.yike.order.ordering.PlaceOrder;
import io.yike.order.ordering.Placing;
import io.yike.order.ordering.PlacingRefusal;
import io.yike.order.ordering.RecordLocker;
import io.yike.order.ordering.domain.Actor;
import io.yike.order.ordering.domain.CancelQuote;
import io.yike.order.ordering.domain.Decision;
import io.yike.order.ordering.domain.OrderRefusal;
import io.yike.order.ordering.domain.OrderState;
import io.yike.order.ordering.domain.OrderState.Cancelled;
import io.yike.order.ordering.domain.OrderStatus;
import io.yike.order.programmes.domain.ProgrammeWish;
import io.yike.order.quoting.JudgeBasket;
import io.yike.order.quoting.PriceOrder;
import io.yike.order.quoting.domain.BasketRefusal;
import io.yike.order.quoting.domain.BasketRules;
import io.yike.order.quoting.domain.Buyer;
import io.yike.order.quoting.domain.Wanted;
import io.yike.order.tracking.OrderSight.Sight;
import io.yike.order.wire.Baskets;
import io.yike.order.wire.Buyers;
import io.yike.order.wire.ChainStores;
import io.yike.order.wire.ProgrammeWishes;
import io.yike.order.wire.RoundWishes;
import io.yike.order.wire.Wire;
import io.yike.payments.Money;
import java.net.URI;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.http.ResponseEntity;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.bind.annotation.RestController;

@RestController
class OrderController implements OrdersApi {

    private static final Duration TRY_AGAIN = Duration.ofSeconds(2);
    private static final int LOOKS = 5;

    private final Admission admission;
    private final PlaceOrder placeOrder;
    private final CancelOrder cancelOrder;
    private final Orders orders;
    private final OrderAccess sight;
    private final OrderViews views;
    private final JudgeBasket judgeBasket;
    private final RoundWishes roundWishes;
    private final ProgrammeWishes programmeWishes;
    private final PriceOrder priceOrder;
    private final RecordLocker recordLocker;
    private final Buyers buyers;
    private final Mandates mandates;
    private final Idempotency idempotency;
    private final CurrentCaller currentCaller;
    private final ChainStores chainStores;
    private final TransactionTemplate snapshot;

    OrderController(
            Admission admission,
            PlaceOrder placeOrder,
            CancelOrder cancelOrder,
            Orders orders,
            OrderAccess sight,
            OrderViews views,
            JudgeBasket judgeBasket,
            RoundWishes roundWishes,
            ProgrammeWishes programmeWishes,
            PriceOrder priceOrder,
            RecordLocker recordLocker,
            Buyers buyers,
            Mandates mandates,
            Idempotency idempotency,
            CurrentCaller currentCaller,
            PlatformTransactionManager transactions,
            ChainStores chainStores) {
        this.admission = admission;
        this.placeOrder = placeOrder;
        this.cancelOrder = cancelOrder;
        this.orders = orders;
        this.sight = sight;
        this.views = views;
        this.judgeBasket = judgeBasket;
        this.roundWishes = roundWishes;
        this.programmeWishes = programmeWishes;
        this.priceOrder = priceOrder;
        this.recordLocker = recordLocker;
        this.buyers = buyers;
        this.mandates = mandates;
        this.idempotency = idempotency;
        this.currentCaller = currentCaller;
        this.chainStores = chainStores;
        this.snapshot = new TransactionTemplate(transactions);
        snapshot.setIsolationLevel(TransactionDefinition.ISOLATION_REPEATABLE_READ);
    }

    /// An order without a quote is priced before the transaction begins, so that no transaction stays open
    /// during a call to another service. All other checks run inside it, so that a retried request gets its
    /// original response even if its window has passed since.
    @Override
    public ResponseEntity<OrderJson> placeOrder(String idempotencyKey, PlaceOrderRequestJson request) {
        Caller caller = currentCaller.get();
        caller.require(Role.PLATFORM, Role.RESIDENT, Role.STORE, Role.AGENT);
        return admission.admit(() -> place(caller, idempotencyKey, request));
    }

    private ResponseEntity<OrderJson> place(Caller caller, String idempotencyKey, PlaceOrderRequestJson request) {
        Supplier<Placing> placing = prepare(caller, request, OrderForms.wish(caller, request));
        return idempotency.once("placeOrder", idempotencyKey, request, OrderJson.class, () -> switch (placing.get()) {
            case Placing.Placed placed ->
                ResponseEntity.created(URI.create("/v1/orders/" + placed.order().id()))
                        .body(views.view(placed));
            case Placing.CostsMore(Money total) -> throw OrderForms.tooMuch(total);
            case Placing.NotJoined notJoined -> throw RoundWishes.refused(notJoined.refusal());
            case Placing.NotAllowed notAllowed -> throw ProgrammeWishes.refused(notAllowed.refusal());
            case PlacingRefusal refusal -> throw OrderForms.refused(refusal);
        });
    }

    /// Makes the remote calls now, but defers the placing and any refusal to the returned supplier.
    private Supplier<Placing> prepare(Caller caller, PlaceOrderRequestJson request, BasketRules.Wish wish) {
        try {
            Wanted wanted = Baskets.accepted(judgeBasket.judge(roundWishes.of(wish, request.getRoundId())));
            Buyer buyer = buyers.of(caller, wanted, request.getPlatformId(), request.getResidentId());
            ProgrammeWish programme = programmeWishes.of(
                    caller,
                    buyer,
                    wanted,
                    request.getProgrammeId(),
                    request.getCard(),
                    Boolean.TRUE.equals(request.getHandedOver()));
            Wanted asked = programme == null ? wanted : wanted.forProgramme();
            return switch (priceOrder.price(asked, buyer, request.getQuoteId(), request.getSandbox() != null)) {
                case PriceOrder.Price.Known price -> {
                    OrderDraft draft = OrderForms.draft(request, buyer, price, wanted.stores());
                    yield () -> placeOrder.place(draft, programme);
                }
                case PriceOrder.Price.Forbidden(BasketRefusal refusal) -> throw Baskets.refused(refusal);
                case PriceOrder.Price.Silent _ -> throw new ProblemException(Problem.unavailable(TRY_AGAIN));
            };
        } catch (ProblemException | ServiceUnavailable refused) {
            return () -> {
                throw refused;
            };
        }
    }

    @Override
    public ResponseEntity<OrderJson> getOrder(UUID orderId) {
        Caller caller = sight.reader(orderId, readersAndChains());
        return ResponseEntity.ok(atOneMoment(() -> {
            var order = sight.get(orderId, caller);
            return views.view(order, OrderAccess.of(order, caller));
        }));
    }

    /// Reads an order and its payment from one snapshot, because they are in two tables. A read by an
    /// operator or agent is audit-logged in the same transaction. That write fails if the order changes
    /// concurrently, and the read is then retried.
    private <T> T atOneMoment(Supplier<T> reading) {
        for (int left = LOOKS; ; left--) {
            try {
                return Objects.requireNonNull(snapshot.execute(_ -> reading.get()));
            } catch (ConcurrencyFailureException changing) {
                if (left == 0) {
                    throw changing;
                }
            }
        }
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
            @Nullable UUID residentId) {
        Caller caller = mandates.listingFor(residentId, readersAndChains());
        OrderFilter filter = new OrderFilter(
                caller.has(Role.OPERATOR)
                        ? null
                        : new OrderFilter.Owners(
                                Buyers.ids(caller, Role.PLATFORM),
                                Buyers.ids(caller, Role.RESIDENT),
                                Buyers.ids(caller, Role.STORE)),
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
                Page.after(cursor));
        return ResponseEntity.ok(atOneMoment(() -> page(filter, limit, caller)));
    }

    private OrderPageJson page(OrderFilter filter, Integer limit, Caller caller) {
        var page = Page.of(limit, most -> orders.list(filter, most), order -> new Cursor(order.placedAt(), order.id()));
        return new OrderPageJson(views.views(page.items(), order -> OrderAccess.of(order, caller)))
                .nextCursor(page.nextCursor());
    }

    @Override
    public ResponseEntity<CancellationTermsJson> getCancellationTerms(UUID orderId, @Nullable CancelReasonJson reason) {
        Caller caller = sight.reader(orderId, readers());
        var order = sight.get(orderId, caller);
        var why = reason == null ? Cancelling.plainReason(order, caller) : Cancelling.reason(reason.getValue());
        var fault = Cancelling.fault(order, caller, why, null);
        CancellationTermsJson terms = new CancellationTermsJson(
                order.id(),
                OrderStateJson.fromValue(WireValues.word(order.state().status())),
                true,
                CancelReasonJson.fromValue(WireValues.word(why)),
                FaultJson.fromValue(WireValues.word(fault)),
                Wire.money(Money.zero(order.total().currency())),
                Wire.money(Money.zero(order.total().currency())));
        return ResponseEntity.ok(
                switch (cancelOrder.quote(order, fault)) {
                    case CancelQuote.Possible(var whose, Money fee, Money refund) ->
                        terms.fault(FaultJson.fromValue(WireValues.word(whose)))
                                .fee(Wire.money(fee))
                                .refund(Wire.money(refund));
                    case CancelQuote.NoLonger _ ->
                        terms.allowed(false).refusal(CancellationTermsJson.RefusalEnum.ORDER_FINAL);
                });
    }

    @Override
    public ResponseEntity<CancellationJson> cancelOrder(
            String idempotencyKey, UUID orderId, CancelRequestJson request) {
        Caller caller = sight.reader(orderId, readers());
        var seen = sight.get(orderId, caller);
        var why = Cancelling.reason(request.getReason().getValue());
        var named = request.getFault();
        var fault = Cancelling.fault(seen, caller, why, named == null ? null : Cancelling.fault(named.getValue()));
        Actor actor = Cancelling.actor(seen, caller);
        var agreed = request.getFeeAtMost();
        Money feeAtMost = agreed == null ? null : new Money(agreed.getAmount(), agreed.getCurrency());
        if (feeAtMost != null && !feeAtMost.currency().equals(seen.total().currency())) {
            throw Wire.refused("currency_mismatch", "The order is paid in another currency", "feeAtMost.currency");
        }
        return idempotency.once(
                "cancelOrder",
                idempotencyKey,
                List.of(orderId, request),
                CancellationJson.class,
                () -> switch (cancelOrder
                        .cancel(orderId, why, fault, actor, feeAtMost)
                        .orElseThrow()) {
                    case Decision.Changed changed ->
                        ResponseEntity.ok(cancellation(orderId, changed.order().state()));
                    case Decision.Ignored _ ->
                        ResponseEntity.ok(cancellation(
                                orderId, orders.find(orderId).orElseThrow().state()));
                    case Decision.Forbidden(OrderRefusal refusal) ->
                        throw refusal == OrderRefusal.TERMS_CHANGED && feeAtMost != null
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
        var seen = orders.find(orderId)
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
                () -> switch (recordLocker.choose(seen.id(), facilityId)) {
                    case RecordLocker.Choosing.Chosen _ ->
                        ResponseEntity.ok(views.view(orders.find(orderId).orElseThrow(), Sight.EVERYTHING));
                    case RecordLocker.Choosing.NotAsked _ ->
                        throw new ProblemException(Problem.conflict("locker_not_asked", "No locker choice is pending"));
                    case RecordLocker.Choosing.NotOffered _ ->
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
                OrderStateJson.fromValue(WireValues.word(cancelled.from())),
                cancelled.ending().reason(),
                FaultJson.fromValue(WireValues.word(cancelled.ending().fault())),
                Wire.money(cancelled.ending().fee()),
                Wire.money(cancelled.ending().refund()),
                WireValues.time(cancelled.cancelledAt()));
    }

    /// A chain may read its stores' orders, but not change them.
    private Caller readersAndChains() {
        return currentCaller.get().has(Role.CHAIN) ? chainStores.expand(currentCaller.get()) : readers();
    }

    private Caller readers() {
        Caller caller = currentCaller.get();
        caller.require(Role.PLATFORM, Role.RESIDENT, Role.STORE, Role.AGENT, Role.OPERATOR);
        return caller;
    }
}

package io.yike.order.adapter;

import io.yike.contracts.order.api.PickupApi;
import io.yike.contracts.order.model.CollectRequestJson;
import io.yike.contracts.order.model.OrderJson;
import io.yike.contracts.order.model.PickupCodeIssuedJson;
import io.yike.contracts.order.model.PickupCodeJson;
import io.yike.kit.idempotency.Idempotency;
import io.yike.kit.problem.FieldProblem;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.security.Caller;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.kit.wire.WireValues;
import io.yike.order.OrderSettings;
import io.yike.order.ordering.Decisions;
import io.yike.order.ordering.OrderAccess;
import io.yike.order.ordering.OrderContacts;
import io.yike.order.ordering.Orders;
import io.yike.order.ordering.domain.Actor;
import io.yike.order.ordering.domain.Collecting;
import io.yike.order.ordering.domain.Decision;
import io.yike.order.ordering.domain.Order;
import io.yike.order.ordering.domain.OrderRefusal;
import io.yike.order.ordering.domain.OrderState;
import io.yike.order.pickup.ChangeToPickup;
import io.yike.order.pickup.CollectOrder;
import io.yike.order.pickup.PickupCode;
import io.yike.order.pickup.PickupCodes;
import io.yike.order.pickup.ReissuePickupCode;
import io.yike.order.quoting.domain.Fulfilment;
import io.yike.order.rounds.PickupPoints;
import io.yike.order.wire.ChainStores;
import io.yike.order.wire.Wire;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
class PickupController implements PickupApi {

    private final CollectOrder collectOrder;
    private final ReissuePickupCode reissuePickupCode;
    private final ChangeToPickup changeToPickup;
    private final OrderAccess access;
    private final PickupCodes codes;
    private final Orders orders;
    private final OrderViews views;
    private final Idempotency idempotency;
    private final CurrentCaller currentCaller;
    private final OrderSettings settings;
    private final ChainStores chainStores;
    private final PickupPoints points;
    private final OrderContacts contacts;

    PickupController(
            CollectOrder collectOrder,
            ReissuePickupCode reissuePickupCode,
            ChangeToPickup changeToPickup,
            OrderAccess access,
            PickupCodes codes,
            Orders orders,
            OrderViews views,
            Idempotency idempotency,
            CurrentCaller currentCaller,
            OrderSettings settings,
            ChainStores chainStores,
            PickupPoints points,
            OrderContacts contacts) {
        this.points = points;
        this.contacts = contacts;
        this.chainStores = chainStores;
        this.collectOrder = collectOrder;
        this.reissuePickupCode = reissuePickupCode;
        this.changeToPickup = changeToPickup;
        this.access = access;
        this.codes = codes;
        this.orders = orders;
        this.views = views;
        this.idempotency = idempotency;
        this.currentCaller = currentCaller;
        this.settings = settings;
    }

    @Override
    public ResponseEntity<PickupCodeJson> getPickupCode(UUID orderId) {
        Caller caller = chainStores.expand(currentCaller.get());
        caller.require(Role.PLATFORM, Role.RESIDENT, Role.STORE);
        Order order = findOwn(orderId, found -> OrderAccess.isBuyer(found, caller));
        var code = openCode(order);
        var view = new PickupCodeJson(orderId, code.digits(), code.triesLeft(), WireValues.time(code.issuedAt()));
        order.findCollectableAt()
                .map(ready -> Collecting.deadline(order, ready, settings.waits().pickup()))
                .map(WireValues::time)
                .ifPresent(view::collectBy);
        Optional.ofNullable(order.agreement().pickupPointId())
                .flatMap(points::find)
                .ifPresent(point -> view.directions(point.terms().directions())
                        .bagName(contacts.bagNames(List.of(orderId)).get(orderId)));
        return ResponseEntity.ok(view);
    }

    private PickupCode openCode(Order order) {
        if (order.fulfilment() != Fulfilment.PICKUP) {
            throw Decisions.problem(OrderRefusal.NOT_A_PICKUP_ORDER);
        }
        if (order.state().status().isFinal()) {
            throw Decisions.problem(OrderRefusal.ORDER_FINAL);
        }
        return codes.find(order.id()).orElseThrow(() -> Decisions.problem(OrderRefusal.NOT_ACCEPTED_YET));
    }

    @Override
    public ResponseEntity<PickupCodeIssuedJson> reissuePickupCode(String idempotencyKey, UUID orderId) {
        Caller caller = chainStores.expand(currentCaller.get());
        caller.require(Role.STORE, Role.OPERATOR);
        Order order = findOwn(orderId, found -> caller.has(Role.OPERATOR) || isAcceptingStore(found, caller));
        Actor actor = caller.has(Role.OPERATOR)
                ? new Actor(Actor.Kind.OPERATOR, caller.subject())
                : Actor.store(order.state().findStoreId().orElseThrow());
        return idempotency.once(
                "reissuePickupCode",
                idempotencyKey,
                orderId,
                PickupCodeIssuedJson.class,
                () -> switch (reissuePickupCode.reissue(orderId, actor)) {
                    case ReissuePickupCode.ReissueResult.Issued(var code) ->
                        ResponseEntity.ok(
                                new PickupCodeIssuedJson(orderId, code.triesLeft(), WireValues.time(code.issuedAt())));
                    case ReissuePickupCode.ReissueResult.Forbidden(OrderRefusal refusal) ->
                        throw Decisions.problem(refusal);
                });
    }

    @Override
    public ResponseEntity<OrderJson> collectOrder(UUID orderId, CollectRequestJson request) {
        Caller caller = chainStores.expand(currentCaller.get());
        caller.require(Role.STORE);
        Order order = findOwn(orderId, found -> isAcceptingStore(found, caller));
        Actor store = Actor.store(order.state().findStoreId().orElseThrow());
        return switch (collectOrder.collect(
                orderId, request.getCode(), Boolean.TRUE.equals(request.getAgeChecked()), store)) {
            case CollectOrder.CollectionResult.Collected(Order collected) ->
                ResponseEntity.ok(views.view(collected, OrderAccess.of(collected, caller)));
            case CollectOrder.CollectionResult.Forbidden(OrderRefusal refusal) -> throw Decisions.problem(refusal);
            case CollectOrder.CollectionResult.AgeNotChecked _ ->
                throw Wire.refused(
                        "age_not_checked", "The recipient's age must be checked: send ageChecked true", "ageChecked");
            case CollectOrder.CollectionResult.Locked _ ->
                throw new ProblemException(
                        Problem.conflict("code_locked", "The pickup code is locked after five wrong attempts"));
            case CollectOrder.CollectionResult.WrongCode(int triesLeft) ->
                throw new ProblemException(Problem.unprocessable(
                                "wrong_code", "The pickup code is wrong", new FieldProblem("code", "wrong_code", null))
                        .withDetail(triesLeft + " tries left"));
        };
    }

    @Override
    public ResponseEntity<OrderJson> changeOrderToPickup(UUID orderId) {
        currentCaller.get().require(Role.PLATFORM, Role.RESIDENT, Role.STORE, Role.CHAIN, Role.AGENT);
        Caller caller = access.withMandate(orderId, chainStores.expand(currentCaller.get()));
        Order order = findOwn(orderId, found -> OrderAccess.isBuyer(found, caller));
        if (changeToPickup.change(orderId, CancellationRules.actor(order, caller))
                instanceof Decision.Forbidden(OrderRefusal refusal)) {
            throw Decisions.problem(refusal);
        }
        Order changed = orders.find(orderId).orElseThrow();
        return ResponseEntity.ok(views.view(changed, OrderAccess.of(changed, caller)));
    }

    private static boolean isAcceptingStore(Order order, Caller caller) {
        return !(order.state() instanceof OrderState.Offered) && OrderAccess.isAtStoreOf(order, caller);
    }

    private Order findOwn(UUID orderId, Predicate<Order> isOwn) {
        return orders.find(orderId).filter(isOwn).orElseThrow(() -> new ProblemException(Problem.notFound()));
    }
}

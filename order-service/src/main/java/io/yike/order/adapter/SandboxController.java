package io.yike.order.adapter;

import io.yike.contracts.order.api.SandboxApi;
import io.yike.contracts.order.model.AdvanceRequestJson;
import io.yike.contracts.order.model.OrderJson;
import io.yike.kit.idempotency.Idempotency;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.security.Caller;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.order.ordering.OrderAccess;
import io.yike.order.ordering.Orders;
import io.yike.order.ordering.domain.Delivery;
import io.yike.order.ordering.domain.Order;
import io.yike.order.ordering.domain.OrderState;
import io.yike.order.sandbox.AdvanceTestOrder;
import io.yike.order.tracking.OrderVisibility.Visibility;
import java.util.List;
import java.util.UUID;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

/// Advances test orders on request. They are placed and read through the same routes as real orders.
@RestController
class SandboxController implements SandboxApi {

    private final AdvanceTestOrder advanceTestOrder;
    private final Orders orders;
    private final OrderViews views;
    private final Idempotency idempotency;
    private final CurrentCaller currentCaller;

    SandboxController(
            AdvanceTestOrder advanceTestOrder,
            Orders orders,
            OrderViews views,
            Idempotency idempotency,
            CurrentCaller currentCaller) {
        this.advanceTestOrder = advanceTestOrder;
        this.orders = orders;
        this.views = views;
        this.idempotency = idempotency;
        this.currentCaller = currentCaller;
    }

    @Override
    public ResponseEntity<OrderJson> advanceTestOrder(String idempotencyKey, UUID orderId, AdvanceRequestJson request) {
        Caller caller = currentCaller.get();
        caller.require(Role.PLATFORM);
        Order existing = orders.find(orderId)
                .filter(order -> OrderAccess.isBuyer(order, caller))
                .orElseThrow(() -> new ProblemException(Problem.notFound()));
        if (!existing.isTest()) {
            throw new ProblemException(Problem.conflict("not_a_test_order", "This is a real order"));
        }
        advanceTestOrder.completeAuthorisation(orderId);
        return idempotency.once("advanceTestOrder", idempotencyKey, List.of(orderId, request), OrderJson.class, () -> {
            switch (request.getTo()) {
                case NEXT -> advanceTestOrder.step(orderId);
                case OFFERED ->
                    advanceTestOrder.advance(
                            orderId,
                            order -> !(order.state() instanceof OrderState.Placed
                                    || order.state() instanceof OrderState.Authorised));
                case ACCEPTED ->
                    advanceTestOrder.advance(orderId, order -> !(order.state() instanceof OrderState.Waiting));
                case READY -> advanceTestOrder.advance(orderId, order -> order.state() instanceof OrderState.Ready);
                case PICKED_UP ->
                    advanceTestOrder.advance(
                            orderId,
                            order -> order.delivery() instanceof Delivery.Begun begun
                                    && begun.phase().hasTheBag());
                case ENDED -> advanceTestOrder.advance(orderId, _ -> false);
            }
            return ResponseEntity.ok(views.view(orders.find(orderId).orElseThrow(), Visibility.EVERYTHING));
        });
    }
}

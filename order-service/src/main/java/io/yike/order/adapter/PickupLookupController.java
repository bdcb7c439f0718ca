package io.yike.order.adapter;

import io.yike.contracts.order.api.PickupLookupsApi;
import io.yike.contracts.order.model.OrderJson;
import io.yike.contracts.order.model.PickupCodeLookupJson;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.security.Caller;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.order.ordering.OrderAccess;
import io.yike.order.ordering.domain.Order;
import io.yike.order.pickup.FindOrderByCode;
import io.yike.order.wire.ChainStores;
import io.yike.order.wire.Wire;
import java.time.Duration;
import java.util.List;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
class PickupLookupController implements PickupLookupsApi {

    private final FindOrderByCode findOrderByCode;
    private final OrderViews views;
    private final CurrentCaller currentCaller;
    private final ChainStores chainStores;

    PickupLookupController(
            FindOrderByCode findOrderByCode, OrderViews views, CurrentCaller currentCaller, ChainStores chainStores) {
        this.chainStores = chainStores;
        this.findOrderByCode = findOrderByCode;
        this.views = views;
        this.currentCaller = currentCaller;
    }

    @Override
    public ResponseEntity<OrderJson> findOrderByPickupCode(PickupCodeLookupJson request) {
        Caller caller = chainStores.expand(currentCaller.get());
        caller.require(Role.STORE);
        if (!caller.is(Role.STORE, request.getStoreId())) {
            throw new ProblemException(Problem.notFound());
        }
        return switch (findOrderByCode.find(request.getStoreId(), request.getCode())) {
            case FindOrderByCode.Lookup.Found(Order order) ->
                ResponseEntity.ok(views.view(order, OrderAccess.of(order, caller)));
            case FindOrderByCode.Lookup.WrongCode _ ->
                throw Wire.refused("wrong_code", "The pickup code is wrong", "code");
            case FindOrderByCode.Lookup.LockedOut(Duration remaining) ->
                throw new ProblemException(new Problem(
                        429, "rate_limited", "Too many wrong pickup codes were entered", null, List.of(), remaining));
        };
    }
}

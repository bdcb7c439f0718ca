package io.yike.order.adapter;

import io.yike.contracts.order.api.MealOrdersApi;
import io.yike.contracts.order.model.StandingOrdersPlacedJson;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.security.Caller;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.order.rounds.Rounds;
import io.yike.order.wire.ChainStores;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
class MealOrdersController implements MealOrdersApi {

    private final PlaceStandingOrders placeStandingOrders;
    private final Rounds rounds;
    private final ChainStores chainStores;
    private final CurrentCaller currentCaller;

    MealOrdersController(
            PlaceStandingOrders placeStandingOrders,
            Rounds rounds,
            ChainStores chainStores,
            CurrentCaller currentCaller) {
        this.placeStandingOrders = placeStandingOrders;
        this.rounds = rounds;
        this.chainStores = chainStores;
        this.currentCaller = currentCaller;
    }

    @Override
    public ResponseEntity<StandingOrdersPlacedJson> placeStandingOrders(UUID roundId, @Nullable UUID resume) {
        currentCaller.get().require(Role.STORE, Role.CHAIN);
        Caller caller = chainStores.expand(currentCaller.get());
        UUID storeId = rounds.find(roundId)
                .map(round -> round.terms().storeId())
                .filter(id -> caller.is(Role.STORE, id))
                .orElseThrow(() -> new ProblemException(Problem.notFound()));
        return ResponseEntity.ok(placeStandingOrders.place(caller, storeId, roundId, resume));
    }
}

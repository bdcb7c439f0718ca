package io.yike.order.corrections;

import io.yike.contracts.order.api.PassingOnApi;
import io.yike.contracts.order.model.PassOnJson;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.security.Caller;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.kit.wire.WireValues;
import io.yike.order.ordering.Decisions;
import io.yike.order.ordering.domain.CancelReason;
import io.yike.order.ordering.domain.Decision;
import io.yike.order.ordering.domain.OrderRefusal;
import io.yike.order.ordering.domain.SoldOutLines;
import io.yike.order.wire.ChainStores;
import java.util.UUID;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

/// Lets a store pass an order on that it accepted automatically. A courier may pick the bag up at the same moment, so
/// dispatch-service decides which comes first.
@RestController
class PassOnController implements PassingOnApi {

    private final PassOrderOn passOrderOn;
    private final CurrentCaller currentCaller;
    private final ChainStores chainStores;

    PassOnController(PassOrderOn passOrderOn, CurrentCaller currentCaller, ChainStores chainStores) {
        this.passOrderOn = passOrderOn;
        this.chainStores = chainStores;
        this.currentCaller = currentCaller;
    }

    @Override
    public ResponseEntity<Void> passOrderOn(UUID orderId, PassOnJson request) {
        Caller caller = chainStores.expand(currentCaller.get());
        caller.require(Role.STORE);
        CancelReason reason =
                WireValues.constant(CancelReason.class, request.getReason().getValue());
        var soldOut = SoldOutLines.of(reason, request.getLines());
        Decision decision = passOrderOn
                .passOn(orderId, caller, reason, soldOut)
                .orElseThrow(() -> new ProblemException(Problem.notFound()));
        if (decision instanceof Decision.Forbidden(OrderRefusal refusal)) {
            throw Decisions.problem(refusal);
        }
        return ResponseEntity.noContent().build();
    }
}
